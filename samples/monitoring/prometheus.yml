global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - rules.yml

scrape_configs:
  # Discovers the nodes and scrapes the daemon on each.
  - job_name: stackctl
    dockerswarm_sd_configs:
      - host: unix:///run/stackctl/docker.sock
        role: nodes
        refresh_interval: 30s
    relabel_configs:
      - source_labels: [__meta_dockerswarm_node_address]
        target_label: __address__
        replacement: $1:9323
      - source_labels: [__meta_dockerswarm_node_hostname]
        target_label: instance
