# A cluster of three nodes, each with its own Postgres in the same pod. docs/containers.md explains how to use this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: synod
data:
  # All nodes share this file. Their ids are the names of their pods.
  node.json: |
    {
      "peers": {
        "synod-0": { "address": "synod-0.synod-nodes:7001", "url": "http://synod-0.synod-nodes:2113" },
        "synod-1": { "address": "synod-1.synod-nodes:7001", "url": "http://synod-1.synod-nodes:2113" },
        "synod-2": { "address": "synod-2.synod-nodes:7001", "url": "http://synod-2.synod-nodes:2113" }
      },
      "http": { "host": "0.0.0.0", "port": 2113, "hosts": ["synod"] },
      "consensus": { "package": "@synod/consensus-paxos", "options": { "mode": "multi" } },
      "transport": { "package": "@synod/transport-tcp", "options": { "listenHost": "0.0.0.0" } },
      "store": { "package": "@synod/log-postgres", "options": { "connectionString": "postgres://synod@127.0.0.1:5432/synod" } },
      "readSide": { "package": "@synod/events-postgres", "options": { "connectionString": "postgres://synod@127.0.0.1:5432/synod" } },
      "journal": { "folder": "/var/lib/synod/journal" }
    }
---
# Clients connect to this service. It routes to the nodes that accept appends.
apiVersion: v1
kind: Service
metadata:
  name: synod
spec:
  selector: { app: synod }
  ports:
    - { name: http, port: 2113 }
---
# Gives every node a DNS name. The names must resolve before the pods are ready, because a node becomes ready only
# after it has found the others.
apiVersion: v1
kind: Service
metadata:
  name: synod-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: synod }
  ports:
    - { name: http, port: 2113 }
    - { name: nodes, port: 7001 }
---
# Without `tls` in their config, nodes do not authenticate each other. So only nodes may reach port 7001.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: synod
spec:
  podSelector: { matchLabels: { app: synod } }
  ingress:
    - ports: [{ port: 2113 }]
    - ports: [{ port: 7001 }]
      from: [{ podSelector: { matchLabels: { app: synod } } }]
---
# Keeps a majority of the nodes running while machines are drained.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: synod
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: synod } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: synod
spec:
  replicas: 3
  serviceName: synod-nodes
  # No node is ready before a majority runs, so they have to start together.
  podManagementPolicy: Parallel
  # Gives the other nodes time to find a restarted pod at its new address, even if a DNS cache still has the old one.
  minReadySeconds: 30
  selector: { matchLabels: { app: synod } }
  template:
    metadata:
      labels: { app: synod }
    spec:
      # Two nodes on one machine would be lost together.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: { matchLabels: { app: synod } }
              topologyKey: kubernetes.io/hostname
      # The node needs at most 9 s to stop, and Postgres stops after the node.
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        # Without this policy, Kubernetes would change the permissions of Postgres' files at every start.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      initContainers:
        # With this restart policy, Postgres starts before the node, runs beside it, and stops after it.
        - name: postgres
          image: postgres:18.6
          restartPolicy: Always
          args:
            - postgres
            - -clisten_addresses=127.0.0.1
            - -cshared_buffers=256MB
            - -cwal_buffers=16MB
            - -cwal_init_zero=off
            - -cmax_wal_size=4GB
            - -ccheckpoint_timeout=15min
            - -cjit=off
            - -cwal_level=minimal
            - -cmax_wal_senders=0
          env:
            - { name: POSTGRES_USER, value: synod }
            - name: POSTGRES_PASSWORD
              valueFrom: { secretKeyRef: { name: synod, key: password } }
          startupProbe:
            exec: { command: [pg_isready, --username=synod, --host=127.0.0.1] }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          securityContext:
            runAsUser: 999
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 500m, memory: 1Gi }
            limits: { memory: 2Gi }
          volumeMounts:
            - { name: postgres, mountPath: /var/lib/postgresql }
      containers:
        - name: synod
          # Build it with deploy/compose/Dockerfile.
          image: registry.example.com/synod:0.1.0
          # With --found, the nodes create the cluster once they are all running, if all their databases are empty.
          args: [node, --config, /etc/synod/node.json, --found]
          env:
            - name: SYNOD_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: SYNOD_CLUSTER
              valueFrom: { secretKeyRef: { name: synod, key: cluster } }
            - name: PGPASSWORD
              valueFrom: { secretKeyRef: { name: synod, key: password } }
            # Anyone in the Kubernetes cluster who can reach port 2113 has full access. docs/containers.md says how to
            # secure the nodes.
            - { name: SYNOD_INSECURE, value: 'true' }
          ports:
            - { name: http, containerPort: 2113 }
            - { name: nodes, containerPort: 7001 }
          startupProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
          securityContext:
            runAsUser: 1000
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 2Gi }
          volumeMounts:
            - { name: config, mountPath: /etc/synod }
            - { name: synod, mountPath: /var/lib/synod }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: config
          configMap: { name: synod }
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata: { name: postgres }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 50Gi } }
    - metadata: { name: synod }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 5Gi } }
