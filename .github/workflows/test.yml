name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  lint:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the history tells which files are new
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/lint
      - run: .ci/chart

  archive:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends rabbitmq-server
      - run: ./mvnw -B -ntp -pl dist -am package -DskipTests
      - run: .ci/archive

  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        rabbitmq: ["3.13", "4.0", "4.1", "4.2", "4.3"]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the Java API is compared with released commits
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install the programs that some tests use
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends python3-celery prometheus pgbouncer
      - name: Test on RabbitMQ ${{ matrix.rabbitmq }}
        run: ./warren test --all -B -ntp -Dwarren.test.rabbitmq-image=rabbitmq:${{ matrix.rabbitmq }}-management
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-rabbitmq${{ matrix.rabbitmq }}
          path: |
            target/test.log
            **/target/*-reports/*.txt
            integration-tests/target/it-logs/
