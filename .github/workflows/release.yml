# Attaches the archive, the Java artifacts and the TypeScript package to the release of a tag.
name: release
on:
  push:
    tags: ['v[0-9]*']
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - name: Run the quick tests, and pack the store and the Java artifacts
        run: mvn -B --no-transfer-progress deploy "-DaltDeploymentRepository=release::file://$RUNNER_TEMP/repository"
      - name: Pack the TypeScript client
        working-directory: clients/typescript
        run: npm ci --ignore-scripts && npm pack
      # The names have the tag's version, so a tag that differs from the sources fails here.
      - name: Collect the files
        run: |
          version=${GITHUB_REF_NAME#v}
          mkdir "$RUNNER_TEMP/files"
          cp "toyctl/target/toystore-$version.tar.gz" "clients/typescript/toystore-client-$version.tgz" \
            "$RUNNER_TEMP"/repository/toystore/*/"$version"/*.{jar,pom} "$RUNNER_TEMP/files"
          cd "$RUNNER_TEMP/files"
          sha256sum toystore-* >SHA256SUMS
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: >-
          gh release create "$GITHUB_REF_NAME" --verify-tag
          --notes "The upgrade steps are in $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs/changelog.md"
          "$RUNNER_TEMP"/files/*
