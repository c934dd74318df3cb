global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: readis
    authorization: {credentials: readis-compose-example}
    static_configs:
      - targets: ["master:8080", "replica-1:8080", "replica-2:8080"]
