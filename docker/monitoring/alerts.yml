# Alerts for one cluster. When an alert fires, `jangada status` shows the cause and a fix.
# Only the leader exports worker metrics. The rules drop its instance label so that alerts survive a failover.
groups:
  - name: jangada
    rules:
      - alert: JangadaNoLeader
        expr: sum(jangada_raft_is_leader) < 1 or absent(jangada_raft_is_leader)
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "The cluster has no leader. Jobs cannot make progress."}
      - alert: JangadaNoWorkers
        expr: jangada_workers_active == 0 and jangada_raft_is_leader == 1 and jangada_tasks_runnable > 0
        for: 5m # long enough for a pool to scale up from zero
        labels: {severity: critical}
        annotations: {summary: "Tasks are waiting, and the cluster has no active workers."}
      - alert: JangadaMasterDown
        expr: up{job="jangada"} == 0
        for: 30s
        labels: {severity: warning}
        annotations: {summary: "Prometheus cannot scrape master {{ $labels.instance }}."}
      - alert: JangadaMasterMissing
        # A master without an address, such as a pod that cannot be scheduled, has no target and so no series "up".
        expr: max(jangada_masters_silent and jangada_raft_is_leader == 1) > (count(up{job="jangada"} == 0) or vector(0))
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "The leader does not hear from a master, and Prometheus reports no failed scrape of it."}
      - alert: JangadaMasterBehind
        expr: scalar(max(jangada_raft_commit_index offset 1m)) - jangada_raft_applied_index > 1000
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Master {{ $labels.instance }} is lagging behind the Raft log."}
      - alert: JangadaManyElections
        expr: max(changes(jangada_raft_term[15m])) >= 4
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "At least 4 elections took place in 15 minutes."}
      - alert: JangadaSlowDisk
        expr: jangada_master_disk_wait_seconds > 0.1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Writes wait over 100 ms for the disk of master {{ $labels.instance }}."}
      - alert: JangadaMasterDiskFull
        expr: jangada_master_disk_free_bytes < clamp_max(jangada_master_disk_size_bytes / 20, 2 ^ 30)
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The disk of master {{ $labels.instance }} is almost full."}
      - alert: JangadaWorkerDiskFull
        expr: max by (worker) (jangada_worker_disk_free_bytes < clamp_max(jangada_worker_disk_size_bytes / 20, 2 ^ 30))
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The disk of worker {{ $labels.worker }} is almost full."}
      - alert: JangadaWorkerLost
        expr: max by (worker) (jangada_worker_lost) == 1
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Worker {{ $labels.worker }} is lost."}
      - alert: JangadaMasterMemory
        expr: max(jangada_state_held_bytes / jangada_state_quota_bytes) >= 0.8
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "Jobs use most of the memory that the masters have for them."}
      - alert: JangadaWorkerFlapping
        expr: max by (worker) (jangada_worker_recent_losses) >= 3
        for: 0s
        labels: {severity: warning}
        annotations: {summary: "Worker {{ $labels.worker }} has been lost at least 3 times recently."}
      - alert: JangadaLinkDown
        expr: max(jangada_problems{kind="link_down"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A worker cannot reach another worker, a master or the storage."}
      - alert: JangadaWorkerExcluded
        expr: max(jangada_problems{kind="worker_excluded"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A worker is excluded because its tasks fail. Check its access to storage."}
      - alert: JangadaJobStalled
        expr: max(jangada_problems{kind="job_stalled"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "A job is making no progress because its attempts keep failing."}
      - alert: JangadaJobWaiting
        expr: max(jangada_problems{kind="job_waiting"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A job is waiting for a free slot."}
      - alert: JangadaJobFailed
        expr: max(jangada_problems{kind="job_failed"}) > 0
        for: 0s
        labels: {severity: info}
        annotations: {summary: "A job has failed in the last hour."}
      - alert: JangadaHotKey
        expr: max(jangada_problems{kind="job_skewed"}) > 0
        for: 0s
        labels: {severity: info}
        annotations: {summary: "A job is delayed by a hot key (data skew)."}
      - alert: JangadaCallsRefused
        # A series begins with the first refusal for its reason, and increase() does not count its first value.
        expr: >-
          sum by (reason) (
          ((jangada_refused_calls_total unless jangada_refused_calls_total offset 5m)
          and on (instance) up{job="jangada"} offset 5m == 1)
          or increase(jangada_refused_calls_total[5m])) > 20
        for: 1m
        labels: {severity: info}
        annotations: {summary: "More than 20 calls were refused in 5 minutes: {{ $labels.reason }}."}
      - alert: JangadaClockWrong
        expr: max by (of) (abs(jangada_clock_offset_seconds)) > 5
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The clock of {{ $labels.of }} disagrees with the majority of the nodes."}
      - alert: JangadaCertificateExpiring
        expr: max(jangada_problems{kind="certificate_expiring"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "A certificate expires soon, or its replacement cannot be loaded."}
