# Simulates seeds that no earlier run has used, and runs the steps that are too slow for pull requests.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # A re-run keeps its run number, and therefore its seeds.
  simulation:
    uses: ./.github/workflows/verify.yml
    with:
      name: sim
      command: ./verify sim --first $((GITHUB_RUN_NUMBER * 20000)) --seeds 20000

  slow:
    strategy:
      fail-fast: false
      matrix:
        step: [browser, clients, cluster, engines, like-29, soak]
    uses: ./.github/workflows/verify.yml
    with:
      name: ${{ matrix.step }}
      command: ./verify ${{ matrix.step }}
