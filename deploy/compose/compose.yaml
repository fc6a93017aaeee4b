# Runs one machine of a cluster: a node and its Postgres. docs/containers.md explains what to put into node.json and .env.
name: synod

services:
  postgres:
    image: postgres:18.6
    restart: unless-stopped
    environment:
      POSTGRES_USER: synod
      POSTGRES_PASSWORD: ${PGPASSWORD:?set it in .env}
      POSTGRES_DB: synod
    # The performance settings from deploy/postgres/synod.conf. Only the node can reach this container.
    command:
      - postgres
      - -cshared_buffers=512MB
      - -cwal_buffers=16MB
      - -cwal_init_zero=off
      - -cmax_wal_size=4GB
      - -ccheckpoint_timeout=15min
      - -cjit=off
      - -cwal_level=minimal
      - -cmax_wal_senders=0
    shm_size: 256mb
    volumes:
      - postgres:/var/lib/postgresql
    healthcheck:
      test: ['CMD', 'pg_isready', '--username=synod', '--host=127.0.0.1']
      interval: 2s
      timeout: 2s
      retries: 30
    stop_grace_period: 60s

  node:
    image: synod
    build: .
    restart: unless-stopped
    depends_on:
      postgres:
        condition: service_healthy
    # With --found, the nodes create the cluster once they are all running, if all their databases are empty.
    command: ['node', '--config', '/etc/synod/node.json', '--found']
    environment:
      SYNOD_ID: ${SYNOD_ID:?set it in .env}
      SYNOD_CLUSTER: ${SYNOD_CLUSTER:?set it in .env}
      # Only for trying Synod in a private network: anyone who can reach the node has full access. docs/containers.md
      # says how to secure the nodes.
      SYNOD_INSECURE: 'true'
      PGPASSWORD: ${PGPASSWORD}
    ports:
      - '${SYNOD_ADDRESS:?set it in .env}:2113:2113'
      - '${SYNOD_ADDRESS}:7001:7001'
    volumes:
      - ./node.json:/etc/synod/node.json:ro
      - node:/var/lib/synod
    read_only: true
    tmpfs: /tmp
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    # A node needs at most 9 s to stop.
    stop_grace_period: 15s
    ulimits:
      nofile: 32768

volumes:
  postgres:
  node:
