# A whole cluster on one machine, to try it: docker compose -f three-nodes.yaml up --wait
# Then open http://127.0.0.1:2113. The containers share one network and one Postgres server, in which each node has its own schemas.
name: synod-three-nodes

x-node: &node
  image: synod
  build: .
  network_mode: service:postgres
  depends_on:
    postgres:
      condition: service_healthy
  command: ['node', '--config', '/etc/synod/node.json', '--found']
  read_only: true
  tmpfs: /tmp
  stop_grace_period: 15s
  healthcheck:
    test:
      - CMD
      - node
      - --eval
      - 'fetch(`http://127.0.0.1:$${process.env.SYNOD_HTTP_PORT}/health/ready`).then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))'
    interval: 5s
    start_period: 60s

services:
  # All ports are published on 127.0.0.1 only, so the nodes can run without authentication (SYNOD_INSECURE).
  postgres:
    image: postgres:18.6
    environment: { POSTGRES_USER: synod, POSTGRES_PASSWORD: synod, POSTGRES_DB: synod }
    ports: ['127.0.0.1:2113-2115:2113-2115']
    volumes: ['postgres:/var/lib/postgresql']
    healthcheck:
      test: ['CMD', 'pg_isready', '--username=synod', '--host=127.0.0.1']
      interval: 2s
      retries: 30

  n1:
    <<: *node
    volumes: ['./three-nodes.json:/etc/synod/node.json:ro', 'n1:/var/lib/synod']
    environment:
      SYNOD_ID: n1
      SYNOD_INSECURE: 'true'
      SYNOD_HTTP_PORT: 2113
      SYNOD_STORE_OPTIONS: '{"schema": "n1_log"}'
      SYNOD_READ_SIDE_OPTIONS: '{"schema": "n1_events"}'
      PGPASSWORD: synod

  n2:
    <<: *node
    volumes: ['./three-nodes.json:/etc/synod/node.json:ro', 'n2:/var/lib/synod']
    environment:
      SYNOD_ID: n2
      SYNOD_INSECURE: 'true'
      SYNOD_HTTP_PORT: 2114
      SYNOD_STORE_OPTIONS: '{"schema": "n2_log"}'
      SYNOD_READ_SIDE_OPTIONS: '{"schema": "n2_events"}'
      PGPASSWORD: synod

  n3:
    <<: *node
    volumes: ['./three-nodes.json:/etc/synod/node.json:ro', 'n3:/var/lib/synod']
    environment:
      SYNOD_ID: n3
      SYNOD_INSECURE: 'true'
      SYNOD_HTTP_PORT: 2115
      SYNOD_STORE_OPTIONS: '{"schema": "n3_log"}'
      SYNOD_READ_SIDE_OPTIONS: '{"schema": "n3_events"}'
      PGPASSWORD: synod

volumes:
  postgres:
  n1:
  n2:
  n3:
