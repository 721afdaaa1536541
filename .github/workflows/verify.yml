# Runs a test command as root on Debian 13, where ./verify can install what it needs. Called by the other workflows.
name: verify

on:
  workflow_call:
    inputs:
      name:
        description: Name of the artifact with the logs of a failed run
        type: string
        required: true
      command:
        description: Shell command to run
        type: string
        required: true

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    container:
      image: debian:13.1
      # The tests start Docker Engines, which need cgroups, kernel modules and a file system other than overlayfs.
      options: --privileged --init --cgroupns=host --volume /lib/modules:/lib/modules:ro --volume /tmp --volume /var/tmp
    defaults:
      run:
        shell: bash
    steps:
      - name: Install git
        run: |
          apt-get update -qq
          apt-get install -y -q --no-install-recommends ca-certificates git
          git config --system --add safe.directory '*'
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - name: Install the library that Node.js needs
        run: apt-get install -y -q --no-install-recommends libatomic1
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-version: 2.3.2-0
          init-shell: none
      - name: Test
        env:
          COMMAND: ${{ inputs.command }}
        run: sh -xc "$COMMAND" 2>&1 | tee "$RUNNER_TEMP/verify.log"
      # ./verify succeeds when it skips a step. Only the corpus, which is outside the repository, may be missing here.
      - name: Check that no step was skipped
        run: awk '/^[a-z][a-z0-9-]* +skipped / && $1 != "corpus" { print; found = 1 } END { exit found }' "$RUNNER_TEMP/verify.log"
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ inputs.name }}
          overwrite: true
          retention-days: 14
          path: |
            **/target/*-reports
            test-fixtures/target/lab
            test-fixtures/target/browser/*.png
