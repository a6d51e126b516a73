streams:
  - name: main
    retention: { disk_share: 70 }
documents:
  - name: order_docs
    stream: main
    root: public.orders
    with: ["items where sku <> 'ink'"]
timers:
  - name: ending
    stream: main
    table: public.trials
    where: not paid
    due: ends_on - 3d
    time_zone: Europe/Berlin
    fire_overdue: true
  - name: unpaid
    stream: main
    table: public.invoices
    where: '"payState" <> ''PAID'''
    due: sent_at + 30m
    max_overdue: 1d
    with: ["payers (name)"]
groups:
  - name: dunning
    stream: main
    start: earliest
    filter: { tables: [timers.unpaid] }
  - name: crashed
    stream: main
    start: earliest
    ordering: none
    filter: { tables: [public.orders] }
  - name: reminders
    stream: main
    start: earliest
    filter: { tables: [timers.ending] }
  - name: limited
    stream: main
    start: earliest
    ordering: none
    backoff: 6h
    max_backoff: 12h
    max_rate: 500.5
    max_in_flight: 2
    filter: { tables: [public.orders] }
  - name: paced
    stream: main
    filter: { tables: [public.archive] }
  - name: workers
    stream: main
    start: earliest
    ordering: none
    visibility_timeout: 12h
    filter: { tables: [public.orders] }
  - name: ordered
    stream: main
    start: earliest
    ordering: key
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
  - name: strict
    stream: main
    start: earliest
    max_deliveries: 1
    remove_unmatched: true
    filter: { tables: [public.orders], where: "record.id BETWEEN 1 AND 3" }
  - name: documents
    stream: main
    start: earliest
    ordering: none
    filter: { tables: [documents.order_docs], actions: [read, insert, update, delete] }
queues:
  - name: emails
    stream: main
    visibility_timeout: 2m
webhooks:
  - name: hook
    stream: main
    url: http://127.0.0.1:17483/orders
    envelope: data
    backoff: 1500ms
    max_rate: 0.5
    transform: { format: sequin }
    secret: { env: HOOK_SECRET }
sinks:
  - name: copy
    stream: main
    type: postgres
    database: postgresql://postgres@127.0.0.1:17482/copy
    password: { env: COPY_PASSWORD }
    mirror: true
    background_rate: 500
    background_pause: 2h
    filter: { tables: [public.orders, public.items] }
keys:
  - id: viewer
    scopes: [view]
    secret: { env: VIEWER_SECRET }
