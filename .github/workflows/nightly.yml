name: nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        suite: [backups, browsers, faults, hosts, manual, members, models, rescues, upgrades]
        # The tests of CI run too, with a new seed.
        include: [{suite: ci}]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # Tests build the earlier releases from the history.
          fetch-depth: 0
      - uses: ./.github/actions/tools
      # With this, the script installs SeaweedFS.
      - uses: mamba-org/setup-micromamba@v3
      # As root, for the same reasons as in ci.yml.
      - run: >-
          sudo --preserve-env=JAVA_HOME,PATH env "PATH=$PATH"
          "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" SEED=${{ github.run_id }}
          bash .ci/run ${{ matrix.suite != 'ci' && format('long {0}', matrix.suite) || '' }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.suite }}
          path: '**/target/surefire-reports'
      - run: sudo chown -R "$(id -u)" "$HOME/.m2"
  # Tells whether a user can build with a Helidon that has later security fixes.
  newest-helidon:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: >-
          mvn -B -N org.codehaus.mojo:versions-maven-plugin:2.26.1:update-property
          -Dproperty=helidon.version -DallowMajorUpdates=false -DgenerateBackupPoms=false
      - run: grep '<helidon.version>' pom.xml
      - run: mvn -B verify
      - run: mvn -B verify -Pslow -pl services/lib/node -am
