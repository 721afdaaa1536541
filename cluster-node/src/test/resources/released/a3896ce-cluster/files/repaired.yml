services:
  db:
    image: test/idle:2
    deploy: {update_config: {monitor: 1s}}
  web:
    image: test/idle:2
    depends_on: [db]
    x-pre-deploy: idle
    deploy: {update_config: {monitor: 1s}}
