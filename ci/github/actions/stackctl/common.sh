# shellcheck shell=sh
# What client.sh and run.sh share.

fail() {
  echo "$1" >&2
  exit 1
}

# Prints diff or deploy.
chosen_command() {
  case $INPUT_COMMAND:$GITHUB_EVENT_NAME in
    diff:* | :pull_request* | :merge_group) echo diff ;;
    deploy:* | :*) echo deploy ;;
    *) fail 'the input "command" must be diff or deploy' ;;
  esac
}

# Before version 15, macOS has only shasum.
# shellcheck disable=SC2034 # The scripts use it.
if command -v sha256sum >/dev/null; then sha256=sha256sum; else sha256='shasum -a 256'; fi

# prepare_java DIRECTORY: for the CLI that is built there.
prepare_java() {
  # The CLI would run the classes of an AOT cache in ~/.cache, which another job may have written.
  export XDG_CACHE_HOME="$1/cache"
  # GitHub's runners have Java 25, but their JAVA_HOME is an older one.
  java_25=${JAVA_HOME_25_X64:-${JAVA_HOME_25_arm64:-${JAVA_HOME_25_ARM64-}}}
  [ -z "$java_25" ] || export JAVA_HOME="$java_25"
}
