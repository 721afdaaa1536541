name: stackctl
description: Show the plan of a stack on a pull request, and deploy it otherwise. The job needs the permission "id-token" set to "write".

inputs:
  host:
    description: Addresses of the managers, as tcp://HOST[:PORT], separated by commas
    required: true
  ca-digest:
    description: Output of "stackctl swarm ca --digest"
    required: true
  stack:
    description: Name of the stack
    required: true
  compose-files:
    description: Compose files, separated by commas. With --project in the options, auto uses those of the stack's last deploy, and a first deploy finds them as Compose does. Otherwise it is the first of docker-compose.yml, compose.yaml, compose.yml and docker-compose.yaml that exists
    default: auto
  command:
    description: diff or deploy. The default is diff for pull requests and merge queues, and deploy for other events
    default: ""
  rule:
    description: Trust rule to use, if several accept the job
    default: ""
  options:
    description: Options for both diff and deploy, separated by spaces, such as --prune
    default: ""
  deploy-options:
    description: Options for deploy only, separated by spaces
    default: --strict-images --timeout 15m
  source-repository:
    description: Repository of stackctl to build the CLI from, as OWNER/NAME or a Git URL. The default is the source of a remotely referenced action
    default: ""
  source-commit:
    description: Full commit ID in that repository, required with source-repository
    default: ""
  client-url:
    description: URL of stackctl-client-VERSION-linux-ARCH.tar.gz. Without it, the action uses the stackctl on the PATH, or builds one
    default: ""
  client-sha256:
    description: SHA-256 of that archive, required with client-url
    default: ""

runs:
  using: composite
  steps:
    # Inputs reach the script as variables, so that they are never parsed as shell code.
    - id: client
      shell: bash
      run: sh "$GITHUB_ACTION_PATH/client.sh" choose
      env:
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_CLIENT_URL: ${{ inputs.client-url }}
        INPUT_SOURCE_REPOSITORY: ${{ inputs.source-repository }}
        INPUT_SOURCE_COMMIT: ${{ inputs.source-commit }}
    - id: cache
      if: steps.client.outputs.restore == 'true'
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.client.outputs.directory }}
        key: ${{ steps.client.outputs.key }}
    - if: steps.client.outputs.key != '' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: sh "$GITHUB_ACTION_PATH/client.sh" build
      env:
        INPUT_SOURCE_REPOSITORY: ${{ inputs.source-repository }}
        INPUT_SOURCE_COMMIT: ${{ inputs.source-commit }}
    # Saved now, so that neither a failed deploy nor a later step of the job affects the cache.
    - if: steps.client.outputs.save == 'true' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.client.outputs.directory }}
        key: ${{ steps.client.outputs.key }}
    - shell: bash
      run: sh "$GITHUB_ACTION_PATH/run.sh"
      env:
        BUILT_CLIENT: ${{ steps.client.outputs.directory }}
        STACKCTL_HOST: ${{ inputs.host }}
        STACKCTL_CA_DIGEST: ${{ inputs.ca-digest }}
        INPUT_STACK: ${{ inputs.stack }}
        INPUT_COMPOSE_FILES: ${{ inputs.compose-files }}
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_RULE: ${{ inputs.rule }}
        INPUT_OPTIONS: ${{ inputs.options }}
        INPUT_DEPLOY_OPTIONS: ${{ inputs.deploy-options }}
        INPUT_CLIENT_URL: ${{ inputs.client-url }}
        INPUT_CLIENT_SHA256: ${{ inputs.client-sha256 }}
