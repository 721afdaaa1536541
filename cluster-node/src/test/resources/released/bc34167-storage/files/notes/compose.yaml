x-service: &service
  image: test/idle:1
  environment: {RELEASE: "${RELEASE}"}
  x-drain: 0s
  deploy:
    update_config: {monitor: 100ms}

x-owned: &owned
  <<: *service
  volumes: ["./owned-written.txt:/files/written", "./owned-unwritten.txt:/files/unwritten"]

services:
  state:
    <<: *service
    volumes: ["./written/acme.json:/files/written", "./unwritten/acme.json:/files/unwritten"]
  copies:
    <<: *service
    volumes: ["./copies-written.txt:/files/written", "./copies-unwritten.txt:/files/unwritten"]
    deploy:
      replicas: 2
      update_config: {monitor: 100ms}
  sync:
    <<: *service
    volumes:
      - {type: bind, source: ./sync-written.txt, target: /files/written, x-bind: sync}
      - {type: bind, source: ./sync-unwritten.txt, target: /files/unwritten, x-bind: sync}
  owner:
    <<: *owned
    user: "1000"
  other-owner:
    <<: *owned
    user: "1001"
