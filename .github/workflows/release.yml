# Tests a tag such as v1.0.0, builds every artifact, and attaches them to a draft release.
name: release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  build:
    needs: test
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Check that the tag matches the version
        run: grep -F "<revision>${GITHUB_REF_NAME#v}</revision>" pom.xml
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - name: Build as root, which the daemon's AOT caches need
        run: |
          sudo git config --system --add safe.directory '*'
          sudo env "JAVA_HOME=$JAVA_HOME" ./package
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.runner }}
          path: dist/stack*

  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
      - name: Create the draft
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          # Both builds contain the portable client.
          cp ubuntu-24.04/* ubuntu-24.04-arm/
          cd ubuntu-24.04-arm
          sha256sum stack* > SHA256SUMS
          tree=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME
          notes="The [changelog]($tree/CHANGELOG.md) lists what is new, and each breaking change. Read it before you [upgrade]($tree/docs/upgrading.md)."
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "$notes" ./*
