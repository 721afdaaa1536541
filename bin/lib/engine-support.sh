# shellcheck shell=sh
# Checks whether this host can run a Docker Engine, without installing anything. Sourced by quickstart, verify and package.

# require_linux SCRIPT ADVICE: exits on any other system, and says what works there.
require_linux() {
  system=$(uname -s)
  [ "$system" != Linux ] || return 0
  [ "$system" != Darwin ] || system=macOS
  echo "$1: this script needs Linux; on $system, $2" >&2
  exit 1
}

# engine_obstacle: prints why an engine cannot run here, or nothing if it can.
engine_obstacle() {
  if [ "$(id -u)" != 0 ]; then
    echo "needs root to start Docker Engines and create namespaces"
  elif ! in_new_namespaces 'mount -t tmpfs probe /tmp'; then
    echo "this host cannot run a Docker Engine: root may not create namespaces or mount file systems, as in an unprivileged container"
  elif ! in_new_namespaces 'echo 1 >/proc/sys/net/ipv4/ip_forward && { ! command -v ip || ip link add probe type bridge; }'; then
    echo "this host cannot run a Docker Engine: root may not enable forwarding or create a bridge"
  elif ! in_new_namespaces 'test -w /sys/fs/cgroup/cgroup.procs || test -w /sys/fs/cgroup/devices/cgroup.procs'; then
    echo "this host cannot run a Docker Engine: /sys/fs/cgroup is missing or read-only"
  fi
}

in_new_namespaces() {
  unshare --mount --net --pid --fork sh -c "$1" >/dev/null 2>&1
}
