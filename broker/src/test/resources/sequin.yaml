account:
  name: shop
api_tokens:
  - name: worker
    token: hunter2
databases:
  - name: shop
    hostname: "${DB_HOST:-127.0.0.1}"
    database: shop
    username: app@corp
    password: "${DB_PASSWORD}"
    pool_size: 5
    slot:
      name: sequin_slot
    publication:
      name: sequin_pub
http_endpoints:
  - name: api
    url: http://127.0.0.1:1/hooks/?v=2
    headers:
      - { key: Content-Type, value: application/json }
      - { key: X-Team, value: billing }
    encrypted_headers:
      - { key: Authorization, value: Bearer hunter2 }
functions:
  - name: paid
    type: filter
    code: |-
      def filter(action, record, changes, metadata) do
        record["status"] == "nil" and record["paid_at"] != nil
      end
  - name: row
    type: path
    path: record
  - name: scrub
    type: transform
    code: |-
      def transform(action, record, changes, metadata) do
        Map.delete(record, "card")
      end
orders: &orders
  name: overridden
  database: shop
  table: orders
sinks:
  - <<: *orders
    name: paid-orders
    filter: paid
    batch_size: 500
    destination: { type: webhook, http_endpoint: api, http_endpoint_path: /orders }
  - name: worker
    database: shop
    source:
      include_schemas: [public]
      exclude_tables: [jobs]
    filters:
      - { column_name: name, operator: in, comparison_value: ["O'Neil", 7] }
    message_grouping: false
    max_retry_count: 4
    max_ack_pending: 50
    destination: { type: sequin_stream }
  - <<: *orders
    name: topic
    group_column_names: [customer_id]
    destination:
      type: kafka
      hosts: "127.0.0.1:1, 127.0.0.1:2"
      topic: orders
      tls: true
      sasl_mechanism: scram_sha_256
      username: app
      password: hunter2
  - <<: *orders
    name: search
    transform: row
    initial_backfill: true
    destination: { type: typesense, endpoint_url: "http://127.0.0.1:1", collection_name: orders, api_key: hunter2 }
  - <<: *orders
    name: scrubbed
    transform: scrub
    destination: { type: webhook, http_endpoint: api }
  - <<: *orders
    name: bus
    destination: { type: kinesis, secret_access_key: hunter2 }
