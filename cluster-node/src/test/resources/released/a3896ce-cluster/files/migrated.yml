services:
  migrate:
    image: test/idle:1
    command: [sh, -c, 'test ! -e /schema/2 && touch /schema/${SCHEMA:-1}']
    volumes: [schema:/schema]
    deploy: {mode: replicated-job}
  app:
    image: test/idle:1
    environment: {SCHEMA: "${SCHEMA:-1}"}
    depends_on: {migrate: {condition: service_completed_successfully}}
    deploy: {update_config: {monitor: 1s}, rollback_config: {monitor: 1s}}
volumes: {schema: {}}
