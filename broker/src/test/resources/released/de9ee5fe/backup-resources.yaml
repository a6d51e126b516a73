streams:
  - name: main
    retention: { disk_share: 70 }
groups:
  - name: workers
    stream: main
    start: earliest
    ordering: none
    visibility_timeout: 12h
    filter: { tables: [public.orders] }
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
    filter: { tables: [public.orders] }
    transform: { mask: { public.orders: [note] } }
  - name: bounded
    stream: main
    start: earliest
    ordering: none
    filter: { tables: [public.orders] }
  - name: stock
    stream: main
    filter: { tables: [public.items] }
  - name: replayed
    stream: main.replay
    start: earliest
    ordering: none
sinks:
  - name: copy
    stream: main
    type: postgres
    database: postgresql://postgres@127.0.0.1:17482/copy
    password: { env: COPY_PASSWORD }
    filter: { tables: [public.orders] }
  - name: lake
    stream: main
    type: archive
    target: /tmp/penstock-archive
    file_age: 1s
    transform: { exclude: { public.orders: [amount] } }
keys:
  - id: viewer
    scopes: [view]
    secret: { env: VIEWER_SECRET }
