# Several machines out of one, for `quickstart --machines`: each has its own network, processes, mounts, host name, Docker Engine and daemon.
# Sourced by quickstart; uses $home and $state.
#
# A machine lives as long as its first process, whose number is in its folder. After a reboot only the folders are left, and the machines
# can be started again with what was on them.

machines=$state/machines
# The interface by which this machine reaches the others.
cable=quickstart0

machine_names() {
  for machine_folder in "$machines"/m[0-9]*; do
    [ ! -d "$machine_folder" ] || echo "${machine_folder##*/}"
  done
}

# machine_pid NAME: its first process. Its number alone is no proof: after a reboot another process may have it.
machine_pid() {
  machine_process=$(cat "$machines/$1/pid" 2>/dev/null) || return 1
  { tr '\0' '\n' < "/proc/$machine_process/cmdline"; } 2>/dev/null | grep -qxF "$machines/$1" && echo "$machine_process"
}

machine_address() {
  echo "$(cat "$machines/subnet").${1#m}"
}

# on_machine NAME COMMAND...: in this folder, with the tool on the PATH, and with nothing that leads to an engine or a cluster elsewhere.
on_machine() {
  on_pid=$(machine_pid "$1") || fail "node $1 is not running; start it with ./quickstart --machines $(machine_names | grep -c .)"
  shift
  nsenter --target "$on_pid" --mount --uts --net --pid -- \
    env -u DOCKER_HOST -u DOCKER_CONTEXT -u STACKCTL_HOST -u STACKCTL_CONTEXT STACKCTL_CONFIG=/run/stackctl-contexts "PATH=$home/bin:$PATH" \
    sh -c 'cd "$0" && exec "$@"' "$home" "$@" 9>&-
}

docker_on() {
  docker_on=$1
  shift
  docker -H "unix://$machines/$docker_on/docker.sock" "$@"
}

# free_subnet: the first three numbers of a network for the machines. These three are kept for examples, so hardly anybody has them.
free_subnet() {
  for subnet in 192.0.2 198.51.100 203.0.113; do
    if ! { ip -4 route show root "$subnet.0/24"; ip -4 route show match "$subnet.0/24"; } | grep -qv '^default'; then
      echo "$subnet"
      return 0
    fi
  done
  return 1
}

in_switch() {
  nsenter "--net=$machines/switch" "$@"
}

# start_switch: a bridge in a network of its own, where no firewall of this machine is in the way, and a cable to it.
start_switch() {
  ! ip link show "$cable" >/dev/null 2>&1 || return 0
  unmount_exactly "$machines/switch"
  : > "$machines/switch"
  subnet=$(free_subnet) || fail "no free subnet for the nodes: this host already has routes to 192.0.2.0/24, 198.51.100.0/24 and 203.0.113.0/24"
  # Machines that are there keep the addresses by which they know each other.
  [ -e "$machines/subnet" ] || echo "$subnet" > "$machines/subnet"
  subnet=$(cat "$machines/subnet")
  unshare "--net=$machines/switch" ip link add switch type bridge &&
    in_switch ip link set switch up &&
    ip link add "$cable" type veth peer name outside netns "$machines/switch" &&
    in_switch ip link set outside master switch up &&
    ip address add "$subnet.254/24" dev "$cable" &&
    ip link set "$cable" up || fail "cannot create the network between the nodes"
}

unmount_exactly() {
  ! grep -qsF " $1 " /proc/self/mounts || umount "$1"
}

# A folder that a machine covers with its own must be there; what is made for that goes with the machines.
ensure_covered_folders() {
  for covered in /etc/docker /var/lib/stackctl; do
    [ -d "$covered" ] || { echo "$covered" >> "$machines/made" && mkdir -p "$covered"; } || fail "cannot create $covered"
  done
}

boot_machine() {
  machine=$machines/$1
  machine_pid "$1" >/dev/null && return 0
  mkdir -p "$machine/cgroup" "$machine/docker" "$machine/stackctl"
  # There is no way out to a name server: this address refuses questions at once. Engines ask one on 127.0.0.1 from the machine, not from
  # the container, so that a plain `docker run` on a network of the cluster would not find its names.
  printf 'nameserver %s\n' "$(machine_address "$1")" > "$machine/resolv.conf"
  # What processes of an earlier boot left.
  rm -rf "$machine/pid" "$machine/docker.sock" "$machine/exec" "$machine/dockerd.pid"
  setsid unshare --fork --kill-child --mount --propagation slave --pid --net --uts \
    sh "$home/packaging/quickstart/machine-init.sh" "$machine" "$1" </dev/null >"$machine/boot.log" 2>&1 9>&- &
  boot_attempts=100
  until machine_pid "$1" >/dev/null; do
    boot_attempts=$((boot_attempts - 1))
    [ "$boot_attempts" -gt 0 ] || { cat "$machine/boot.log" >&2; fail "node $1 did not start; it needs kernel support for namespaces"; }
    sleep 0.1
  done
  booted=$(machine_pid "$1")
  ! in_switch ip link show "$1" >/dev/null 2>&1 || in_switch ip link delete "$1"
  in_switch ip link add "$1" type veth peer name eth0 netns "$booted" &&
    in_switch ip link set "$1" master switch up &&
    nsenter "--net=/proc/$booted/ns/net" ip address add "$(machine_address "$1")/24" dev eth0 &&
    nsenter "--net=/proc/$booted/ns/net" ip link set eth0 up || fail "cannot connect node $1 to the network"
}

# The engine's second socket is in the folder, where it can be reached from outside.
start_engine_on() {
  ! docker_on "$1" version >/dev/null 2>&1 || return 0
  on_machine "$1" sh -c 'setsid "$@" </dev/null >"$0" 2>&1 &' "$machines/$1/dockerd.log" \
    dockerd --data-root "$machines/$1/engine" --exec-root "$machines/$1/exec" --pidfile "$machines/$1/dockerd.pid" \
    --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent "/stackctl-quickstart/$1" \
    -H unix:///var/run/docker.sock -H "unix://$machines/$1/docker.sock"
}

await_engine_on() {
  engine_attempts=120
  until docker_on "$1" version >/dev/null 2>&1; do
    engine_attempts=$((engine_attempts - 1))
    [ "$engine_attempts" -gt 0 ] || { tail -n 15 "$machines/$1/dockerd.log" >&2; fail "the Docker Engine on $1 did not respond within 60 s"; }
    sleep 0.5
  done
}

# Built on m1 only. The other nodes get them from the manager.
ensure_images() {
  sample_images="demo/web:1 demo/nginx:1 demo/redis:1"
  samples/demo/images --docker-host "unix://$machines/m1/docker.sock" || fail "cannot build the sample images"
}

# machine_daemons NAME: the processes of its stackd, as this machine numbers them.
machine_daemons() {
  daemon_space=$(readlink "/proc/$(machine_pid "$1")/ns/pid") || return 0
  for daemon_process in $(grep -lsa -F stackd-launcher.jar /proc/[0-9]*/cmdline); do
    daemon_process=${daemon_process%/cmdline}
    [ "$(readlink "$daemon_process/ns/pid" 2>/dev/null)" != "$daemon_space" ] || echo "${daemon_process#/proc/}"
  done
}

# A build replaces the jars of daemons that run.
stop_machine_daemons() {
  for name in $(machine_names); do
    for daemon_process in $(machine_daemons "$name"); do
      say "stopping the daemon on $name to start the new build; its containers keep running"
      stop_daemon "$daemon_process"
    done
  done
}

# joined NAME COMMAND...: runs a command that makes a machine a node. One that is a node already takes up its place when its daemon starts.
joined() {
  joined_name=$1
  shift
  on_machine "$joined_name" "$@" </dev/null >"$machines/$joined_name/join.log" 2>&1 ||
    grep -q 'already part of' "$machines/$joined_name/join.log" || { cat "$machines/$joined_name/join.log" >&2; return 1; }
}

# resume_daemons: starts the daemons of existing nodes together, because after a reboot one manager of three has no quorum.
resume_daemons() {
  resumed=
  for name in $(machine_names); do
    [ -e "$machines/$name/stackctl/node.properties" ] && [ -z "$(machine_daemons "$name")" ] || continue
    say "starting the daemon on $name"
    on_machine "$name" sh -c 'setsid stackd --data-dir "$0" </dev/null >>"$0/stackd.log" 2>&1 &' /var/lib/stackctl
    resumed="$resumed $name"
  done
  for name in $resumed; do
    daemon_deadline=$(($(date +%s) + 120))
    until on_machine "$name" stackctl info >/dev/null 2>&1; do
      [ "$(date +%s)" -lt "$daemon_deadline" ] ||
        { tail -n 15 "$machines/$name/stackctl/stackd.log" >&2; fail "the daemon on $name did not respond within 120 s"; }
      sleep 0.5
    done
  done
}

form_cluster() {
  resume_daemons
  say "m1\$ stackctl swarm init --advertise-addr $(machine_address m1)"
  joined m1 stackctl swarm init --advertise-addr "$(machine_address m1)" || fail "the cluster could not be started"
  token=$(on_machine m1 stackctl swarm join-token -q worker) || fail "cannot get the worker join token from m1"
  for name in $(machine_names); do
    [ "$name" != m1 ] || continue
    say "$name\$ stackctl swarm join --token SWMTKN-1-... $(machine_address m1):2377"
    joined "$name" stackctl swarm join --token "$token" "$(machine_address m1):2377" || fail "$name could not join"
  done
  say "m1\$ stackctl node ls"
  on_machine m1 stackctl node ls
}

deploy_over_machines() {
  if ! on_machine m1 stackctl secret inspect db_password >/dev/null 2>&1; then
    say "m1\$ echo ... | stackctl secret create db_password -"
    echo supersecretpassword | on_machine m1 stackctl secret create db_password - >/dev/null || fail "the secret could not be created"
  fi
  say "m1\$ stackctl image push $sample_images"
  on_machine m1 stackctl image push $sample_images >/dev/null || fail "the sample images could not be uploaded"
  say "m1\$ stackctl deploy -c samples/demo/docker-compose.yml demo"
  on_machine m1 stackctl deploy -c samples/demo/docker-compose.yml demo ||
    fail "the deploy failed; list the tasks with ./quickstart on m1 stackctl ps demo"
  say "m1\$ stackctl ps demo"
  on_machine m1 stackctl ps demo
}

start_machines() {
  mkdir -p "$machines"
  ensure_covered_folders
  start_switch
  number=1
  printf '127.0.0.1 localhost\n' > "$machines/hosts"
  while [ "$number" -le "$1" ]; do
    echo "$(machine_address "m$number") m$number" >> "$machines/hosts"
    boot_machine "m$number"
    start_engine_on "m$number"
    number=$((number + 1))
  done
  for name in $(machine_names); do await_engine_on "$name"; done
}

# thaw_containers NAME: with cgroup v1, the processes of a paused container receive SIGKILL only when they are thawed.
thaw_containers() {
  for freezer in "/sys/fs/cgroup/freezer/stackctl-quickstart/$1"/*/freezer.state; do
    [ ! -e "$freezer" ] || echo THAWED > "$freezer"
  done
}

# remove_machines: ends their first processes, and the kernel everything that runs on them; then what is left of them here.
remove_machines() {
  say "removing the nodes $(machine_names | tr '\n' ' ')and all their data"
  for name in $(machine_names); do
    first=$(machine_pid "$name") && kill -9 "$first"
    thaw_containers "$name"
    [ -z "$first" ] || wait_for_end "$first" 30 || fail "node $name (process $first) did not exit within 30 s"
  done
  ! ip link show "$cable" >/dev/null 2>&1 || ip link delete "$cable"
  unmount_exactly "$machines/switch"
  unmount_below "$machines"
  for group in /sys/fs/cgroup/stackctl-quickstart /sys/fs/cgroup/*/stackctl-quickstart; do
    [ ! -d "$group" ] || find "$group" -depth -type d -exec rmdir {} +
  done
  [ ! -e "$machines/made" ] || sort -ru "$machines/made" | while read -r covered; do rmdir "$covered"; done
  rm -rf --one-file-system "$machines" || fail "$machines could not be removed"
}

# page_of NAME: what the sample's page says when that machine is asked.
page_of() {
  curl -sS --max-time 5 "http://$(machine_address "$1"):8000/" 2>&1
}

show_pages() {
  for name in $(machine_names); do
    say "curl http://$(machine_address "$name"):8000/"
    page_of "$name"
  done
}

# check_pages: each machine answers for both web tasks, whichever machines those run on, and redis counts all requests.
check_pages() {
  counted=0
  for name in $(machine_names); do
    answering=
    page_attempts=50
    while [ "$(echo "$answering" | sort -u | grep -c .)" -lt 2 ]; do
      page_attempts=$((page_attempts - 1))
      [ "$page_attempts" -gt 0 ] || fail "port 8000 on $name does not reach both web tasks; last response: $page_answer"
      page_answer=$(page_of "$name")
      request=$(echo "$page_answer" | sed -n 's/^request \([0-9]*\), counted by redis$/\1/p')
      [ -n "$request" ] || { sleep 0.2; continue; }
      [ "$request" -gt "$counted" ] || fail "redis counted request $request after $counted (sent through $name)"
      counted=$request
      answering="$answering
$(echo "$page_answer" | sed -n 's/^hello from container //p')"
    done
  done
  say "port 8000 on every node reaches both web tasks, and redis counted every request"
}

show_next_steps() {
  last=$(machine_names | tail -n 1)
  say "the stack is running on $(machine_names | tr '\n' ' ' | sed 's/ $//'). Next:"
  printf '      %-52s  %s\n' \
    './quickstart on m1 stackctl node ls' 'run a command on a node; m1 is the manager' \
    "./quickstart on $last docker ps" 'list the containers on a node' \
    './quickstart on m1 stackctl service scale demo_web=5' 'add web tasks' \
    "./quickstart on $last ip link set eth0 down" "disconnect $last, so that its tasks move; \`up\` reconnects it" \
    './quickstart on m1 stackctl ps demo' 'show where the tasks run' \
    './quickstart on m1' 'open a shell on a node' \
    './quickstart down' 'remove the nodes and all their data'
}
