name: ci
on:
  push:
  pull_request:
jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          # A test builds the last release from the history.
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      # As root: some system tests mount file systems, and the script installs Prometheus.
      - run: >-
          sudo --preserve-env=JAVA_HOME,PATH env "PATH=$PATH"
          "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" bash .ci/run
      # The runner's user saves the cache, and must be able to read all that root has downloaded.
      - run: sudo chown -R "$(id -u)" "$HOME/.m2"
