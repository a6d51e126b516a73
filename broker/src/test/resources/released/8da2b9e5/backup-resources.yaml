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
    ordering: none
    filter: { actions: [truncate] }
  - name: masked
    stream: main
    start: earliest
    max_deliveries: 1
    dead_letter_group: failed
    filter: { tables: [public.orders] }
    transform: { mask: { public.orders: [note] } }
  - name: again
    stream: main
    start: earliest
    visibility_timeout: 12h
    filter: { tables: [public.orders] }
  - name: patient
    stream: main
    start: earliest
    ordering: none
    visibility_timeout: 12h
    max_deliveries: 1
    filter: { tables: [public.orders], actions: [insert] }
  - name: risky
    stream: main
    start: earliest
    accept: [missing_old_values]
    filter: { tables: [public.items], where: "record.sku == 'pen'" }
queues:
  - name: emails
    stream: main
timers:
  - name: unpaid
    stream: main
    table: public.invoices
    due: sent_at + 30m
    max_overdue: 1d
    late_rows: skip
sinks:
  - name: copy
    stream: main
    type: postgres
    database: postgresql://postgres@127.0.0.1:10801/copy
    password: { env: COPY_PASSWORD }
    filter: { tables: [public.orders] }
  - name: lake
    stream: main
    type: archive
    target: /tmp/penstock-archive
    file_age: 1s
    backfill_every: 7d
    transform: { exclude: { public.orders: [amount] } }
keys:
  - id: viewer
    scopes: [view]
    secret: { env: VIEWER_SECRET }
