# shellcheck shell=sh
# Boots a system under systemd-nspawn, with its own network. Sourced after expect.sh, with $home and the temporary directory $work set.
# shellcheck disable=SC2154

root=$work/root
nspawn=

clean_up() {
  if [ -n "$nspawn" ]; then
    kill "$nspawn" 2>/dev/null || true
    wait "$nspawn" || true
  fi
  rm -rf --one-file-system "$work"
}
trap clean_up EXIT
trap 'exit 130' INT TERM

find_init() {
  # shellcheck disable=SC2013 # The file is one line of process IDs.
  for child in $(cat "/proc/$nspawn/task/$nspawn/children"); do
    files=/proc/$child/root
    if [ -d "$files/run/systemd/system" ] && [ -e "$files/srv/package.deb" ]; then init=$child && return 0; fi
  done
  return 1
}

await_boot() { retried find_init || { cat "$work/console"; return 1; }; }

inside() { nsenter --all --target "$init" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin "$@"; }

# run_checks SCRIPT: boots $root, which has /srv/package.deb, and runs that script of this directory there.
run_checks() {
  cp "$home/packaging/expect.sh" "$home/packaging/systemd/inside.sh" "$home/packaging/systemd/$1" "$root/srv/"
  mkdir -p "$root/etc/docker"
  echo '{"storage-driver": "vfs"}' > "$root/etc/docker/daemon.json"

  SYSTEMD_NSPAWN_API_VFS_WRITABLE=network SYSTEMD_SECCOMP=0 systemd-nspawn --quiet --directory "$root" --boot --private-network \
    --capability=all --register=no --keep-unit --console=passive >"$work/console" 2>&1 &
  nspawn=$!
  expect "systemd boots" await_boot
  inside sh "/srv/$1"
}
