# Prometheus and Grafana, monitoring the cluster that they run on.
#
#   On each node, add --metrics-addr 0.0.0.0:9323 to STACKD_OPTIONS in /etc/default/stackd, then run: systemctl restart stackd
#   stackctl deploy -c samples/monitoring/docker-compose.yml monitoring
#
# Prometheus is published on port 9090 and Grafana on port 3000 of every node. Import grafana-dashboard.json into Grafana.

version: "3.8"

services:
  prometheus:
    image: prom/prometheus:v2.53.4
    # The socket used for node discovery is owned by root.
    user: root
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=15d
    configs:
      - source: prometheus
        target: /etc/prometheus/prometheus.yml
      - source: rules
        target: /etc/prometheus/rules.yml
    volumes:
      - /run/stackctl:/run/stackctl:ro
      - data:/prometheus
    ports:
      - "9090:9090"
    deploy:
      placement:
        constraints: [node.role == manager]

  grafana:
    image: grafana/grafana-oss:11.6.1
    volumes:
      - grafana:/var/lib/grafana
    ports:
      - "3000:3000"

configs:
  prometheus:
    file: prometheus.yml
  rules:
    file: rules.yml

volumes:
  data:
  grafana:
