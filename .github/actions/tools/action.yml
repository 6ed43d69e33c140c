name: tools
description: Installs the versions of Java, Maven and Node.js that the project requires.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: '25'
        cache: maven
    - uses: actions/setup-node@v7
      with:
        node-version: '26'
    - shell: bash
      working-directory: ${{ runner.temp }}
      run: |
        mvn -B -q dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=.
        tar -xzf apache-maven-3.10.3-bin.tar.gz
        echo "$PWD/apache-maven-3.10.3/bin" >>"$GITHUB_PATH"
