#!/bin/sh
# Builds the CLI for a job that has none.
#
#   client.sh choose    write the step's outputs: the CLI's directory, its cache key, and whether to restore and to save that cache
#   client.sh build     build the CLI into that directory

set -eu
# shellcheck source=ci/github/actions/stackctl/common.sh
. "$GITHUB_ACTION_PATH/common.sh"

# The path is part of a cache's identity, so it is the same in every job.
directory=$RUNNER_TEMP/stackctl-client

lower_case() {
  printf '%s\n' "$1" | tr '[:upper:]' '[:lower:]'
}

# Prints the root of the stackctl source that the runner has downloaded to _actions/OWNER/NAME/REF, without .git.
# github.action_repository is not used, because it can name the calling action in a nested one.
action_source() {
  root=${GITHUB_ACTION_PATH%/}
  root=${root%/ci/github/actions/stackctl}
  case $(lower_case "$root/") in
    "$(lower_case "$GITHUB_WORKSPACE")"/* | */../* | */_actions/"$(lower_case "$GITHUB_REPOSITORY")"/*) return 1 ;;
    */_actions/*/*/*/) [ -f "$root/install" ] && [ -f "$root/stackctl/pom.xml" ] && echo "$root" ;;
    *) return 1 ;;
  esac
}

# A branch or a tag can move, so the key of a downloaded action is the digest of its files.
digest_of() {
  # shellcheck disable=SC2086 # A command with its options.
  (cd "$1" && find . -type f -exec $sha256 {} + | LC_ALL=C sort | $sha256 | cut -c 1-64)
}

source_url() {
  case $INPUT_SOURCE_REPOSITORY in
    *:* | /*) echo "$INPUT_SOURCE_REPOSITORY" ;;
    *) echo "$GITHUB_SERVER_URL/$INPUT_SOURCE_REPOSITORY" ;;
  esac
}

has_explicit_source() {
  [ -n "$INPUT_SOURCE_REPOSITORY$INPUT_SOURCE_COMMIT" ]
}

is_commit_id() {
  case $1 in *[!0-9a-f]*) return 1 ;; *) [ ${#1} = 40 ] ;; esac
}

check_explicit_source() {
  [ -n "$INPUT_SOURCE_REPOSITORY" ] || fail 'the input "source-commit" requires "source-repository"'
  is_commit_id "$INPUT_SOURCE_COMMIT" ||
    fail 'the input "source-commit" must be a commit ID of 40 digits, because a branch or a tag can move: use the output of "git rev-parse HEAD"'
  url=$(lower_case "$(source_url)")
  url=${url%/}
  case ${url%.git} in
    *[:/]"$(lower_case "$GITHUB_REPOSITORY")" | "$(lower_case "$GITHUB_WORKSPACE")")
      fail 'the input "source-repository" names the repository of this workflow: name the repository of stackctl instead'
      ;;
  esac
}

# Such a run restores first from the pull request's own scope, where its code can have saved anything under any key.
is_in_pull_request() {
  case $GITHUB_EVENT_NAME:$GITHUB_REF in
    pull_request*:* | merge_group:* | *:refs/pull/* | *:refs/heads/gh-readonly-queue/*) return 0 ;;
    *) return 1 ;;
  esac
}

may_restore() {
  [ "$command" = diff ] || ! is_in_pull_request
}

# Events such as pull_request_target, workflow_run and issue_comment can run a pull request's code in the default branch's scope.
may_save() {
  case $GITHUB_EVENT_NAME:$GITHUB_REF in
    push:* | workflow_dispatch:* | schedule:* | pull_request:refs/pull/*) return 0 ;;
    *) return 1 ;;
  esac
}

choose() {
  command=$(chosen_command)
  [ -z "$INPUT_CLIENT_URL" ] || return 0
  ! command -v stackctl >/dev/null || return 0
  if has_explicit_source; then
    check_explicit_source
    version=$INPUT_SOURCE_COMMIT
  else
    root=$(action_source) || fail 'there is no stackctl on the PATH, and this copy of the action has no source to build it from:
set the inputs "source-repository" and "source-commit", or use the action as OWNER/stackctl/ci/github/actions/stackctl@COMMIT'
    version=$(digest_of "$root")
  fi
  rm -rf "$directory"
  {
    echo "directory=$directory"
    echo "key=stackctl-$RUNNER_OS-$RUNNER_ARCH-$version"
    if may_restore; then echo restore=true; fi
    if may_save; then echo save=true; fi
  } >>"$GITHUB_OUTPUT"
}

# fetch_source DIRECTORY
fetch_source() {
  git -c init.defaultBranch=main init --quiet "$1"
  GIT_TERMINAL_PROMPT=0 git -C "$1" fetch --quiet --depth 1 -- "$(source_url)" "$INPUT_SOURCE_COMMIT" ||
    fail "cannot fetch the commit $INPUT_SOURCE_COMMIT: check the inputs \"source-repository\" and \"source-commit\", and that the runner may read that repository"
  git -C "$1" -c core.autocrlf=false checkout --quiet --detach "$INPUT_SOURCE_COMMIT"
}

build() {
  work=$(TMPDIR=$RUNNER_TEMP mktemp -d)
  trap 'rm -rf "$work"' EXIT
  trap 'exit 130' INT TERM
  if has_explicit_source; then
    fetch_source "$work/source"
  else
    # The build must leave the action's files, and so their digest, as they are.
    cp -R "$(action_source)/." "$work/source"
  fi
  prepare_java "$directory"
  # An empty Maven repository, because another job or a restored cache may have written ~/.m2. The build needs no token.
  export MAVEN_OPTS="${MAVEN_OPTS-} -Dmaven.repo.local=$work/maven" MAVEN_ARGS="${MAVEN_ARGS-} -Dmaven.repo.local=$work/maven"
  unset ACTIONS_ID_TOKEN_REQUEST_TOKEN
  rm -rf "$directory"
  "$work/source/install" --client --prefix "$directory"
}

case ${1-} in
  choose) choose ;;
  build) build ;;
  *) fail 'usage: client.sh choose|build' ;;
esac
