version: "3.8"

services:
  web:
    image: demo/web:1
    environment:
      REDIS_HOST: redis
    secrets:
      - db_password
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8000/health"]
      interval: 3s
      timeout: 3s
      retries: 3
      start_period: 15s
    deploy:
      replicas: 2
      update_config:
        parallelism: 1
        order: start-first
      restart_policy:
        condition: any
        delay: 2s

  nginx:
    image: demo/nginx:1
    # nginx finishes its requests on SIGQUIT; SIGTERM would cut them.
    stop_signal: SIGQUIT
    ports:
      - "8000:80"
    configs:
      - source: nginx_conf
        target: /etc/nginx/nginx.conf
    deploy:
      mode: global

  redis:
    image: demo/redis:1
    healthcheck:
      test: ["CMD", "redis-cli", "ping"]
      interval: 3s
      timeout: 3s
      retries: 3
    deploy:
      replicas: 1

configs:
  nginx_conf:
    file: ./nginx/nginx.conf

secrets:
  db_password:
    external: true
