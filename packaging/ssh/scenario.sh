# shellcheck shell=sh disable=SC2154 # hosts.sh sets work.
# What the scenarios of packaging/try-ssh share. A scenario defines a function phase_NAME for each phase, and ends with run_phases.

client=$work/client
cli=$client/.local/lib/stackctl/bin/stackctl

as_user() {
  setpriv --reuid=nobody --regid=nogroup --clear-groups env -i PATH=/usr/local/bin:/usr/bin:/bin HOME="$client" XDG_RUNTIME_DIR=/run/client "$@"
}

stackctl() { as_user "$cli" "$@"; }

# check DESCRIPTION COMMAND...: like expect, but the scenario continues after a failure.
check() { (expect "$@") || echo "$1" >> "$work/failures"; }

# prints PATTERN COMMAND...
prints() {
  pattern=$1
  shift
  "$@" 2>&1 | tee "$work/output"
  printed "$pattern"
}

# printed PATTERN: searches the output of the last `prints` or `guide`.
printed() { grep -q -e "$1" "$work/output"; }

not() { ! "$@"; }

# eventually COMMAND...: for commands that are too slow for `retried`.
eventually() {
  deadline=$(($(date +%s) + 150))
  until "$@"; do
    [ "$(date +%s)" -lt "$deadline" ] || return 1
    sleep 2
  done
}

# guide HEADING: runs the sh blocks of that section of docs/guides/production.md, and confirms every prompt. The directory and the exported
# variables carry over to the next section.
guide() {
  awk -v heading="$1" '
    /^```/ { running = $0 == "```sh" && selected; next }
    running { print; found = 1; next }
    /^## / { sub(/^## ([0-9]+\. )?/, ""); selected = $0 == heading }
    END { exit !found }' "$home/docs/guides/production.md" > "$work/section" || { echo "FAILED: the guide has no section $1"; exit 1; }
  rm -f "$work/passed"
  # shellcheck disable=SC2016 # Expanded by the inner shell.
  { yes | as_user sh -ec '. ~/shell-state; cd "$PWD"; set -x; . "$0"; set +x; export -p > ~/shell-state' "$work/section" && touch "$work/passed"; } 2>&1 |
    tee "$work/output"
  [ -e "$work/passed" ]
}

phase_install() {
  mkdir stackctl
  cp -R "$home/samples" stackctl/
  ln -s "$DIST" stackctl/dist
  as_user touch shell-state
  guide 'Install the CLI'
}

# Reads commands from stdin while the hosts keep running. `phase NAME` runs the current text of a phase.
phase_shell() {
  set +eu
  while printf 'try-ssh> ' && read -r line && [ "$line" != exit ]; do (eval "$line") </dev/null; done
}

phase() {
  echo "==> $1"
  started=$(date +%s)
  "$0" "$1" || { echo "the phase $1" >> "$work/failures" && return 1; }
  echo "==> $1 took $(($(date +%s) - started)) s"
}

# run_phases 'DEFAULT...' [NAME]: runs that phase, or else each of PHASES in its own process. After a phase fails, only `shell` still runs.
run_phases() {
  if [ $# = 2 ]; then
    "phase_$2"
    return
  fi
  stopped=
  for name in ${PHASES:-$1}; do
    [ -z "$stopped" ] || [ "$name" = shell ] || continue
    phase "$name" || { stopped=yes && print_journals; }
  done
  [ -e "$work/failures" ] || return 0
  sed 's/^/FAILED: /' "$work/failures"
  return 1
}
