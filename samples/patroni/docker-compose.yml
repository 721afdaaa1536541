# PostgreSQL on three nodes. A commit returns once two nodes have it, and Patroni replaces a lost primary.
# docs/guides/availability.md explains when to use it.
#
#   docker build -t patroni:15 samples/patroni
#   stackctl image push patroni:15
#   stackctl network create --driver overlay database
#   stackctl secret create postgres_password password.txt
#   stackctl secret create patroni_password another-password.txt
#   stackctl deploy -c samples/patroni/docker-compose.yml pg
#
# Services on the network `database` connect to pg_primary:5432, as `postgres` with postgres_password.

version: "3.8"

services:
  etcd:
    image: patroni:15
    user: postgres
    hostname: "etcd{{.Task.Slot}}"
    command: [etcd]
    environment:
      ETCD_NAME: "etcd{{.Task.Slot}}"
      ETCD_DATA_DIR: /data/etcd
      ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
      ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
      ETCD_ADVERTISE_CLIENT_URLS: "http://etcd{{.Task.Slot}}:2379"
      ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://etcd{{.Task.Slot}}:2380"
      ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
      ETCD_ENABLE_V2: "true"    # see patroni.yml
      ETCD_PRE_VOTE: "true"     # a member that returns does not force an election
    volumes: [etcd:/data]
    deploy:
      replicas: 3
      placement: {max_replicas_per_node: 1}
      update_config: {delay: 15s}

  postgres:
    image: patroni:15
    user: postgres
    hostname: "postgres{{.Task.Slot}}"
    init: true
    command:
      - sh
      - -eac
      - |
        PATRONI_SUPERUSER_PASSWORD=$$(cat /run/secrets/postgres_password)
        PATRONI_REPLICATION_PASSWORD=$$(cat /run/secrets/patroni_password)
        PATRONI_RESTAPI_PASSWORD=$$PATRONI_REPLICATION_PASSWORD
        exec patroni /patroni.yml
    environment:
      PATRONI_NAME: "postgres{{.Task.Slot}}"
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: "postgres{{.Task.Slot}}:5432"
      PATRONI_RESTAPI_CONNECT_ADDRESS: "postgres{{.Task.Slot}}:8008"
      PATRONI_RESTAPI_USERNAME: patroni
    configs: [patroni.yml]
    secrets: [postgres_password, patroni_password]
    volumes: [postgres:/data]
    # Makes an update wait for each server. The limits are long because Patroni restarts PostgreSQL itself,
    # and a new replica first copies the whole database.
    healthcheck:
      test: [CMD, /opt/postgresql/bin/pg_isready]
      interval: 5s
      retries: 720
    x-progress-deadline: 1h
    stop_grace_period: 1m
    deploy:
      replicas: 3
      placement: {max_replicas_per_node: 1}
      update_config: {delay: 15s}

  # Forwards connections to the server that Patroni reports as the primary.
  primary:
    image: patroni:15
    user: postgres
    command: [haproxy, -W, -f, /haproxy.cfg]
    configs: [haproxy.cfg]
    networks: [default, database]
    deploy:
      mode: global

configs:
  patroni.yml: {file: ./patroni.yml}
  haproxy.cfg: {file: ./haproxy.cfg}

secrets:
  postgres_password: {external: true}
  patroni_password: {external: true}

# Each replica has its own copy, on its node.
volumes:
  etcd:
  postgres:

networks:
  # etcd has no authentication, so attach nothing else to this network.
  default:
  database:
    external: true
