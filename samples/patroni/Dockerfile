# One image for the three services of docker-compose.yml.
FROM debian:12-slim
RUN apt-get update && \
    apt-get install -y --no-install-recommends postgresql-15 patroni python3-etcd etcd-server haproxy && \
    rm -rf /var/lib/apt/lists/* && \
    ln -s /usr/lib/postgresql/15 /opt/postgresql && \
    install -d -o postgres -g postgres -m 700 /data
