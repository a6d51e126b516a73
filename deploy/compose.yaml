# Three nodes and a Postgres on one machine, to try a cluster in containers:
#
#   deploy/release.sh v0.9.0 packages
#   export PENSTOCK_DB_PASSWORD=$(openssl rand -hex 16) POSTGRES_PASSWORD=$(openssl rand -hex 16)
#   docker compose -f deploy/compose.yaml up --build --detach
#   docker compose -f deploy/compose.yaml exec n1 sh -c 'set -a; . /etc/penstock/client.env; penstock status'
#
# For production give each node a machine of its own: docs/production/install.md
name: penstock

x-node: &node
  image: penstock:0.9.0
  # The service init builds it.
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 30s
  depends_on:
    init:
      condition: service_completed_successfully
    postgres:
      condition: service_healthy
  environment:
    PENSTOCK_DB_PASSWORD: ${PENSTOCK_DB_PASSWORD:?set it to the password for the role penstock}
  ulimits:
    nofile: 65536
    # A core dump would hold the keys.
    core: 0
  mem_limit: 1536m
  security_opt:
    - no-new-privileges:true
  cap_drop:
    - ALL

services:
  postgres:
    image: postgres:18
    restart: unless-stopped
    command:
      - postgres
      - -c
      - wal_level=logical
      - -c
      - max_replication_slots=10
      - -c
      - max_wal_senders=10
      # Rather lose the slot, which shows as a gap, than the database.
      - -c
      - max_slot_wal_keep_size=20GB
    environment:
      POSTGRES_DB: shop
      POSTGRES_USER: postgres
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set it to a password for the administrator}
      PENSTOCK_DB_PASSWORD: ${PENSTOCK_DB_PASSWORD:?set it to the password for the role penstock}
    volumes:
      - ./postgres/init.sh:/docker-entrypoint-initdb.d/10-penstock.sh:ro
      - postgres-data:/var/lib/postgresql
    ports:
      - 127.0.0.1:5432:5432
    healthcheck:
      test: ["CMD-SHELL", "pg_isready --username postgres --dbname shop --host 127.0.0.1"]
      interval: 2s
      timeout: 3s
      retries: 30

  # Writes the configurations, once: secrets are made here and stay in the volume. All ports are on this machine, so HTTP needs no TLS.
  init:
    image: penstock:0.9.0
    build: .
    pull_policy: build
    entrypoint:
      - /bin/sh
      - -c
    command:
      - >-
        test -f /etc/penstock/client.env ||
        penstock init --nodes n1,n2,n3 --dir /etc/penstock --client-url http://127.0.0.1:7800 --accept plain_http
        --database-url postgresql://penstock@postgres:5432/shop
    restart: "no"
    volumes:
      - configuration:/etc/penstock

  n1:
    <<: *node
    command: [start, --config, /etc/penstock/n1/penstock.yaml]
    volumes:
      - configuration:/etc/penstock:ro
      - n1-data:/var/lib/penstock
    ports:
      - 127.0.0.1:7801:7800

  n2:
    <<: *node
    command: [start, --config, /etc/penstock/n2/penstock.yaml]
    volumes:
      - configuration:/etc/penstock:ro
      - n2-data:/var/lib/penstock
    ports:
      - 127.0.0.1:7802:7800

  n3:
    <<: *node
    command: [start, --config, /etc/penstock/n3/penstock.yaml]
    volumes:
      - configuration:/etc/penstock:ro
      - n3-data:/var/lib/penstock
    ports:
      - 127.0.0.1:7803:7800

  # The one address for clients, which survives the loss of any node. Other containers use http://balancer:7800.
  balancer:
    image: haproxy:3.2-alpine
    restart: unless-stopped
    depends_on: [n1, n2, n3]
    volumes:
      - ./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
    ports:
      - 127.0.0.1:7800:7800

volumes:
  configuration:
  postgres-data:
  n1-data:
  n2-data:
  n3-data:
