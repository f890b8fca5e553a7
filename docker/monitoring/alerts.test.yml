# Run with: promtool test rules alerts.test.yml
# Each test has ten healthy minutes, in which the rule must be silent, followed by ten minutes in which it must fire.
rule_files: [alerts.yml]
tests:
  - name: JangadaNoLeader
    interval: 1m
    input_series:
      - {series: 'jangada_raft_is_leader{job="jangada",instance="m1"}', values: 1+0x10 0+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &NoLeader 'count(ALERTS{alertname="JangadaNoLeader",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *NoLeader, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaNoWorkers
    interval: 1m
    input_series:
      - {series: 'jangada_workers_active{job="jangada",instance="m1"}', values: 0+0x21}
      - {series: 'jangada_tasks_runnable{job="jangada",instance="m1"}', values: 0+0x10 4+0x10}
      - {series: 'jangada_raft_is_leader{job="jangada",instance="m1"}', values: 1+0x10 1+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &NoWorkers 'count(ALERTS{alertname="JangadaNoWorkers",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *NoWorkers, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaMasterDown
    interval: 1m
    input_series:
      - {series: 'up{job="jangada",instance="m1"}', values: 1+0x10 0+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &MasterDown 'count(ALERTS{alertname="JangadaMasterDown",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *MasterDown, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaMasterMissing # m3 has no target. A follower hears only from the leader.
    interval: 1m
    input_series:
      - {series: 'up{job="jangada",instance="m1"}', values: 1+0x21}
      - {series: 'up{job="jangada",instance="m2"}', values: 1+0x21}
      - {series: 'up{job="jangada",instance="m3"}', values: 1+0x10 stale}
      - {series: 'jangada_raft_is_leader{job="jangada",instance="m1"}', values: 1+0x21}
      - {series: 'jangada_raft_is_leader{job="jangada",instance="m2"}', values: 0+0x21}
      - {series: 'jangada_masters_silent{job="jangada",instance="m1"}', values: 0+0x10 1+0x10}
      - {series: 'jangada_masters_silent{job="jangada",instance="m2"}', values: 1+0x21}
    promql_expr_test:
      - {eval_time: 10m, expr: &MasterMissing 'count(ALERTS{alertname="JangadaMasterMissing",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *MasterMissing, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaMasterMissing leaves a master with a target to JangadaMasterDown
    interval: 1m
    input_series:
      - {series: 'up{job="jangada",instance="m3"}', values: 0+0x10 stale}
      - {series: 'jangada_raft_is_leader{job="jangada",instance="m1"}', values: 1+0x21}
      - {series: 'jangada_masters_silent{job="jangada",instance="m1"}', values: 1+0x21}
    promql_expr_test:
      - {eval_time: 10m, expr: *MasterMissing, exp_samples: []}
      - {eval_time: 20m, expr: *MasterMissing, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaMasterBehind
    interval: 1m
    input_series:
      - {series: 'jangada_raft_commit_index{instance="m2"}', values: 10+0x10 5000+0x10}
      - {series: 'jangada_raft_applied_index{job="jangada",instance="m1"}', values: 10+0x10 10+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &MasterBehind 'count(ALERTS{alertname="JangadaMasterBehind",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *MasterBehind, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaManyElections
    interval: 1m
    input_series:
      - {series: 'jangada_raft_term{job="jangada",instance="m1"}', values: 1+0x10 2+1x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &ManyElections 'count(ALERTS{alertname="JangadaManyElections",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *ManyElections, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaSlowDisk
    interval: 1m
    input_series:
      - {series: 'jangada_master_disk_wait_seconds{job="jangada",instance="m1"}', values: 0.002+0x10 0.3+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &SlowDisk 'count(ALERTS{alertname="JangadaSlowDisk",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *SlowDisk, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaMasterDiskFull
    interval: 1m
    input_series:
      - {series: 'jangada_master_disk_free_bytes{job="jangada",instance="m1"}', values: 500+0x10 4+0x10}
      - {series: 'jangada_master_disk_size_bytes{job="jangada",instance="m1"}', values: 1000+0x10 1000+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &MasterDiskFull 'count(ALERTS{alertname="JangadaMasterDiskFull",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *MasterDiskFull, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaWorkerDiskFull
    interval: 1m
    input_series:
      - {series: 'jangada_worker_disk_free_bytes{job="jangada",instance="m1",worker="w1"}', values: 500+0x10 4+0x10}
      - {series: 'jangada_worker_disk_size_bytes{job="jangada",instance="m1",worker="w1"}', values: 1000+0x10 1000+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &WorkerDiskFull 'count(ALERTS{alertname="JangadaWorkerDiskFull",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *WorkerDiskFull, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaWorkerLost
    interval: 1m
    input_series:
      - {series: 'jangada_worker_lost{job="jangada",instance="m1",worker="w1"}', values: 0+0x10 1+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &WorkerLost 'count(ALERTS{alertname="JangadaWorkerLost",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *WorkerLost, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaMasterMemory
    interval: 1m
    input_series:
      - {series: 'jangada_state_held_bytes{job="jangada",instance="m1"}', values: 79+0x10 80+0x10}
      - {series: 'jangada_state_quota_bytes{job="jangada",instance="m1"}', values: 100+0x21}
    promql_expr_test:
      - {eval_time: 10m, expr: &MasterMemory 'count(ALERTS{alertname="JangadaMasterMemory",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *MasterMemory, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaWorkerFlapping
    interval: 1m
    input_series:
      - {series: 'jangada_worker_recent_losses{job="jangada",instance="m1",worker="w1"}', values: 2+0x10 3+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &WorkerFlapping 'count(ALERTS{alertname="JangadaWorkerFlapping",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *WorkerFlapping, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaLinkDown
    interval: 1m
    input_series:
      - {series: 'jangada_problems{job="jangada",instance="m1",kind="link_down"}', values: 0+0x10 1+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &LinkDown 'count(ALERTS{alertname="JangadaLinkDown",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *LinkDown, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaWorkerExcluded
    interval: 1m
    input_series:
      - {series: 'jangada_problems{job="jangada",instance="m1",kind="worker_excluded"}', values: 0+0x10 1+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &WorkerExcluded 'count(ALERTS{alertname="JangadaWorkerExcluded",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *WorkerExcluded, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaJobStalled
    interval: 1m
    input_series:
      - {series: 'jangada_problems{job="jangada",instance="m1",kind="job_stalled"}', values: 0+0x10 1+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &JobStalled 'count(ALERTS{alertname="JangadaJobStalled",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *JobStalled, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaJobWaiting
    interval: 1m
    input_series:
      - {series: 'jangada_problems{job="jangada",instance="m1",kind="job_waiting"}', values: 0+0x10 1+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &JobWaiting 'count(ALERTS{alertname="JangadaJobWaiting",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *JobWaiting, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaJobFailed
    interval: 1m
    input_series:
      - {series: 'jangada_problems{job="jangada",instance="m1",kind="job_failed"}', values: 0+0x10 1+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &JobFailed 'count(ALERTS{alertname="JangadaJobFailed",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *JobFailed, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaHotKey
    interval: 1m
    input_series:
      - {series: 'jangada_problems{job="jangada",instance="m1",kind="job_skewed"}', values: 0+0x10 1+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &HotKey 'count(ALERTS{alertname="JangadaHotKey",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *HotKey, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaCallsRefused
    interval: 1m
    input_series:
      - {series: 'jangada_refused_calls_total{job="jangada",instance="m1",reason="limit"}', values: 1+0x10 1+30x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &CallsRefused 'count(ALERTS{alertname="JangadaCallsRefused",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *CallsRefused, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaCallsRefused for a series that begins with the burst # The first scrape of a master is no burst.
    interval: 1m
    input_series:
      - {series: 'up{job="jangada",instance="m1"}', values: _x7 1+0x14}
      - {series: 'jangada_refused_calls_total{job="jangada",instance="m1",reason="old"}', values: _x7 500+0x14}
      - {series: 'jangada_refused_calls_total{job="jangada",instance="m1",reason="limit"}', values: _x17 50+0x4}
    promql_expr_test:
      - {eval_time: 10m, expr: *CallsRefused, exp_samples: []}
      - {eval_time: 20m, expr: *CallsRefused, exp_samples: [{labels: '{}', value: 1}]}
  - name: JangadaClockWrong
    interval: 1m
    input_series:
      - {series: 'jangada_clock_offset_seconds{job="jangada",instance="m1",of="master/m1"}', values: 1+0x21}
      - {series: 'jangada_clock_offset_seconds{job="jangada",instance="m1",of="master/m2"}', values: 0+0x10 172800+0x10}
      - {series: 'jangada_clock_offset_seconds{job="jangada",instance="m1",of="worker/w1"}', values: 0+0x10 -60+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &ClockWrong 'count by (of) (ALERTS{alertname="JangadaClockWrong",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *ClockWrong, exp_samples: [{labels: '{of="master/m2"}', value: 1}, {labels: '{of="worker/w1"}', value: 1}]}
  - name: JangadaCertificateExpiring
    interval: 1m
    input_series:
      - {series: 'jangada_problems{job="jangada",instance="m1",kind="certificate_expiring"}', values: 0+0x10 1+0x10}
    promql_expr_test:
      - {eval_time: 10m, expr: &CertificateExpiring 'count(ALERTS{alertname="JangadaCertificateExpiring",alertstate="firing"})', exp_samples: []}
      - {eval_time: 20m, expr: *CertificateExpiring, exp_samples: [{labels: '{}', value: 1}]}
