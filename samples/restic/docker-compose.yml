# Nightly backups of a database and of a volume with files. See docs/backups.md for the setup and the restore.
#
#   stackctl deploy -c samples/restic/docker-compose.yml shop

services:
  db:
    image: postgres:17.6
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    volumes: [data:/var/lib/postgresql/data]
    healthcheck:
      test: [CMD, pg_isready, -h, 127.0.0.1]
      interval: 5s
      start_period: 2m

  # Stands for your application, which writes files to a volume.
  web:
    image: nginx:1.27
    volumes: [uploads:/usr/share/nginx/html/uploads]

  # A copy of a running database's files is not consistent, so the backup takes a dump instead.
  dump:
    image: postgres:17.6
    x-schedule: "30 2 * * *"
    deploy:
      mode: replicated-job
      restart_policy: {condition: on-failure, max_attempts: 3, delay: 1m}
    secrets: [db_password]
    volumes: [dumps:/dumps]
    entrypoint: [sh, -ec]
    command:
      - |
        PGPASSWORD=$$(cat /run/secrets/db_password) pg_dump -h db -U postgres -Fc -Z0 -f /dumps/partial postgres
        mv /dumps/partial /dumps/db.dump

  backup:
    image: restic/restic:0.18.0
    x-schedule: "0 3 * * *"
    deploy:
      mode: replicated-job
      restart_policy: {condition: on-failure, max_attempts: 3, delay: 1m}
    hostname: shop
    environment:
      RESTIC_REPOSITORY_FILE: /run/secrets/restic_repository
      RESTIC_PASSWORD_FILE: /run/secrets/restic_password
    secrets: [restic_repository, restic_password]
    volumes: [uploads:/uploads:ro, dumps:/dumps:ro]
    entrypoint: [sh, -ec]
    # Relative paths put the files at the root of each snapshot, where `volume import` expects them.
    command:
      - |
        cd /uploads
        restic backup --tag uploads .
        cd /dumps
        [ -n "$$(find db.dump -mmin -720)" ] || { echo "there is no recent database dump" >&2; exit 1; }
        restic backup --tag db db.dump
        restic forget --keep-daily 7 --keep-weekly 5 --keep-monthly 12 --prune

volumes:
  data:
  uploads:
  dumps:

secrets:
  db_password: {external: true}
  restic_repository: {external: true}
  restic_password: {external: true}
