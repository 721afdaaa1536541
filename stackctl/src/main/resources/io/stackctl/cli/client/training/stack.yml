# The features that most stacks use. Java searches one jar after another for a class that the AOT cache lacks.
version: "3.8"
services:
  web:
    image: image:1
    # As people write lists, too.
    command:
      - serve
      - --all
    environment: [MODE=production, "LEVEL=${LEVEL:-info}"]
    ports: ["80", {target: 443, published: 23443, protocol: tcp, mode: host}]
    networks: {front: {aliases: [www]}, default: {}}
    volumes: ["data:/data", "/tmp:/host:ro", {type: tmpfs, target: /run}]
    configs: [settings]
    healthcheck: {test: ["CMD", "check"], interval: 5s, timeout: 3s, retries: 3, start_period: 10s}
    logging: {driver: json-file, options: {max-size: 10m}}
    depends_on: [store]
    labels: {kind: container}
    deploy:
      replicas: 2
      labels: {kind: service}
      resources: {limits: {cpus: "0.5", memory: 64M}, reservations: {memory: 32M}}
      placement: {constraints: ["node.platform.os == linux"], preferences: [{spread: node.labels.rack}]}
      update_config: {parallelism: 1, delay: 1s, order: start-first, failure_action: rollback}
      rollback_config: {parallelism: 1}
      restart_policy: {condition: on-failure, delay: 5s, max_attempts: 3}
  store: {image: "image:2", stop_grace_period: 30s, deploy: {mode: global}}
networks: {front: {}}
volumes: {data: {}}
configs: {settings: {file: ./stack.yml}}
