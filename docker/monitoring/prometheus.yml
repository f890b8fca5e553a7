# For the cluster of compose.yaml. Only masters are scraped: the leader has the metrics of all workers and executors.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: jangada
    static_configs:
      - targets: ["m1:7103", "m2:7103", "m3:7103"]
