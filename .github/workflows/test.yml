# Tests pull requests and main. The release workflow calls it before it builds.
name: test

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # As a contributor runs it: without root or git history.
  maven:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: . bin/lib/debian-packages.sh && ensure_maven && mvn --batch-mode --no-transfer-progress verify

  # The steps of .ci/run, side by side.
  static:
    uses: ./.github/workflows/verify.yml
    with:
      name: static
      command: ./verify build shellcheck eslint actionlint

  tests:
    strategy:
      fail-fast: false
      matrix:
        steps: [unit, smoke slow, e2e, sim, store hostile corpus]
    uses: ./.github/workflows/verify.yml
    with:
      name: ${{ matrix.steps }}
      command: STACKCTL_TEST_CI=1 ./verify compile ${{ matrix.steps }}
