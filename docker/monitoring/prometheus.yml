# Scrapes the cluster of compose.yaml. Only masters are scraped, because the leader exports worker and executor metrics.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: jangada
    scheme: https
    tls_config: # mount the volume prometheus-keys here, and run as user 7100
      ca_file: /etc/jangada/ca.crt
      cert_file: /etc/jangada/tls.crt
      key_file: /etc/jangada/tls.key
    static_configs:
      - targets: ["m1:7103", "m2:7103", "m3:7103"]
