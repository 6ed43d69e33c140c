name: ci
on:
  push:
  pull_request:
jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # A test builds the last release from the history.
          fetch-depth: 0
      - uses: ./.github/actions/tools
      # With this, the script installs SeaweedFS.
      - uses: mamba-org/setup-micromamba@v3
      # As root: some system tests mount file systems, and the script installs Prometheus.
      - run: >-
          sudo --preserve-env=JAVA_HOME,PATH env "PATH=$PATH"
          "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" bash .ci/run
      # The runner's user saves the cache, and must be able to read all that root has downloaded.
      - run: sudo chown -R "$(id -u)" "$HOME/.m2"
  # The way of a new user on the other platforms: build, run, test and pack a store.
  platform:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    defaults:
      run:
        # With this, a pipe fails if any of its commands does.
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - name: Use the system's own bash and programs
        run: |
          mkdir "$RUNNER_TEMP/system"
          ln -s /bin/bash /usr/bin/{find,sed,sort,tar,xargs} "$RUNNER_TEMP/system"
          echo "$RUNNER_TEMP/system" >>"$GITHUB_PATH"
      - name: Run a store, and kill its leader
        run: |
          {
            bin/toyctl up
            bin/toyctl doctor
            bin/toyctl buy Tux 1
            bin/toyctl stop order-3 --kill
            bin/toyctl buy Tux 1
            bin/toyctl start order-3
            bin/toyctl verify
            bin/toyctl down
          } 2>&1 | tee "$RUNNER_TEMP/output"
      - name: Run the quick tests
        run: mvn -B --no-transfer-progress verify | tee "$RUNNER_TEMP/tests"
      - name: Fail on a warning of toyctl or an error of Maven
        run: |
          if grep -Ei '^toyctl: |warning:' "$RUNNER_TEMP/output" | grep -Ev '^toyctl: buil(ding|t in) '; then exit 1; fi
          if grep '^\[ERROR]' "$RUNNER_TEMP/tests"; then exit 1; fi
      - name: Run the same store from an archive
        run: |
          archive=$(bin/toyctl build --archive)
          tar -xzf "$archive" -C "$RUNNER_TEMP"
          toyctl=$RUNNER_TEMP/$(basename "$archive" .tar.gz)/bin/toyctl
          "$toyctl" --data data up
          "$toyctl" --data data verify
          "$toyctl" --data data down
      - if: failure()
        run: tail -n 100 toyctl/target/build.log data/logs/*.log
