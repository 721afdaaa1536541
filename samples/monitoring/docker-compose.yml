# Prometheus and Grafana, monitoring the cluster that they run on.
#
#   On each node, add --metrics-addr 0.0.0.0:9323 to STACKD_OPTIONS in /etc/default/stackd, then run: systemctl restart stackd
#   stackctl deploy -c samples/monitoring/docker-compose.yml monitoring
#
# No port is published, because Prometheus has no login and Grafana starts with a default password. Reach them from your own machine:
#
#   stackctl port-forward monitoring_prometheus 9090
#   stackctl port-forward monitoring_grafana 3000
#
# Import grafana-dashboard.json into Grafana.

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
    deploy:
      placement:
        constraints: [node.role == manager]

  grafana:
    image: grafana/grafana-oss:11.6.1
    volumes:
      - grafana:/var/lib/grafana

configs:
  prometheus:
    file: prometheus.yml
  rules:
    file: rules.yml

volumes:
  data:
  grafana:
