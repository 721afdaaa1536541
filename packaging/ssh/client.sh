# shellcheck shell=sh disable=SC2034 # The scenarios use the variables.
# What the scenarios of packaging/try-ssh share. They run next to the hosts a to d, with the arguments CACHE CLI PACKAGE.

cache=$1 cli=$2 package=$3 client=$PWD
started=$(date +%s)

as_user() { setpriv --reuid=nobody --regid=nogroup --clear-groups env -i PATH=/usr/local/bin:/usr/bin:/bin HOME="$client" "$@"; }
stackctl() { as_user "$cli" "$@"; }
create() { stackctl cluster create prod admin@a root@b root@c --yes --package "$1"; }
elapsed() { echo "$(($(date +%s) - started)) s: $1"; }

# prints TEXT COMMAND...
prints() {
  text=$1
  shift
  "$@" 2>&1 | tee output
  grep -q "$text" output
}
