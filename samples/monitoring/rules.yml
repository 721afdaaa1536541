groups:
  - name: stackctl
    rules:
      - alert: ServiceShortOfTasks
        expr: stackctl_service_tasks_serving < stackctl_service_tasks_wanted
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} has fewer serving tasks than desired"
          description: "Run `stackctl service ps {{ $labels.service }}` to see the cause."

      - alert: ServiceDown
        expr: stackctl_service_tasks_serving == 0 and stackctl_service_tasks_wanted > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} has no serving tasks"
          description: "Run `stackctl service ps {{ $labels.service }}` to see the cause."

      - alert: RolloutFailed
        expr: stackctl_service_rollout{state=~"paused|rolled_back"} == 1
        labels: {severity: warning}
        annotations:
          summary: "The last update of {{ $labels.service }} failed"
          description: "Run `stackctl service inspect --pretty {{ $labels.service }}` to see the cause."

      - alert: NodeDown
        expr: sum(stackctl_nodes{state="down"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} nodes are down"
          description: "Run `stackctl node ls` to list them."

      - alert: NoLeader
        expr: (sum(stackctl_manager_leading) or vector(0)) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The cluster has no leader"
          description: "Tasks keep running, but no changes are possible until a quorum of managers is available."

      - alert: EngineDown
        expr: stackctl_engine_up == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The Docker Engine on {{ $labels.instance }} is not responding"

      - alert: LogSlow
        expr: histogram_quantile(0.99, rate(stackctl_log_write_seconds_bucket[5m])) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Changes take {{ $value | humanizeDuration }} to reach a quorum of managers"
          description: "The managers' disks or the network between them are slow."

      - alert: Quarantined
        expr: max(stackctl_quarantines) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} stacks or services are quarantined after an internal error"
          description: "Their containers keep running, but failed tasks are not replaced. Run stackctl doctor."

      - alert: BackupFailing
        expr: max(stackctl_backup_problems) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} backups have failed or are overdue"
          description: "Run stackctl backup status."

      - alert: StandbyNotReady
        expr: max(stackctl_volume_standbys_not_ready) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} volumes have no standby that could take over"
          description: "Run stackctl volume ls."
