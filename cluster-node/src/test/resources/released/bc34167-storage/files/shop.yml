x-service: &service
  image: test/idle:1
  environment: {RELEASE: "${RELEASE}"}
  x-drain: 0s
  deploy:
    update_config: {monitor: 100ms, order: stop-first}

x-start-first: &start-first
  update_config: {monitor: 100ms, order: start-first}

services:
  db:
    <<: *service
    volumes: ["data:/data"]
  kept:
    <<: *service
    volumes: [/store, /unwritten]
  renewed:
    <<: *service
    image: test/modules:1
    volumes: [/modules]
  # The first release writes as it stops, after the second has written.
  displaced:
    <<: *service
    command:
      - sh
      - -c
      - |
        case $$RELEASE in
          1) trap 'echo displaced >/store/old; exit' TERM ;;
          *) trap exit TERM; touch /store/started ;;
        esac
        sleep 1000000 & wait
    volumes: [/store]
    deploy: *start-first
  overlap:
    <<: *service
    volumes: [/store]
    deploy: *start-first
  host:
    <<: *service
    volumes: ["${HOST_DIRECTORY}:/host"]

volumes:
  data: {}
