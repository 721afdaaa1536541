# The names, addresses and passwords are in docker-compose.yml.
scope: pg

# Do not use `etcd3` with Patroni 3.0.2. That client renews the leader key without checking its owner, so a former primary
# that returns from a partition can take over again, which loses commits. This one uses compare-and-swap.
etcd:
  hosts: [etcd1:2379, etcd2:2379, etcd3:2379]

restapi:
  listen: 0.0.0.0:8008

# Read only when the database is created. Change `dcs` later with `patronictl edit-config`.
bootstrap:
  initdb: [data-checksums, encoding: UTF8, locale: C.UTF-8]
  dcs:
    ttl: 20                          # seconds until a lost primary is replaced
    loop_wait: 2
    retry_timeout: 9
    synchronous_mode: true           # only a replica that has every commit is promoted
    synchronous_mode_strict: true    # without a replica, commits wait
    postgresql:
      use_pg_rewind: true
      parameters:
        wal_keep_size: 1GB           # a replica that falls further behind may need `patronictl reinit`
        wal_sender_timeout: 10s
        wal_receiver_timeout: 10s

postgresql:
  listen: 0.0.0.0:5432
  bin_dir: /opt/postgresql/bin
  data_dir: /data/postgres
  pgpass: /dev/shm/pgpass            # in memory
  authentication:
    superuser: {username: postgres}
    replication: {username: replicator}
  basebackup: {checkpoint: fast}
  pg_hba:
    - local all all peer
    - host all all all scram-sha-256
    - host replication replicator all scram-sha-256
