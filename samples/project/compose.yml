# An ordinary Compose project. Both commands serve it on port 8080:
#
#   docker compose up
#   stackctl deploy --project notes
services:
  proxy:
    image: nginx:1.27-alpine
    ports:
      - "8080:80"
    volumes:
      - ./nginx.conf:/etc/nginx/nginx.conf:ro
    depends_on:
      - app
    restart: unless-stopped

  app:
    build: ./app
    environment: &database
      PGHOST: db
      PGUSER: postgres
      PGPASSWORD: ${DB_PASSWORD:-example}
    depends_on:
      migrate:
        condition: service_completed_successfully
    restart: unless-stopped

  migrate:
    image: postgres:17-alpine
    command: psql --set ON_ERROR_STOP=1 --file /migrations/001-add-created.sql
    environment: *database
    volumes:
      - ./migrations:/migrations:ro
    depends_on:
      db:
        condition: service_healthy

  db:
    image: postgres:17-alpine
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD:-example}
    volumes:
      - ./db/init.sql:/docker-entrypoint-initdb.d/init.sql:ro
      - ./data:/var/lib/postgresql/data
    healthcheck:
      # During initialization, the server listens only on its Unix socket.
      test: pg_isready --host 127.0.0.1 --username postgres
      interval: 2s
      retries: 60
    restart: unless-stopped
