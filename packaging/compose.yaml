# A master, two replicas, three sentinels, Prometheus and Grafana. See docs/manual/containers.md.
#
#     docker compose -f packaging/compose.yaml up --build --wait
name: readis

x-node: &node
  build: ..
  entrypoint: [sh, /etc/readis/start-node]
  # The heap gets three quarters of this, and data may take two thirds of the heap.
  mem_limit: 1g
  # A master waits up to ten seconds for its replicas before it saves and exits.
  stop_grace_period: 30s
  # Docker would pass the name of a stopped service on to the host's DNS server. A lookup blocks the event loop, so a slow
  # answer puts the sentinels into TILT mode and prevents the failover. With these two, the lookup fails at once.
  dns_search: .
  dns_opt: ["ndots:1"]

x-sentinel: &sentinel
  <<: *node
  depends_on:
    master: {condition: service_healthy}
    replica-1: {condition: service_healthy}
    replica-2: {condition: service_healthy}

# The names describe the first start. After a failover, "master" is a replica.
services:
  master:
    <<: *node
    command: master.conf --include /etc/readis/server.conf --replica-announce-ip master
    ports: ["127.0.0.1:${READIS_PORT:-7000}:6379"]
    volumes: ["master:/data", "./compose/readis:/etc/readis:ro"]
  replica-1:
    <<: *node
    command: replica.conf --include /etc/readis/server.conf --replica-announce-ip replica-1
    ports: ["127.0.0.1:7001:6379"]
    volumes: ["replica-1:/data", "./compose/readis:/etc/readis:ro"]
  replica-2:
    <<: *node
    command: replica.conf --include /etc/readis/server.conf --replica-announce-ip replica-2
    ports: ["127.0.0.1:7002:6379"]
    volumes: ["replica-2:/data", "./compose/readis:/etc/readis:ro"]

  sentinel-1:
    <<: *sentinel
    command: sentinel.conf --sentinel announce-ip sentinel-1
    ports: ["127.0.0.1:26379:26379"]
    volumes: ["sentinel-1:/data", "./compose/readis:/etc/readis:ro"]
  sentinel-2:
    <<: *sentinel
    command: sentinel.conf --sentinel announce-ip sentinel-2
    ports: ["127.0.0.1:26380:26379"]
    volumes: ["sentinel-2:/data", "./compose/readis:/etc/readis:ro"]
  sentinel-3:
    <<: *sentinel
    command: sentinel.conf --sentinel announce-ip sentinel-3
    ports: ["127.0.0.1:26381:26379"]
    volumes: ["sentinel-3:/data", "./compose/readis:/etc/readis:ro"]

  prometheus:
    image: prom/prometheus:v3.5.0
    command: --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus
    ports: ["127.0.0.1:9090:9090"]
    volumes: ["prometheus:/prometheus", "./compose/prometheus:/etc/prometheus:ro"]
  grafana:
    image: grafana/grafana:12.1.0
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/readis.json
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./compose/grafana/datasource.yaml:/etc/grafana/provisioning/datasources/readis.yaml:ro
      - ./compose/grafana/dashboards.yaml:/etc/grafana/provisioning/dashboards/readis.yaml:ro
      - ../docs/grafana-dashboard.json:/etc/grafana/dashboards/readis.json:ro

volumes:
  master:
  replica-1:
  replica-2:
  sentinel-1:
  sentinel-2:
  sentinel-3:
  prometheus:
