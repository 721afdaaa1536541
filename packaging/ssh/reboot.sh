# shellcheck shell=sh disable=SC2154 # The scenario sets home and work.
# The phase `reboot` of packaging/ssh/production: orderly shutdowns without a drain, and absent daemons, while a client writes to the guide's site.
#
# Host a has live-restore, b does not, and c has live-restore with its containers in systemd scopes. Host d is a cluster of one node.
# Durations depend on the machine, so they are only printed. REBOOT_PATIENCE is how many seconds the tasks may take to return.

busybox_image=traefik/whoami:v1.11

milliseconds() { date +%s%3N; }
seconds() { echo "$(($1 / 1000)).$(($1 % 1000 / 100)) s"; }
figure() { echo "$trial: $*" | tee -a figures; }
hosts_except() { printf '%s\n' a b c | grep -v "$1"; }
failure_count() { if [ -e "$work/failures" ]; then wc -l < "$work/failures"; else echo 0; fi; }

# Asks the engines, which also respond without a quorum.
database_host() {
  for candidate in $(running_hosts); do on "$candidate" docker ps | grep -q notes_db && echo "$candidate" && return; done
}

database_has_left() { successor=$(database_host) && [ "$successor" != "$1" ]; }

# policies HOST ARGUMENT...
policies() {
  policy_host=$1
  shift
  on "$policy_host" sh -c "$(cat "$home/packaging/restart-policies")" restart-policies "$@"
}

has_engine_setting() { [ "$(on "$1" docker info --format "{{.$2}}")" = "$3" ]; }

# set_live_restore HOST true|false
set_live_restore() {
  echo "{\"live-restore\": $2}" | on "$1" install -D -m 644 /dev/stdin /etc/docker/daemon.json
  on "$1" systemctl reload docker
  expect "live-restore is $2 on $1" retried has_engine_setting "$1" LiveRestoreEnabled "$2"
}

# Reads the disks, so it includes earlier boots and hosts that are off.
print_trial_journals() {
  for disk in "$work"/?.root; do
    echo "==> the journal of $(basename "$disk" .root) during: $trial"
    journalctl --directory "$disk/var/log/journal" --since "@$trial_start" --unit 'stackd*' --unit init.scope --output short-precise --no-pager |
      grep -E 'stackd|stackctl|docker[-.].*(scope|service)|-- Boot' | grep -v 'Fail to issue RPC' || true
  done
}

# run_trial DESCRIPTION COMMAND...
run_trial() {
  trial=$1 trial_start=$(date +%s) earlier_failures=$(failure_count)
  shift
  echo "--> $trial"
  trap 'rm -f loading; print_trial_journals' EXIT
  "$@"
  trap - EXIT
  [ "$(failure_count)" = "$earlier_failures" ] || print_trial_journals
  echo "--> $trial took $(($(date +%s) - trial_start)) s"
}

# site HOST [CURL_OPTION...]
site() {
  entry=$1
  shift
  get --cacert root.pem --connect-to "::$entry.example.com:" "$@" https://notes.example.com/
}

# A write counts as acknowledged if the response lists it. The short time limit keeps a hanging request from lengthening the measured gap.
write_notes() {
  while [ -e loading ]; do
    note=note-$(milliseconds)
    if site "$1" --max-time 2 --data "$note" 2>write-error | grep -q "$note"; then
      echo "$(milliseconds) $note"
    else
      echo "$(milliseconds) client: the write failed: $(head -n 1 write-error)" >> timeline
    fi
    sleep 0.3
  done
}

request_pages() {
  while [ -e loading ]; do
    if error=$(get -o /dev/null "http://$1.example.com:8081/group" 2>&1); then echo ok; else echo "failed through $1 at $(date +%T.%3N): $error"; fi
    sleep 0.2
  done
}

# Streams the events, because an engine forgets them when it stops. The process ID is in /run, so it does not outlive its boot.
record_containers() {
  # shellcheck disable=SC2016 # Expanded by the inner shell.
  on "$1" sh -c 'echo $$ > /run/container-events.pid && exec "$@"' sh docker events --filter type=container --filter event=create \
    --filter event=start --filter event=kill --filter event=die --filter event=health_status --format \
    "{{printf \"%.13s\" (print .TimeNano)}} $1 engine: {{.Action}} {{.Actor.Attributes.name}} {{index .Actor.Attributes \"signal\"}}{{index .Actor.Attributes \"exitCode\"}}" \
    </dev/null >> timeline 2>&1 &
}

stop_recording() {
  # shellcheck disable=SC2016 # Expanded by the inner shell.
  on "$1" sh -c 'kill "$(cat /run/container-events.pid)"; rm /run/container-events.pid' 2>/dev/null || true
}

daemon_log() {
  journalctl --directory "$work/$1.root/var/log/journal" --since "@$trial_start" --unit stackd.service --output short-unix --quiet --no-pager |
    awk '!/Fail to issue RPC|jraft/ { $1 = sprintf("%.0f", $1 * 1000); print }'
}

# Shows what the client, the engines and the daemons did around the longest time without writes. A kill has its signal, and a die its exit code.
print_timeline() {
  gap_start=$(awk 'NR > 1 && $1 - previous > gap { gap = $1 - previous; start = previous } { previous = $1 } END { print start }' acknowledged)
  echo "==> the timeline of: $trial; the last write was at 0 s, and the next at $(seconds "$gap")"
  { cat timeline && for host in a b c; do daemon_log "$host"; done; } | sort -s -n -k 1,1 |
    awk -v start="$gap_start" -v gap="$gap" '$1 >= start - 10000 && $1 <= start + gap + 1000 && ++lines <= 250 {
      $1 = sprintf("%6.1f", ($1 - start) / 1000); print substr($0, 1, 220) }'
}

has_writes() { [ "$(wc -l < acknowledged)" -ge "$1" ]; }
accepts_writes() { eventually has_writes $(($(wc -l < acknowledged) + 5)); }
no_request_failed() { grep -q '^ok' requests && ! grep failed requests; }
has_replica() { on "$1" docker ps | grep stateless_web && get "http://$1.example.com:8081/group"; }
is_settled() { has_replica a && has_replica b && has_replica c && has_standbys && database_host; }

# under_load 'HOST...' COMMAND...: the hosts are those that stay up.
under_load() {
  remaining=$1
  shift
  writer_host=$(printf %.1s "${remaining:-a}")
  touch loading
  : > requests
  : > acknowledged
  : > timeline
  for host in a b c; do record_containers "$host"; done
  write_notes "$writer_host" >> acknowledged &
  clients=$!
  for host in $remaining; do
    request_pages "$host" >> requests &
    clients="$clients $!"
  done
  expect "$trial: the site accepts writes before" accepts_writes
  "$@"
  expect "$trial: the site accepts writes afterward" accepts_writes
  expect "$trial: the replicas and standbys return" eventually is_settled
  rm loading
  # shellcheck disable=SC2086 # A list of processes.
  wait $clients
  for host in a b c; do stop_recording "$host"; done

  expect "$trial: the notes are read" eventually site "$writer_host" -o stored
  lost=$(awk -F '[| ]' 'FILENAME == "stored" { stored[$2]; next } !($2 in stored)' stored acknowledged | wc -l)
  gap=$(awk 'NR > 1 && $1 - previous > gap { gap = $1 - previous } { previous = $1 } END { print gap }' acknowledged)
  figure "$(seconds "$gap") without writes, $lost of $(wc -l < acknowledged) writes lost"
  print_timeline || true
  check "$trial: no acknowledged write is lost" test "$lost" = 0
  [ -n "$remaining" ] || return 0
  figure "$(grep -c failed requests) of $(wc -l < requests) stateless requests failed"
  check "$trial: no request through the other nodes fails" no_request_failed
}

# systemd kills a process that holds up the shutdown after 90 s.
timed_shut_down() {
  policies "$1" reset
  shutdown_start=$(milliseconds)
  shut_down "$1"
  duration=$(($(milliseconds) - shutdown_start))
  figure "$1 shut down in $(seconds "$duration")"
  check "$trial: the shutdown of $1 does not hang" test "$duration" -lt 60000
}

start_node() {
  power_on "$1"
  expect "$trial: the daemon of $1 starts" eventually on "$1" systemctl is-active stackd
}

check_policies() {
  check "$trial: each task on $1 got its stop signal, and returned as its policy says" policies "$1" check-tasks "${REBOOT_PATIENCE:-60}"
  check "$trial: status on $1 shows only the services that never restart as down" policies "$1" check-status "${REBOOT_PATIENCE:-60}"
}

drain_node() {
  stackctl node update --availability drain "$1"
  expect "$trial: the database moves" eventually database_has_left "$1"
  expect "$trial: and accepts writes" accepts_writes
  stackctl node update --availability active "$1"
}

reboot_node() {
  timed_shut_down "$1"
  start_node "$1"
  check_policies "$1"
}

# reboot_together LAST_HOST
reboot_together() {
  in_parallel timed_shut_down a b c
  for host in $(hosts_except "$1"); do start_node "$host"; done
  expect "$trial: two managers have a quorum" eventually on "$host" stackctl node ls
  # Longer than the cluster waits before it fails over from a node that it has lost.
  sleep 45
  start_node "$1"
  in_parallel check_policies a b c
}

stay_off() {
  timed_shut_down "$1"
  check "$trial: the standby takes over" accepts_writes
  start_node "$1"
  check_policies "$1"
}

# As in a manual upgrade.
stop_daemon() {
  expect "$trial: the daemon stops" on "$1" systemctl stop stackd
  sleep 60
  expect "$trial: the daemon starts" on "$1" timeout 150 systemctl start stackd
}

daemon_process() { on "$1" systemctl show --property=MainPID --value stackd; }

# has_new_daemon HOST OLD_PROCESS
has_new_daemon() { [ "$(daemon_process "$1")" != "$2" ] && on "$1" systemctl is-active stackd; }

hang_daemon() {
  hung_process=$(daemon_process "$1")
  expect "$trial: the daemon runs" test "$hung_process" -gt 1
  expect "$trial: the daemon is suspended" on "$1" sh -c "kill -STOP $hung_process"
  expect "$trial: the watchdog restarts it" eventually has_new_daemon "$1" "$hung_process"
}

# The private network belongs to a unit with the name and the order of WireGuard's. It is in /run, so the next boot does not have it.
start_vpn() {
  printf '%s\n' '[Unit]' 'After=network-online.target' '[Service]' 'Type=oneshot' 'RemainAfterExit=yes' 'ExecStart=/bin/rm -f /var/lib/vpn-closed' \
    "ExecStop=/bin/sh -c 'ip link set eth1 down && touch /var/lib/vpn-closed'" |
    on "$1" install -D -m 644 /dev/stdin /run/systemd/system/wg-quick@.service &&
    on "$1" systemctl daemon-reload && on "$1" systemctl start wg-quick@wg0
}

# The host stays off until the standby has taken over, because a quick return would hide a missing handover.
reboot_behind_vpn() {
  expect "$trial: the VPN starts" start_vpn "$1"
  stay_off "$1"
  check "$trial: the shutdown closed the VPN" on "$1" test -e /var/lib/vpn-closed
}

deploy_stateless() {
  for host in a b c; do on "$host" ufw allow 8081/tcp; done
  stackctl deploy --timeout 2m --resolve-image never -c - stateless <<END
services:
  web:
    image: $busybox_image
    command: [sh, -c, "trap 'sleep 1; exit 0' TERM; httpd -f -h /etc & wait"]
    ports: ["8081:80"]
    deploy: {replicas: 3, placement: {max_replicas_per_node: 1}, update_config: {monitor: 1s}}
END
}

is_selected() { case " ${REBOOTS:-$1} " in *" $1 "*) ;; *) return 1 ;; esac; }

# trial_on HOST DESCRIPTION FUNCTION
trial_on() {
  if [ "$1" = "$(database_host)" ]; then role=' (database)'; else role=; fi
  run_trial "$2 $1$role" under_load "$(hosts_except "$1")" "$3" "$1"
}

reboot_cluster() {
  expect "the engine of c uses scopes" has_engine_setting c CgroupDriver systemd
  set_live_restore b false
  expect "a stateless service deploys" deploy_stateless
  expect "the cluster is settled" eventually is_settled
  # First, because a drain would end the tasks that never restart.
  if is_selected drain; then trial_on "$(database_host)" drain drain_node; fi
  if is_selected stopped; then trial_on "$(database_host)" 'stop the daemon of' stop_daemon; fi
  if is_selected hung; then trial_on "$(database_host)" 'hang the daemon of' hang_daemon; fi
  for host in a b c; do on "$host" rm -rf /var/log/restart-policies; done
  expect "services with each restart policy deploy" policies a deploy "$busybox_image" a b c

  if is_selected each; then
    first=$(database_host)
    for server in "$first" $(hosts_except "$first"); do trial_on "$server" reboot reboot_node; done
  fi
  if is_selected vpn; then trial_on "$(database_host)" 'reboot behind a VPN' reboot_behind_vpn; fi
  if is_selected all; then run_trial 'reboot all' under_load '' reboot_together "$(database_host)"; fi
  if is_selected off; then trial_on "$(database_host)" 'switch off' stay_off; fi
  stackctl status > statuses || true
  check "no stack is crash-looping" awk '/crash-loop/ { print; found = 1 } END { exit found || !NR }' statuses

  # Leaves the cluster as the later phases expect it.
  expect "the services are removed" policies a remove
  expect "the stateless service is removed" stackctl rm stateless
  set_live_restore b true
  [ "$(database_host)" = a ] || expect "the database returns to a" stackctl volume move --replace notes_data a
  expect "both volumes are copied" eventually has_standbys
}

install_single_node() {
  on d dd of=/srv/package.deb < "$PACKAGE" && on d sh -e <<'END' && load_whoami d
apt-get update
apt-get install --yes --no-install-recommends docker.io nftables /srv/package.deb </dev/null
stackctl swarm init --advertise-addr 10.99.0.14
END
}

reboot_single_node() {
  boot d
  expect "a cluster of one node is created" install_single_node
  expect "services with each restart policy deploy" policies d deploy "$busybox_image" d
  for live_restore in true false; do
    set_live_restore d "$live_restore"
    run_trial "single node, live-restore $live_restore" reboot_node d
  done
  power_off d
}

phase_reboot() {
  for part in ${REBOOTS-}; do
    case $part in drain | stopped | hung | each | vpn | all | off | single) ;; *) echo "FAILED: REBOOTS has the unknown part $part" && return 1 ;; esac
  done
  : > figures
  [ "${REBOOTS-}" = single ] || reboot_cluster
  if is_selected single; then reboot_single_node; fi
  cat figures
}
