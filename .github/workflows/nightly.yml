name: nightly campaign

on:
  schedule:
    - cron: "43 1 * * *"
  workflow_dispatch:
    inputs:
      seconds:
        description: How long faults are injected
        default: "3600"

permissions:
  contents: read

jobs:
  cluster:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Kill, freeze and cut off nodes, workers, producers and callers
        run: |
          ./warren test -B -ntp -Dit.test=ClusterCampaignTest -Dwarren.test.broker=docker \
            -Dwarren.cluster.seconds="${SECONDS_OF_FAULTS:-3600}" -Dwarren.cluster.tasks=10000 -Dit.timeout=8400
        env:
          SECONDS_OF_FAULTS: ${{ inputs.seconds }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs
          path: |
            integration-tests/target/failsafe-reports/
            integration-tests/target/it-logs/

  upgrade:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the last release is built from the history
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Upgrade from the last release, under load
        run: .ci/upgrade -B -ntp
      - name: Run the starters on each version of Spring Boot
        run: |
          sudo apt-get update && sudo apt-get install -y --no-install-recommends rabbitmq-server
          .ci/boot-versions
          .ci/boot-versions --gradle
