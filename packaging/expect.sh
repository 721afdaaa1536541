# What the trials of packages share. Sourced in the clone's root, with PATH as users have it.

expect() {
  what=$1
  shift
  expect_log=$(mktemp)
  if "$@" >"$expect_log" 2>&1; then echo "ok: $what"; else cat "$expect_log"; echo "FAILED: $what"; exit 1; fi
  rm -f "$expect_log"
}

# retried COMMAND...: for a minute.
retried() {
  attempts=300
  until "$@"; do
    attempts=$((attempts - 1))
    [ "$attempts" -gt 0 ] || return 1
    sleep 0.2
  done
}

# online COMMAND...: a trial in a network of its own downloads in the one it came from, which TRIAL_DOWNLOADS names.
online() {
  if [ -n "${TRIAL_DOWNLOADS-}" ]; then nsenter "--net=$TRIAL_DOWNLOADS" "$@"; else "$@"; fi
}

# The scripts of packages run in the trial's network.
apt_install() {
  online apt-get install -y -q --download-only "$@" && DEBIAN_FRONTEND=noninteractive RUNLEVEL=1 apt-get install -y -q "$@"
}

answers() { curl -fsS http://127.0.0.1:8000/ | grep -q 'counted by redis'; }
serves() { retried answers; }

containers() { docker ps -q --no-trunc --filter label=io.stackctl.cluster | sort; }

start_engine() {
  { command -v dockerd && command -v curl; } >/dev/null || expect "Docker Engine installs" apt_install docker.io curl
  setsid dockerd >/var/log/dockerd.log 2>&1 </dev/null &
  expect "the engine starts" retried docker version
  expect "the sample images build" online samples/demo/images
}

# For the next trial, once no daemon runs.
clear_engine() { containers | xargs -r docker rm -f && docker network prune -f; }

# deploy_sample TOOL...: what runs the tool.
deploy_sample() {
  expect "a cluster is created" "$@" swarm init --listen-addr 127.0.0.1:2377
  printf supersecretpassword | expect "a secret is created" "$@" secret create db_password -
  expect "the sample deploys" "$@" deploy --resolve-image never -c samples/demo/docker-compose.yml demo
  expect "the sample responds" serves
}
