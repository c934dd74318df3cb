# A cluster of three masters and three replicas. See docs/manual/containers.md.
#
#     docker compose -f packaging/compose.cluster.yaml up --build --wait
#
# Cluster nodes find each other and redirect clients by IP address. They share one network namespace here, so that their
# addresses (127.0.0.1:7101 to 7106) are valid on the host too, and survive a restart.
name: readis-cluster

x-node: &node
  build: ..
  network_mode: service:cluster
  # The heap gets three quarters of this, and data may take two thirds of the heap.
  mem_limit: 1g
  stop_grace_period: 30s

services:
  # Owns the network, and forms the cluster on the first start.
  cluster:
    build: ..
    command: bash /etc/readis/form-cluster
    ports: ["127.0.0.1:7101-7106:7101-7106"]
    volumes: ["./compose/readis:/etc/readis:ro"]
    healthcheck:
      test: [CMD, test, -e, /dev/shm/formed]
      start_period: 180s
  node-1:
    <<: *node
    command: /etc/readis/cluster.conf --port 7101
    volumes: ["node-1:/data", "./compose/readis:/etc/readis:ro"]
  node-2:
    <<: *node
    command: /etc/readis/cluster.conf --port 7102
    volumes: ["node-2:/data", "./compose/readis:/etc/readis:ro"]
  node-3:
    <<: *node
    command: /etc/readis/cluster.conf --port 7103
    volumes: ["node-3:/data", "./compose/readis:/etc/readis:ro"]
  node-4:
    <<: *node
    command: /etc/readis/cluster.conf --port 7104
    volumes: ["node-4:/data", "./compose/readis:/etc/readis:ro"]
  node-5:
    <<: *node
    command: /etc/readis/cluster.conf --port 7105
    volumes: ["node-5:/data", "./compose/readis:/etc/readis:ro"]
  node-6:
    <<: *node
    command: /etc/readis/cluster.conf --port 7106
    volumes: ["node-6:/data", "./compose/readis:/etc/readis:ro"]

volumes:
  node-1:
  node-2:
  node-3:
  node-4:
  node-5:
  node-6:
