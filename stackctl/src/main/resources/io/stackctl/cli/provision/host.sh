# shellcheck shell=sh
# The steps that `cluster create`, `node add`, `cluster restore` and `cluster upgrade` run on a host, as root: sh -s STEP ARGUMENT... < host.sh
# Every step can be repeated, and only `install_node`, `grant_access` and `add_ufw_rules` change anything.

set -eu
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin:/snap/bin DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
cache=/var/cache/stackctl
log=/var/log/stackctl-install.log
lock=/run/stackctl-install.lock

has() { command -v "$1" >/dev/null; }
fail() { echo "$*" >&2; exit 1; }
daemon() { timeout 30 stackctl --host unix:///run/stackctl/stackctl.sock "$@"; }
engine() { timeout 30 docker --host unix:///var/run/docker.sock "$@"; }
# shellcheck source=/dev/null
distribution() (. /etc/os-release && echo "$ID")

installed_version() {
  if has apt-get; then
    dpkg-query -W -f '${Status} ${Version}\n' stackctl | sed -n 's/.* ok installed //p'
  elif rpm --quiet -q stackctl; then
    rpm -q --queryformat '%{VERSION}' stackctl
  fi
} 2>/dev/null

# Is `all` for the package that uses the host's Java.
installed_architecture() { dpkg-query -W -f '${Status} ${Architecture}\n' stackctl 2>/dev/null | sed -n 's/.* ok installed //p'; }

engine_packages() {
  if has apt-get; then
    echo docker.io
  else
    case $(distribution) in fedora) echo moby-engine ;; amzn) echo docker ;; esac
  fi
}

# Prints KEY=VALUE lines for HostFacts.
inspect() {
  set +e
  # An installation continues when its connection is lost.
  [ ! -e "$lock" ] || flock --wait 600 "$lock" true
  echo "hostname=$(uname -n)"
  echo "machine=$(uname -m)"
  echo "glibc=$(getconf GNU_LIBC_VERSION | cut -d ' ' -f 2)"
  [ ! -d /run/systemd/system ] || echo systemd=yes
  if has apt-get; then echo packages=deb; elif has dnf; then echo packages=rpm; fi
  echo "distribution=$(distribution)"
  if has apt-get; then
    echo "debian-architecture=$(dpkg --print-architecture)"
    echo "installed-architecture=$(installed_architecture)"
  fi
  echo "free=$(df -Pk /usr/lib /var/lib /var/cache | awk 'NR > 1 { print int($4 / 1024) }' | sort -n | head -n 1)"
  ip -4 -oneline address show up scope global | awk '{ print ($2 ~ /^(docker|br-|vx-|virbr|lxcbr|cni)/ ? "bridge=" : "address=") $2 " " $4 }'
  ip -4 route show | awk '$1 ~ /^[0-9]/ && NR <= 1000 { print "route=" $1 (index($1, "/") ? "" : "/32") }'
  ufw status | sed -n 's/^Status: /ufw=/p'
  case " $(id -nG "${SUDO_USER-root}") " in *' docker '*) echo access=yes ;; esac
  ip -4 route show default | sed -n 's/.* dev \([^ ]*\).*/uplink=\1/p'
  ss -Hlntu | awk '{ sub(/.*:/, "", $5); print "listening=" $5 "/" $1 }'
  if has dockerd || has docker; then
    echo "engine=$(dockerd --version | sed -n 's/^Docker version \([0-9.]*\).*/\1/p' | grep . || echo unknown)"
    engine info --format 'swarm={{.Swarm.LocalNodeState}}'
    engine ps --all --filter label=io.stackctl.node --format 'containers={{.Label "io.stackctl.node"}}' | sort -u
    engine volume ls --format 'volume={{.Name}}' | grep -vE '=[0-9a-f]{64}$' | head -n 2000
    [ ! -e /var/lib/docker/swarm/docker-state.json ] || echo swarm=active
  fi
  nft --version | sed -n 's/^nftables v\([0-9.]*\).*/nftables=\1/p'
  echo "engine-package=$(engine_packages)"
  echo "installed=$(installed_version)"
  if [ -e /etc/systemd/system/stackd.service ] || [ -S /run/stackctl/stackctl.sock ]; then
    [ -e /usr/lib/stackctl ] || echo unpackaged=yes
  fi
  [ ! -e /var/lib/stackctl/node.properties ] || echo data=yes
  daemon info --format 'state={{.Swarm.LocalNodeState}}
node={{.Swarm.NodeID}}
cluster={{.Swarm.Cluster.ID}}
advertised={{.Swarm.NodeAddr}}'
  runs_installed_build && echo restarted=yes
  echo "time=$(date +%s)"
}

runs_installed_build() {
  builds=$(daemon version --format '{{.Version}}/{{.Commit}} {{.Daemon.Version}}/{{.Daemon.Commit}}') && [ "${builds% *}" = "${builds#* }" ]
}

# source_address ADDRESS: prints the local address from which that one is reached.
source_address() { ip route get "$1" | sed -n 's/.* src \([^ ]*\).*/source=\1/p'; }

# probe ADDRESS:PORT...: prints ADDRESS:PORT=open, closed (the host refused the connection) or blocked.
probe() {
  for target; do
    # shellcheck disable=SC2016 # Expanded by bash.
    if error=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$(echo "${target%:*}" | tr -d '[]')" "${target##*:}" 2>&1); then
      echo "$target=open"
    else
      case $error in *refused*) echo "$target=closed" ;; *) echo "$target=blocked" ;; esac
    fi &
  done
  wait
}

# check_dependency 'PACKAGE | PACKAGE...': prints dependency=available if apt has or can install one of them, missing if it cannot,
# and unknown with error= lines if apt does not work.
check_dependency() {
  if satisfiable "$1"; then
    echo dependency=available
    return
  fi
  # The host's package lists may be empty or old, and a check must not change them. /tmp may be in memory.
  lists=$(mktemp -d -p /var/tmp)
  trap 'rm -rf "$lists"' EXIT
  trap 'exit 1' HUP INT PIPE TERM
  chmod 755 "$lists"
  mkdir -p "$lists/lists/partial"
  printf '%s\n' "Dir::State::Lists \"$lists/lists\";" 'Acquire::Languages "none";' \
    '#clear APT::Update::Post-Invoke;' '#clear APT::Update::Post-Invoke-Success;' >"$lists/apt.conf"
  works=yes
  timeout 300 apt-get -c "$lists/apt.conf" -o Dir::Cache="$lists" -o APT::Update::Error-Mode=any update >"$lists/output" 2>&1 || works=
  if satisfiable "$1" -c "$lists/apt.conf"; then
    echo dependency=available
  elif [ -n "$works" ] && simulate_apt -c "$lists/apt.conf" check >"$lists/output" 2>&1; then
    echo dependency=missing
  else
    echo dependency=unknown
    sed -n 's/^E: /error=/p' "$lists/output" | head -n 3
  fi
}

simulate_apt() { apt-get --simulate -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o Dir::Log::Planner= "$@"; }

# satisfiable DEPENDENCY APT_OPTION...
satisfiable() { simulate_apt --no-install-recommends --no-remove satisfy "$@" >/dev/null 2>&1; }

# Package managers write to a file, so that a lost connection does not interrupt them.
logged() { "$@" >>"$log" 2>&1 || failed "$1"; }
failed() { tail -n 12 "$log" >&2; fail "$1 failed; the full output is in $log"; }

# daemon_failed MESSAGE: shows enough of the journal for a whole attempt of a daemon that systemd keeps restarting.
daemon_failed() {
  printf '%s\n' "$1" "The end of journalctl --unit stackd:" >&2
  fail "$(journalctl --unit stackd --lines 40 --output cat)"
}

# Retries for ten minutes while a lock is taken, as it is by unattended upgrades on a new server.
when_unlocked() {
  attempts=300
  until "$@" >>"$log" 2>&1; do
    attempts=$((attempts - 1))
    { [ "$attempts" -gt 0 ] && tail -n 8 "$log" | grep -qE 'Could not get lock|locked by another process'; } || failed "$1"
    sleep 2
  done
}

available() { apt-cache policy "$1" | grep -q 'Candidate: [0-9]'; }

# Names the useful recommendations itself, because all of them would include a kernel.
install_debian_dependencies() {
  when_unlocked dpkg --configure --pending
  when_unlocked apt-get update
  wanted='restic rsync wireguard-tools'
  if ! has dockerd; then
    available docker.io || fail "apt has no docker.io package; check the package sources, or install Docker Engine yourself"
    wanted="$wanted docker.io docker-cli ca-certificates procps"
    # With AppArmor in the kernel, the engine starts no container without the parser.
    ! grep -qs Y /sys/module/apparmor/parameters/enabled || wanted="$wanted apparmor"
  fi
  set --
  for name in $wanted; do ! available "$name" || set -- "$@" "$name"; done
  when_unlocked apt-get install --yes --no-install-recommends --no-upgrade --no-remove "$@"
}

# with_dns COMMAND...: runs it while the new version serves container DNS from a temporary copy. Returns when the command ends, because a
# locked manager takes DNS back only after the CLI has unlocked it.
with_dns() {
  copy=/usr/lib/.stackctl-upgrade
  rm -rf "$copy"
  mkdir "$copy"
  if has apt-get; then dpkg-deb --extract "$package" "$copy"; else rpm2archive - <"$package" | tar -C "$copy" -xz; fi
  data=$(daemon info --format '{{.DataDirectory}}')
  address=$(daemon info --format '{{.Engine.Address}}')
  result=$({
    exec 2>>"$log"
    {
      # shellcheck disable=SC2016 # Expanded by the inner shell.
      "$copy/usr/lib/stackctl/bin/stackd" --data-dir "$data" --docker-host "$address" --keep-dns sh -c '"$@" >&2; echo "exit=$?"' sh "$@" || true
      rm -rf "$copy"
    } &
  } | grep -m 1 '^exit=') || true
  [ "$result" = exit=0 ] || failed "$1"
}

