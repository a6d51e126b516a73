streams:
  - name: main
    retention: { disk_share: 70 }
groups:
  - name: workers
    stream: main
    start: earliest
    ordering: none
    visibility_timeout: 12h
    filter: { tables: ["public.*"] }
  - name: failed
    stream: main
    ordering: key
    filter: { actions: [truncate] }
  - name: masked
    stream: main
    start: earliest
    ordering: key
    max_deliveries: 1
    dead_letter_group: failed
    transform: { mask: { public.orders: [note] } }
  - name: strict
    stream: main
    start: earliest
    max_deliveries: 1
queues:
  - name: emails
    stream: main
    visibility_timeout: 2m
webhooks:
  - name: hook
    stream: main
    url: http://127.0.0.1:27483/orders
    path: "'/' + record.id"
    timeout: 2m
    secret: { env: HOOK_SECRET }
sinks:
  - name: copy
    stream: main
    type: postgres
    database: postgresql://postgres@127.0.0.1:27482/copy
    password: { env: COPY_PASSWORD }
    create_tables: true
keys:
  - id: viewer
    scopes: [view]
    secret: { env: VIEWER_SECRET }
