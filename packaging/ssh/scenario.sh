# shellcheck shell=sh disable=SC2154 # hosts.sh sets work.
# What the scenarios of packaging/try-ssh share. A scenario defines a function phase_NAME for each phase, and ends with run_phases.

client=$work/client
cli=$client/.local/lib/stackctl/bin/stackctl
client_path=/usr/local/bin:/usr/bin:/bin

as_user() {
  setpriv --reuid=nobody --regid=nogroup --clear-groups env -i PATH="$client_path" HOME="$client" XDG_RUNTIME_DIR=/run/client "$@"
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

# set_variable NAME=VALUE...: for the guide's shell.
set_variable() { printf 'export %s\n' "$@" >> shell-state; }

get() { curl -fsS --noproxy '*' --max-time 4 "$@"; }

# guide HEADING [PAGE]: runs the sh blocks of that section, and confirms every prompt. The directory and the exported variables carry over to
# the next section. By default, the page in docs/guides has the scenario's name.
guide() {
  awk -v heading="$1" '
    /^```/ { running = $0 == "```sh" && selected; next }
    running { print; found = 1; next }
    /^## / { sub(/^## ([0-9]+\. )?/, ""); selected = $0 == heading }
    END { exit !found }' "$home/docs/guides/${2:-${0##*/}}.md" > "$work/section" || { echo "FAILED: the guide has no section $1"; exit 1; }
  rm -f "$work/passed"
  # shellcheck disable=SC2016 # Expanded by the inner shell.
  { yes | as_user sh -ec '. ~/shell-state; cd "$PWD"; set -x; . "$0"; set +x; export -p > ~/shell-state' "$work/section" && touch "$work/passed"; } 2>&1 |
    tee "$work/output"
  [ -e "$work/passed" ]
}

# Gives the user a clone of HEAD in ~/stackctl, and everything that Maven would download.
clone_repository() {
  git clone --quiet --bare --no-local "$home" origin.git
  # The guide upgrades with git pull, which needs a branch even if HEAD is detached here.
  git -C origin.git update-ref refs/heads/under-test HEAD
  git -C origin.git symbolic-ref HEAD refs/heads/under-test
  mkdir .m2
  cp -R "$SYSTEMS/maven" .m2/repository
  # Java takes the home directory from /etc/passwd, not from HOME.
  set_variable "MAVEN_OPTS=-Duser.home=$client"
  chown -R nobody origin.git .m2 shell-state
  as_user git clone --quiet origin.git stackctl
}

# start_pebble ADDRESS: it finds every name at that address.
start_pebble() {
  echo '{"pebble": {"listenAddress": "192.0.2.1:14000", "managementListenAddress": "192.0.2.1:15000",
    "certificate": "../public.crt", "privateKey": "../private.key", "httpPort": 80, "tlsPort": 443}}' > pebble.json
  pebble-challtestsrv -dns01 127.0.0.1:8053 -management 127.0.0.1:8055 -defaultIPv4 "$1" -defaultIPv6 '' -http01 '' -https01 '' \
    -tlsalpn01 '' >pebble.log 2>&1 &
  env -i PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver 127.0.0.1:8053 >>pebble.log 2>&1 &
  retried get --cacert ../public.crt -o root.pem https://192.0.2.1:15000/roots/0
}

# Like the real program, it exits on SIGTERM, and so does not delay a shutdown.
load_whoami() {
  on "$1" docker import -c 'CMD ["sh", "-c", "trap exit TERM; httpd -f & wait"]' - traefik/whoami:v1.11 < "$SYSTEMS/load.tar"
}

# load_public_images HOST: those that a node would pull.
load_public_images() {
  load_whoami "$1" &&
    on "$1" docker import -c 'ENTRYPOINT ["/traefik"]' -c 'ENV LEGO_CA_CERTIFICATES=/public.crt' - traefik:v3.7.1 < "$work/traefik.tar"
}

# prepare_https ADDRESS: makes the guide's Traefik and curl use Pebble instead of Let's Encrypt.
prepare_https() {
  expect "Pebble starts" start_pebble "$1"
  cp "$SYSTEMS/traefik.tar" "$work/"
  tar -C "$work" -rf "$work/traefik.tar" public.crt
  set_variable ACME_SERVER=https://192.0.2.1:14000/dir "CURL_CA_BUNDLE=$client/root.pem"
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
