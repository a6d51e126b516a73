streams:
  - name: main
    retention: { disk_share: 70 }
documents:
  - name: order_docs
    stream: main
    root: public.orders
    with: [items]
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
    transform: { format: sequin }
    secret: { env: HOOK_SECRET }
sinks:
  - name: copy
    stream: main
    type: postgres
    database: postgresql://postgres@127.0.0.1:17482/copy
    password: { env: COPY_PASSWORD }
    create_tables: true
    apply_drops: true
  - name: kafka
    stream: main
    type: kafka
    brokers: [127.0.0.1:17483]
    exactly_once: required
    sasl: scram-sha-256
    user: app
    password: { env: SINK_SECRET }
    transform: { format: debezium-schema }
  - name: elasticsearch
    stream: main
    type: elasticsearch
    endpoint: http://127.0.0.1:17483
    api_key: { env: SINK_SECRET }
    filter: { tables: [documents.order_docs] }
  - name: opensearch
    stream: main
    type: opensearch
    endpoint: http://127.0.0.1:17483
    user: app
    password: { env: SINK_SECRET }
    verify_rate: 100
  - name: meilisearch
    stream: main
    type: meilisearch
    endpoint: http://127.0.0.1:17483
    api_key: { env: SINK_SECRET }
    numeric: text
  - name: typesense
    stream: main
    type: typesense
    endpoint: http://127.0.0.1:17483
    api_key: { env: SINK_SECRET }
  - name: sqs
    stream: main
    type: sqs
    queue_url: http://127.0.0.1:17483/123456789012/orders.fifo
    endpoint: http://127.0.0.1:17483
    access_key_id: EXAMPLE
    secret_access_key: { env: SINK_SECRET }
  - name: sns
    stream: main
    type: sns
    topic_arn: arn:aws:sns:eu-west-1:123456789012:shop
    endpoint: http://127.0.0.1:17483
    access_key_id: EXAMPLE
    secret_access_key: { env: SINK_SECRET }
  - name: redis
    stream: main
    type: redis
    endpoint: redis://127.0.0.1:17483
    password: { env: SINK_SECRET }
    structure: cache
    ttl: 1h
  - name: rabbitmq
    stream: main
    type: rabbitmq
    endpoint: amqp://127.0.0.1:17483
    user: app
    password: { env: SINK_SECRET }
    exchange: changes
  - name: nats
    stream: main
    type: nats
    endpoint: nats://127.0.0.1:17483
    auth_token: { env: SINK_SECRET }
    allow_loss: true
keys:
  - id: viewer
    scopes: [view]
    secret: { env: VIEWER_SECRET }
