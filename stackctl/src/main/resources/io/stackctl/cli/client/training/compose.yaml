# The features that most Compose projects use.
name: train
x-app: &app {image: "image:1", init: true, restart: unless-stopped}
services:
  web:
    <<: *app
    ports: ["23080:80"]
    env_file: [{path: .env, required: false}]
    environment: {LEVEL: "${LEVEL:-info}"}
    healthcheck: {test: check, interval: 5s}
    depends_on: {store: {condition: service_started}}
  store: {<<: *app, command: serve --all, volumes: ["data:/data"]}
volumes: {data: {}}
