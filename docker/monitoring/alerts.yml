# Alerts for one cluster. When one fires, `jangada status` says why, and what mends it. Only the leader has the metrics of
# workers: the rules drop its instance, so that an alert stays the same over a failover.
groups:
  - name: jangada
    rules:
      - alert: JangadaNoLeader
        expr: sum(jangada_raft_is_leader) < 1 or absent(jangada_raft_is_leader)
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "No master leads, so no job gets on."}
      - alert: JangadaNoWorkers
        expr: jangada_workers_active == 0 and jangada_raft_is_leader == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No worker takes tasks."}
      - alert: JangadaMasterDown
        expr: up{job="jangada"} == 0
        for: 30s
        labels: {severity: warning}
        annotations: {summary: "Prometheus does not reach master {{ $labels.instance }}."}
      - alert: JangadaMasterBehind
        expr: scalar(max(jangada_raft_commit_index offset 1m)) - jangada_raft_applied_index > 1000
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Master {{ $labels.instance }} does not keep up with the log."}
      - alert: JangadaManyElections
        expr: max(changes(jangada_raft_term[15m])) >= 4
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The leader keeps changing."}
      - alert: JangadaSlowDisk
        expr: jangada_raft_log_sync_p50_seconds > 0.1
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "The disk of master {{ $labels.instance }} is slow."}
      - alert: JangadaMasterDiskFull
        expr: jangada_master_disk_free_bytes < clamp_max(jangada_master_disk_size_bytes / 20, 2 ^ 30)
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The disk of master {{ $labels.instance }} is full."}
      - alert: JangadaWorkerDiskFull
        expr: max by (worker) (jangada_worker_disk_free_bytes < clamp_max(jangada_worker_disk_size_bytes / 20, 2 ^ 30))
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The disk of worker {{ $labels.worker }} is full."}
      - alert: JangadaWorkerLost
        expr: max by (worker) (jangada_worker_lost) == 1
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Worker {{ $labels.worker }} is lost."}
      - alert: JangadaWorkerFlapping
        expr: max by (worker) (jangada_worker_recent_losses) >= 3
        for: 0s
        labels: {severity: warning}
        annotations: {summary: "Worker {{ $labels.worker }} is lost again and again."}
      - alert: JangadaLinkDown
        expr: max(jangada_problems{kind="link_down"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A worker cannot reach another worker or a master."}
      - alert: JangadaWorkerExcluded
        expr: max(jangada_problems{kind="worker_excluded"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Tasks fail on one worker, which may not reach the storage."}
      - alert: JangadaJobStalled
        expr: max(jangada_problems{kind="job_stalled"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A job keeps failing attempts and makes no progress."}
      - alert: JangadaJobWaiting
        expr: max(jangada_problems{kind="job_waiting"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A job gets no slot."}
      - alert: JangadaJobFailed
        expr: max(jangada_problems{kind="job_failed"}) > 0
        for: 0s
        labels: {severity: info}
        annotations: {summary: "A job has failed in the last hour."}
      - alert: JangadaHotKey
        expr: max(jangada_problems{kind="job_skewed"}) > 0
        for: 0s
        labels: {severity: info}
        annotations: {summary: "One key holds a job up."}
      - alert: JangadaCallsRefused
        expr: sum by (reason) (increase(jangada_refused_calls_total[5m])) > 20
        for: 1m
        labels: {severity: info}
        annotations: {summary: "Many calls are refused: {{ $labels.reason }}."}
      - alert: JangadaCertificateEnding
        expr: max(jangada_problems{kind="certificate_ending"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A certificate ends soon, or new files can't be used."}
