# shellcheck shell=sh
# Boots and controls the hosts a to e, inside packaging/ssh/hosts. SYSTEMS names the directory with the base systems.
#
# Host N has the public address 192.0.2.1N, and the private address 10.99.0.1N, which the client cannot reach. It is hardened as servers often
# are: the user admin has sudo and a profile that prints, /tmp is noexec, and ufw allows only SSH, with a rate limit.

work=$HOSTS_DIRECTORY

init_of() { pgrep --parent "$(cat "$work/$1.pid")" --exact systemd; }

# on HOST COMMAND...: runs it as root without SSH, so that only the product's connections count against ufw's limit.
on() {
  init=$(init_of "$1") || return
  shift
  nsenter --target "$init" --mount --uts --ipc --net --pid env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive "$@"
}

# in_parallel FUNCTION ARGUMENT...: calls the function once for each argument.
in_parallel() {
  action=$1 started_jobs=
  shift
  for argument; do
    "$action" "$argument" &
    started_jobs="$started_jobs $!"
  done
  for job in $started_jobs; do wait "$job" || return; done
}

# enter_cgroup NAME [MEBIBYTES]: each systemd and each engine needs its own cgroup tree. With a memory limit, it gets no swap.
enter_cgroup() {
  # shellcheck disable=SC2013 # This process must move, not that of a pipeline.
  for hierarchy in $(awk '$3 ~ /^cgroup/ { print $2 }' /proc/self/mounts); do
    mkdir "$hierarchy/$1"
    for setting in cpuset.cpus cpuset.mems; do
      [ ! -e "$hierarchy/$setting" ] || cat "$hierarchy/$setting" > "$hierarchy/$1/$setting"
    done
    [ -z "${2-}" ] || limit_memory "$hierarchy/$1" "$2"
    echo 0 > "$hierarchy/$1/cgroup.procs"
  done
}

# limit_memory CGROUP MEBIBYTES
limit_memory() {
  for setting in "memory.max=$2M" memory.swap.max=0 "memory.limit_in_bytes=$2M" memory.swappiness=0; do
    [ ! -e "$1/${setting%=*}" ] || echo "${setting#*=}" > "$1/${setting%=*}"
  done
}

# attach HOST INTERFACE BRIDGE ADDRESS: a reinstalled host keeps its MAC addresses.
attach() {
  ip link add "$1-$2" master "$3" up type veth peer name "$2" address "02:00:00:00:0$1:0${2#eth}" netns "$1"
  ip -netns "$1" address add "$4/24" dev "$2"
  ip -netns "$1" link set "$2" up
}

# install_system HOST SUITE ROOT
install_system() {
  cp -a "$SYSTEMS/$2/system/." "$3"
  echo "$1" > "$3/etc/hostname"
  sed "1s/\$/ $1/" "$work/names" > "$3/etc/hosts"
  : > "$3/etc/machine-id"
  # The hosts share one disk and a few cores.
  echo STACKD_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 > "$3/etc/default/stackd"
  echo force-unsafe-io > "$3/etc/dpkg/dpkg.cfg.d/unsafe-io"
  cp "$work/public.crt" "$3/etc/ssl/certs/outside.pem"
  chroot "$3" useradd --create-home --shell /bin/bash admin
  echo 'admin ALL=(ALL) NOPASSWD: ALL' > "$3/etc/sudoers.d/admin"
  echo 'echo Welcome to production; umask 077' > "$3/home/admin/.bashrc"
  cp "$work/client/key.pub" "$3/etc/ssh/authorized_keys"
  echo 'AuthorizedKeysFile /etc/ssh/authorized_keys' > "$3/etc/ssh/sshd_config.d/keys.conf"
  echo "$1.example.com $(cat "$3/etc/ssh/ssh_host_ed25519_key.pub")" >> "$work/known_hosts"
  cat > "$3/usr/local/sbin/remount" <<'END'
# systemd-nspawn mounts read-only what the engine must write to.
awk '$3 ~ /^cgroup/ || $2 == "/sys/devices" { print $2 }' /proc/self/mounts | xargs -n 1 mount -o remount,bind,rw
mount -o remount,bind,noexec /tmp
[ ! -e /etc/meminfo ] || mount --bind /etc/meminfo /proc/meminfo
END
  cat > "$3/etc/systemd/system/remount.service" <<'END'
[Unit]
Before=ssh.service containerd.service docker.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -e /usr/local/sbin/remount
END
  ln -s ../remount.service "$3/etc/systemd/system/multi-user.target.wants/"
}

suite_of() { case $1 in c) echo trixie ;; e) echo bullseye ;; *) echo bookworm ;; esac; }

# make_small ROOT MEBIBYTES: the system reports that much memory, and its daemon has the default options, which use more than the tests'.
make_small() {
  awk -v size=$(($2 * 1024)) '/^Mem/ { $2 = size } { print }' /proc/meminfo > "$1/etc/meminfo"
  rm "$1/etc/default/stackd"
}

# boot HOST [SUITE [MEBIBYTES]]: starts it with a fresh system.
boot() {
  root=$(mktemp -d -p "$work" --suffix "$1")
  ln -sfn "$root" "$work/$1.root"
  suite=${2:-$(suite_of "$1")}
  echo "$suite ${3-}" > "$work/$1.kind"
  install_system "$1" "$suite" "$root"
  [ -z "${3-}" ] || make_small "$root" "$3"
  power_on "$1" && on "$1" sh -ec 'ufw logging off; ufw limit 22/tcp; ufw --force enable' >/dev/null
}

# power_on HOST: starts it with the system that it last had.
power_on() {
  number=$(echo "$1" | tr a-e 1-5) root=$(readlink "$work/$1.root")
  read -r suite mebibytes < "$work/$1.kind"
  ip netns add "$1"
  attach "$1" eth0 public "192.0.2.1$number"
  attach "$1" eth1 private "10.99.0.1$number"
  ip -netns "$1" route add default via 192.0.2.1
  (
    enter_cgroup "${work##*/}-$(date +%s%N)$1" "$mebibytes"
    # Nothing reads a passive console, so the progress messages of a slow shutdown would fill it and block systemd.
    SYSTEMD_NSPAWN_API_VFS_WRITABLE=network SYSTEMD_SECCOMP=0 exec systemd-nspawn --quiet --directory "$root" --boot \
      --network-namespace-path "/run/netns/$1" --bind-ro "$SYSTEMS/$suite/mirror:/srv/mirror" --resolv-conf=off --link-journal=no \
      --capability=all --register=no --keep-unit --console=read-only
  ) >"$work/$1.log" 2>&1 &
  echo $! > "$work/$1.pid"
  retried on "$1" systemctl is-active --quiet ssh 2>/dev/null || { cat "$work/$1.log"; return 1; }
}

disconnect() {
  ip link delete "$1-eth0"
  ip link delete "$1-eth1"
  ip netns delete "$1"
}

# shut_down HOST: through systemd. Returns when the host is off.
shut_down() {
  # This signal starts poweroff.target. Unlike systemctl, the sender cannot be killed by the shutdown.
  env kill -s RTMIN+4 "$(init_of "$1")"
  timeout 300 tail --pid "$(cat "$work/$1.pid")" --sleep-interval 0.1 --follow /dev/null || return
  disconnect "$1"
  rm "$work/$1.pid"
}

# power_off HOST: disconnects it first, so that no peer sees its connections close.
power_off() {
  [ -e "$work/$1.pid" ] || return 0
  disconnect "$1"
  kill -KILL "$(init_of "$1")"
  # With cgroup v1, the processes of a paused container receive SIGKILL only when they are thawed.
  find "/sys/fs/cgroup/freezer/${work##*/}"-*"$1" -name freezer.state 2>/dev/null | while read -r state; do
    echo THAWED > "$state" || true
  done
  rm "$work/$1.pid"
}

running_hosts() { find "$work" -maxdepth 1 -name '?.pid' -printf '%.1f\n' | sort; }

print_journals() {
  for host in $(running_hosts); do
    echo "==> the journal of $host"
    on "$host" journalctl --unit 'stackd*' --lines 40 --no-pager || true
  done
}
