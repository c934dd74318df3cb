# Command lines that people give the official Redis image, for scenarios.sh.
services:
  default:
    build: ../..
    mem_limit: 256m
    ports: ["127.0.0.1::6379"]
    volumes: ["default:/data"]
  program:
    build: ../..
    command: redis-server --appendonly yes
  flags:
    build: ../..
    command: --port 9000 --requirepass "two words" --admin-port 8080 --admin-token 0123456789abcdef
  protected:
    build: ../..
    command: sh -c "echo protected-mode yes >/dev/shm/redis.conf && exec redis-server /dev/shm/redis.conf"
    ports: ["127.0.0.1::6379"]

volumes:
  default:
