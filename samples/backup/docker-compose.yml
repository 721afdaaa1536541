# Hourly backups of a database and of uploaded files, and a nightly dump. See docs/reference/backups.md.
#
#   stackctl secret create db_password db-password.txt
#   stackctl deploy -c samples/backup/docker-compose.yml shop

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
    # Unlike the files, a dump can be loaded into another major version. -Z0 lets restic deduplicate it.
    x-backup: {schedule: "30 2 * * *", keep: {daily: 7, monthly: 12}, command: pg_dump -Fc -Z0 -U postgres postgres}

  # Stands for your application, which writes files to a volume.
  web:
    image: nginx:1.27
    volumes: [uploads:/usr/share/nginx/html/uploads]

volumes:
  data:
    x-backup: {schedule: "@hourly", keep: {hourly: 24, daily: 14}}
  uploads:
    x-backup: {schedule: "@hourly"}

secrets:
  db_password: {external: true}
