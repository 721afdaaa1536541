#!/bin/sh
# Logs in with the job's OIDC token, writes the plan to the job summary, and deploys. Exits with the CLI's exit code.

# Option lists are split at spaces, but never expanded as file patterns.
set -euf
# shellcheck source=ci/github/actions/stackctl/common.sh
. "$GITHUB_ACTION_PATH/common.sh"

scratch=$(TMPDIR=$RUNNER_TEMP mktemp -d)
trap 'rm -rf "$scratch" ${BUILT_CLIENT:+"$BUILT_CLIENT"}' EXIT
trap 'exit 130' INT TERM
export STACKCTL_CERTIFICATE="$scratch/job.pem"

summary() {
  printf '\n%s\n' "$1" >>"$GITHUB_STEP_SUMMARY"
}

# failed STEP CODE
failed() {
  summary "**$1 failed** with exit code $2. The job log has the reason."
  [ "$2" != 8 ] ||
    summary "The deploy would do harm, so nothing was changed. Correct the cause, or add the token from the log to \`x-accept\` in the compose file."
  exit "$2"
}

command=$(chosen_command)

if [ -n "$INPUT_CLIENT_URL" ]; then
  [ -n "$INPUT_CLIENT_SHA256" ] || fail 'the input "client-url" requires "client-sha256"'
  curl --fail --silent --show-error --location --retry 3 --max-time 300 --output "$scratch/client.tar.gz" --url "$INPUT_CLIENT_URL"
  # Not --check, whose options differ between GNU and macOS.
  digest=$($sha256 <"$scratch/client.tar.gz")
  [ "${digest%% *}" = "$(printf %s "$INPUT_CLIENT_SHA256" | tr -d '[:space:]' | tr A-F a-f)" ] ||
    fail "the archive at \"client-url\" has the checksum ${digest%% *}, which differs from \"client-sha256\""
  tar -xzf "$scratch/client.tar.gz" -C "$scratch" --strip-components=1
  PATH=$scratch/bin:$PATH
elif [ -n "${BUILT_CLIENT-}" ]; then
  prepare_java "$BUILT_CLIENT"
  PATH=$BUILT_CLIENT/bin:$PATH
fi

stackctl swarm trust login --rule "$INPUT_RULE" || failed Login $?

# compose_files OPTION...: prints the files to name. It prints none for a project, so that the CLI chooses them.
compose_files() {
  files=$INPUT_COMPOSE_FILES
  if [ "$files" = auto ]; then
    files=docker-compose.yml
    for option in "$@"; do
      case $option in
        -c* | --compose-file*) files=docker-compose.yml; break ;;
        --project | --project=true) files= ;;
      esac
    done
  fi
  if [ "$files" = docker-compose.yml ]; then
    for file in docker-compose.yml compose.yaml compose.yml docker-compose.yaml; do
      if [ -e "$file" ]; then files=$file; break; fi
    done
  fi
  printf '%s' "$files"
}

# shellcheck disable=SC2086 # A list of options.
files=$(compose_files $INPUT_OPTIONS)
# shellcheck disable=SC2086
stackctl diff ${files:+-c "$files"} -o markdown $INPUT_OPTIONS -- "$INPUT_STACK" >>"$GITHUB_STEP_SUMMARY" || failed Plan $?
[ "$command" = deploy ] || exit 0

# shellcheck disable=SC2086 # Lists of options.
files=$(compose_files $INPUT_OPTIONS $INPUT_DEPLOY_OPTIONS)
# shellcheck disable=SC2086
stackctl deploy ${files:+-c "$files"} $INPUT_OPTIONS $INPUT_DEPLOY_OPTIONS -- "$INPUT_STACK" || failed Deploy $?
summary '**Deployed.**'
