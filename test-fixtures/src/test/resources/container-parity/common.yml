version: "3.9"
services:
  app:
    image: test/idle:1
    environment: {GREETING: hello}
    labels: {team: shop}
    working_dir: /tmp
    cap_drop: [NET_RAW]
    sysctls: {net.core.somaxconn: 512}
    ulimits: {nofile: {soft: 1000, hard: 2000}}
    extra_hosts: ["legacy:192.0.2.7"]
    stop_grace_period: 3s
    healthcheck: {test: "true", interval: 1s}
    volumes: ["state:/state"]
    secrets: [token]
    configs: [{source: script, target: /script}]
    deploy:
      resources: {limits: {memory: 64M, cpus: "0.5"}}
      restart_policy: {condition: any, delay: 1s}
volumes: {state: {}}
secrets: {token: {file: token}}
configs: {script: {file: script}}
