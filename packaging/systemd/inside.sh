# shellcheck shell=sh
# Shared by the checks that run inside the container of machine.sh.

daemon() { systemctl show --property=MainPID --value stackd; }

# systemd-nspawn mounts read-only what the engine must write to.
start_engine() {
  # shellcheck disable=SC2013 # The kernel escapes spaces in mount points.
  for mount in $(awk '$3 ~ /^cgroup/ || $2 == "/sys/devices" { print $2 }' /proc/self/mounts); do
    mount -o remount,bind,rw "$mount"
  done
  systemctl reset-failed && systemctl restart docker
}
