apiVersion: 1
providers:
  - name: Readis
    type: file
    options: {path: /etc/grafana/dashboards}
