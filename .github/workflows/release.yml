name: release

# Publishes a tag such as v0.1.0, which must be the version in pom.xml: the libraries to Maven Central,
# the images to a registry, and the archive to GitHub. CONTRIBUTING.md lists what it needs.
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    environment: release
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
          server-id: central
          server-username-env-var: CENTRAL_USERNAME
          server-password-env-var: CENTRAL_PASSWORD
      - name: Check that the tag is the version
        run: |
          version=$(./mvnw -q help:evaluate -Dexpression=project.version -DforceStdout)
          [ "v$version" = "$GITHUB_REF_NAME" ] || { echo "pom.xml has $version, the tag is $GITHUB_REF_NAME"; exit 1; }
      - name: Build the archive, and run tasks through it
        run: |
          sudo apt-get update && sudo apt-get install -y --no-install-recommends rabbitmq-server
          ./mvnw -B -ntp -pl dist -am package -DskipTests
          .ci/archive
      - name: Pack the Helm chart
        run: helm package deploy/helm --destination dist/target
      - uses: actions/upload-artifact@v7
        with:
          name: archive
          path: dist/target/warren-*gz
          if-no-files-found: error
      - name: Sign and publish
        run: ./mvnw -B -ntp -Prelease deploy -DskipTests
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}

  # Each on its own kind of processor: the build starts the application once, to cache its classes.
  images:
    needs: publish
    strategy:
      matrix:
        include:
          - { architecture: amd64, runner: ubuntu-24.04 }
          - { architecture: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    environment: release
    env:
      PREFIX: ${{ vars.IMAGE_PREFIX }}
      ARCHITECTURE: ${{ matrix.architecture }}
    steps:
      - uses: actions/checkout@v7
      - name: Sign in to the registry
        run: printf %s "$PASSWORD" | docker login "${PREFIX%%/*}" --username "$USERNAME" --password-stdin
        env:
          USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
      - name: Build and push
        run: |
          tag=${GITHUB_REF_NAME#v}-$ARCHITECTURE
          docker build -f producer/Dockerfile -t "$PREFIX/warren-producer:$tag" .
          docker build -f examples/demo-worker/Dockerfile -t "$PREFIX/warren-worker:$tag" .
          docker push "$PREFIX/warren-producer:$tag"
          docker push "$PREFIX/warren-worker:$tag"

  announce:
    needs: images
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment: release
    permissions:
      contents: write
    env:
      PREFIX: ${{ vars.IMAGE_PREFIX }}
    steps:
      - name: Sign in to the registry
        run: printf %s "$PASSWORD" | docker login "${PREFIX%%/*}" --username "$USERNAME" --password-stdin
        env:
          USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
      - name: Join the images of both architectures
        run: |
          for name in warren-producer warren-worker; do
            image=$PREFIX/$name:${GITHUB_REF_NAME#v}
            docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"
          done
      - uses: actions/download-artifact@v8
        with:
          name: archive
      - name: Publish the archive with its checksum
        run: |
          sha256sum warren-* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" warren-* SHA256SUMS --repo "$GITHUB_REPOSITORY" --verify-tag \
            --notes "CHANGELOG.md in the archive lists the changes. Images: $PREFIX/warren-producer and $PREFIX/warren-worker."
        env:
          GH_TOKEN: ${{ github.token }}
