# Three nodes of Nervix. generated/manual/kubernetes.md tells what to do first, and how far these files were tried.
#
# Each node is a StatefulSet of its own: it alone gets its key, and only one may found or recover the cluster.
apiVersion: v1
kind: ConfigMap
metadata:
  name: nervix
  namespace: nervix
data:
  NERVIX_DB_PATH: /var/lib/nervix/store
  NERVIX_GRPC_LISTEN: ":47391"
  NERVIX_HTTP_LISTEN: ":8080"
  NERVIX_HTTPS_LISTEN: ":8443"
  NERVIX_OBSERVABILITY_LISTEN: ":47392"
  NERVIX_INTERCONNECT_LISTEN: ":47393"
  NERVIX_SEEDS: node-1-0.nodes.nervix.svc:47393,node-2-0.nodes.nervix.svc:47393,node-3-0.nodes.nervix.svc:47393
  NERVIX_INTERCONNECT_CA: /etc/nervix/node/ca.crt
  NERVIX_INTERCONNECT_CERTIFICATE: /etc/nervix/node/node.crt
  NERVIX_INTERCONNECT_KEY: /etc/nervix/node/node.key
  NERVIX_GRPC_TLS_CERT_FILE: /etc/nervix/node/node.crt
  NERVIX_GRPC_TLS_KEY_FILE: /etc/nervix/node/node.key
  NERVIX_SUPERUSER_PASSWORD_FILE: /etc/nervix/node/superuser.password
  # terminationGracePeriodSeconds must be longer.
  NERVIX_SHUTDOWN_TIMEOUT: 50s
  NERVIX_LOG_FORMAT: json
---
# The stable names. A node is ready only once it has found the others, so they resolve before that.
apiVersion: v1
kind: Service
metadata:
  name: nodes
  namespace: nervix
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: nervix}
  ports:
    - {name: sessions, port: 47391}
    - {name: metrics, port: 47392}
    - {name: interconnect, port: 47393}
---
# Senders of records. Sessions go to the names of the nodes, which their certificates carry.
apiVersion: v1
kind: Service
metadata:
  name: endpoints
  namespace: nervix
spec:
  selector: {app: nervix}
  ports:
    - {name: http, port: 8080}
    - {name: https, port: 8443}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: nervix
  namespace: nervix
spec:
  minAvailable: 2
  selector:
    matchLabels: {app: nervix}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node-1
  namespace: nervix
spec:
  serviceName: nodes
  replicas: 1
  # A change would otherwise restart all three at once.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: nervix, node: node-1}
  template:
    metadata:
      labels: {app: nervix, node: node-1}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "47392"}
    spec:
      terminationGracePeriodSeconds: 60
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: nervix}
      containers:
        - name: nervix
          image: nervix:TAG
          envFrom:
            - configMapRef: {name: nervix}
          env:
            - {name: NERVIX_NODE_ID, value: node-1}
            - {name: NERVIX_INTERCONNECT_ENDPOINT, value: "node-1-0.nodes.nervix.svc:47393"}
            - {name: NERVIX_FOUND_CLUSTER, value: "true"}
            # A time in the past: with a new volume and no other node in reach, it must not found a second cluster.
            - {name: NERVIX_FOUND_ALONE_UNTIL, value: "2000-01-01T00:00:00Z"}
          ports:
            - {name: sessions, containerPort: 47391}
            - {name: metrics, containerPort: 47392}
            - {name: interconnect, containerPort: 47393}
            - {name: http, containerPort: 8080}
            - {name: https, containerPort: 8443}
          # A start reads the whole store before it answers.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            failureThreshold: 900
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: store, mountPath: /var/lib/nervix}
            - {name: identity, mountPath: /etc/nervix/node, readOnly: true}
      volumes:
        - name: identity
          secret: {secretName: node-1, defaultMode: 288} # 0440
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node-2
  namespace: nervix
spec:
  serviceName: nodes
  replicas: 1
  # A change would otherwise restart all three at once.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: nervix, node: node-2}
  template:
    metadata:
      labels: {app: nervix, node: node-2}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "47392"}
    spec:
      terminationGracePeriodSeconds: 60
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: nervix}
      containers:
        - name: nervix
          image: nervix:TAG
          envFrom:
            - configMapRef: {name: nervix}
          env:
            - {name: NERVIX_NODE_ID, value: node-2}
            - {name: NERVIX_INTERCONNECT_ENDPOINT, value: "node-2-0.nodes.nervix.svc:47393"}
          ports:
            - {name: sessions, containerPort: 47391}
            - {name: metrics, containerPort: 47392}
            - {name: interconnect, containerPort: 47393}
            - {name: http, containerPort: 8080}
            - {name: https, containerPort: 8443}
          # A start reads the whole store before it answers.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            failureThreshold: 900
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: store, mountPath: /var/lib/nervix}
            - {name: identity, mountPath: /etc/nervix/node, readOnly: true}
      volumes:
        - name: identity
          secret: {secretName: node-2, defaultMode: 288} # 0440
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node-3
  namespace: nervix
spec:
  serviceName: nodes
  replicas: 1
  # A change would otherwise restart all three at once.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: nervix, node: node-3}
  template:
    metadata:
      labels: {app: nervix, node: node-3}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "47392"}
    spec:
      terminationGracePeriodSeconds: 60
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: nervix}
      containers:
        - name: nervix
          image: nervix:TAG
          envFrom:
            - configMapRef: {name: nervix}
          env:
            - {name: NERVIX_NODE_ID, value: node-3}
            - {name: NERVIX_INTERCONNECT_ENDPOINT, value: "node-3-0.nodes.nervix.svc:47393"}
          ports:
            - {name: sessions, containerPort: 47391}
            - {name: metrics, containerPort: 47392}
            - {name: interconnect, containerPort: 47393}
            - {name: http, containerPort: 8080}
            - {name: https, containerPort: 8443}
          # A start reads the whole store before it answers.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            failureThreshold: 900
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: store, mountPath: /var/lib/nervix}
            - {name: identity, mountPath: /etc/nervix/node, readOnly: true}
      volumes:
        - name: identity
          secret: {secretName: node-3, defaultMode: 288} # 0440
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
