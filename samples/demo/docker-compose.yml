# Two web servers behind nginx, a counter in redis, and an external secret.
# These commands build the three images, which are in no registry, create the secret, and deploy the stack:
#   samples/demo/images
#   echo supersecretpassword | stackctl secret create db_password -
#   stackctl deploy --resolve-image never -c samples/demo/docker-compose.yml demo
#   curl http://127.0.0.1:8000/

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
    # nginx shuts down gracefully on SIGQUIT; SIGTERM would abort open requests.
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
