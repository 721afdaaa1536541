services:
  client:
    image: test/idle:1
    deploy: {update_config: {monitor: 1s}}
  new:
    image: test/idle:1
    deploy: {update_config: {monitor: 1s}}