daemon_process() { systemctl show --property MainPID --value stackd; }

# install_node VERSION SHA256: installs the engine and the uploaded package where they are missing, and starts both. Instead of the
# checksum, `installed` means that nothing was uploaded, because the host has that version and is not a node yet.
install_node() {
  exec 8>"$lock"
  flock --wait 600 8 || fail "another installation is still running; see $log"
  : >"$log"
  version=$1 checksum=$2 changes_kind=
  if has apt-get; then package=$cache/stackctl.deb; else package=$cache/stackctl.rpm; fi
  if [ "$checksum" != installed ]; then
    mv "$cache/upload" "$package"
    chmod 755 "$cache" && chmod 644 "$package"
    echo "$checksum  $package" | sha256sum --check --status || fail "the uploaded package has the wrong checksum"
  fi

  if ! has dockerd && [ ! -e /etc/docker/daemon.json ]; then
    mkdir -p /etc/docker
    echo '{"live-restore": true}' >/etc/docker/daemon.json
  fi
  if has apt-get; then
    install_debian_dependencies
    set -- apt-get install --yes --no-install-recommends --no-remove -o DPkg::Lock::Timeout=600 "$package"
    if [ "$checksum" != installed ]; then
      architecture=$(dpkg-deb --field "$package" Architecture)
      # The temporary DNS server needs Java before the package is installed.
      [ "$architecture" != all ] || when_unlocked apt-get satisfy --yes --no-install-recommends --no-remove \
        -o APT::Get::Satisfy-Automatic=true "$(dpkg-deb --field "$package" Depends)"
      if [ "$(installed_version)" = "$version" ] && [ "$(installed_architecture)" != "$architecture" ]; then
        changes_kind=yes
        # apt may take another package of the same version for the installed one, or for an older one.
        set -- "$@" --reinstall --allow-downgrades
      fi
    fi
  else
    has dockerd || logged dnf install --assumeyes "$(engine_packages)"
    set -- dnf install --assumeyes "$package"
  fi
  if [ "$(daemon info --format '{{.Swarm.LocalNodeState}}' 2>/dev/null)" = active ]; then
    [ "$(installed_version)" != "$version" ] || [ -n "$changes_kind" ] || set -- systemctl restart stackd
    # The package lets only a single node skip 2.0.0.
    [ "$(daemon node ls --quiet 2>/dev/null | wc -l)" != 1 ] || export STACKCTL_ONLY_NODE=yes
    # Without this list, the package would start the old daemon once more to ask it.
    STACKCTL_NODE_VERSIONS=$(daemon node ls --format '{{.Hostname}} {{.Version}}' 2>/dev/null) || true
    export STACKCTL_NODE_VERSIONS
    process=$(daemon_process)
    with_dns "$@"
    # If policy-rc.d forbade the restart, the daemon has lost its runtime, and its version does not show that.
    if [ -n "$changes_kind" ] && [ "$process" != 0 ] && [ "$process" = "$(daemon_process)" ]; then with_dns systemctl restart stackd; fi
  else
    logged systemctl enable --now docker
    [ "$checksum" = installed ] || logged "$@"
    output=$(timeout 120 systemctl enable --now stackd 2>&1) || daemon_failed "stackd did not start${output:+: $output}"
  fi
  rm -f "$package"
  rmdir "$cache" 2>/dev/null || true
  [ "$(installed_version)" = "$version" ] || fail "the installed version is $(installed_version), not $version; see $log"
}

# await_daemon: waits until the daemon runs the installed build. A manager first reads its Raft log.
await_daemon() {
  deadline=$(($(date +%s) + 120))
  until runs_installed_build 2>/dev/null; do
    [ "$(date +%s)" -lt "$deadline" ] || daemon_failed "the new daemon is not running after 2 minutes"
    sleep 1
  done
}

# Lets the user who logged in reach the daemon's socket without sudo, as an ssh:// context does. The group must exist
# before the daemon starts.
grant_access() {
  groupadd --system --force docker
  usermod --append --groups docker "$SUDO_USER"
}

# add_ufw_rules 'ARGUMENT...'...
add_ufw_rules() {
  set -f
  # shellcheck disable=SC2086 # A rule is several arguments.
  for rule; do ufw $rule; done
}

# Ends a line that a shell profile may have started.
echo
"$@" </dev/null
