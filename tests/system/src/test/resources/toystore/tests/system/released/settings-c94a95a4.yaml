cluster: toy-store
port-base: 12500
nodes:
  - {name: catalog,  role: catalog,  id: 1, host: 127.0.0.1, port-offset: 1}
  - {name: order-1,  role: order,    id: 1, host: 127.0.0.1, port-offset: 2}
  - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
  - {name: order-2,  role: order,    id: 2, host: 127.0.0.1, port-offset: 4}
  - {name: order-3,  role: order,    id: 3, host: 127.0.0.1, port-offset: 5}
frontends: 1
security:
  certificates: ''
  anonymous: none
  requests-per-client: 0
  connections-per-client: 0
http:
  request-deadline: 10s
  max-body-bytes: 65536
batch:
  max-size: 512
  max-queued: 2048
cache:
  enabled: true
  size: 8
  lease: 1s
  drift-allowance: 50ms
  serve-stale: false
catalog:
  replicas: 1
  restock-interval: 10s
  restock-to: 100
  doubt-after: 10s
  retention: 1d
  product-metrics: 100
storage:
  flush-interval: 250ms
  flush-rows: 3000
  max-pending-rows: 20000
  cache-kb: 1024
  read-connections: 4
  scrub-rows-per-second: 500
replication:
  engine: builtin
raft:
  election-timeout-min: 250ms
  election-timeout-max: 450ms
  first-election-step: 1s
  caught-up-for: 3s
  step-down-after: 1500ms
  segment-bytes: 4194304
  snapshot-entries: 25000
  preserve-entries: 25000
logs:
  max-bytes: 67108864
tracing:
  endpoint: ''
  sample-percent: 100
jvm:
  profile: auto
  common: ''
  catalog: ''
  order: ''
  frontend: ''
