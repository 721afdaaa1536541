services:
  db:
    image: test/idle:1
    volumes: [data:/data]
    networks: [back]
    deploy: {update_config: {monitor: 1s}}
  web:
    image: test/echo:1
    ports: ["18090:80"]
    networks: [front, back]
    depends_on: [db]
    tmpfs: ["/cache:size=1m,mode=1770,uid=33,gid=33,exec", /scratch]
    secrets: [password]
    configs: [settings]
    healthcheck: {test: [CMD, wget, -qO-, "http://127.0.0.1/"], interval: 2s}
    deploy: {replicas: 2, update_config: {order: start-first, monitor: 1s}}
  exporter:
    image: test/idle:1
    networks: [back]
    deploy: {mode: global, update_config: {monitor: 1s}}
  archive:
    image: test/idle:1
    volumes: [archive:/archive]
    networks: [back]
    deploy: {update_config: {monitor: 1s}}
networks: {front: {}, back: {}}
volumes:
  data: {x-standby: {interval: 5s}}
  archive: {name: company-archive}
secrets: {password: {file: ./password}}
configs: {settings: {content: "color=blue"}}
