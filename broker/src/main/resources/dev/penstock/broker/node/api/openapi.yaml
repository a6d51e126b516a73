openapi: 3.1.0
info:
  title: Penstock
  version: '1'
  summary: Receive, acknowledge and replay every committed change of a Postgres database.
  description: |
    The HTTP API of a node. Every node takes every request, and forwards to the leader what only the leader can answer.

    Not described here: SQS, which any AWS SDK with an endpoint override speaks (`POST` to any path with `X-Amz-Target: AmazonSQS.<operation>`, or a form), and the WebSockets `/stream` and `/subscribe` for the client of Prisma Pulse.

    *Durations* are written `30s` or `250ms` and read as `30s`, `5m`, `2h`, `1d`, `250ms`, `0.5s`, `PT1H` or a number of seconds. *Offsets* are 16 digits, and
    read unpadded and as numbers too. Unknown members of a body and unknown parameters of a query are errors. New versions may add members to
    responses.

    Every answer to a group operation has the header `penstock-log-index`: the index in the cluster's log at which it was decided. Every 503 and 429 has
    `Retry-After`. A request that got a 503, or no answer, may have been applied: repeat it.

    Every answer to a request with a key has the header `penstock-node`, the id of the node that answers, and `penstock-leader`, that of the leader,
    unless the node knows none. A client with the URLs of several nodes can send requests about groups to the leader's, which saves a hop.
  license: { name: Apache-2.0, identifier: Apache-2.0 }
servers:
  - url: /
    description: Any node
tags:
  - { name: groups, description: "Consumer groups, each with its own progress and leases." }
  - { name: messages, description: Receive and acknowledge messages. }
  - { name: dead letters, description: Messages that failed in all deliveries. }
  - { name: webhooks, description: Groups whose messages are sent to HTTP endpoints. }
  - { name: sinks, description: 'Groups whose messages are written to Kafka, Postgres or a search engine.' }
  - { name: streams, description: 'The log, as this node has it.' }
  - { name: sources, description: 'The databases that are read, and their existing rows.' }
  - { name: resources, description: 'Sources, retention, groups, queues, webhooks, sinks and keys as one document.' }
  - { name: keys, description: API keys and their scopes. }
  - { name: node, description: 'The cluster, its health, its metrics.' }
  - { name: sequin, description: 'The pull API of Sequin, for its unchanged clients. Unknown members are ignored. Numbers may be strings.' }

paths:
  /v1/groups:
    post:
      operationId: createGroup
      tags: [groups]
      summary: Create a group. Repeating the request is no error.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/NewGroup' }
            examples:
              created:
                value: { name: new-orders, start: earliest, visibility_timeout: 1m, filter: { tables: [public.orders], actions: [insert],
                    where: 'record.amount > 100' } }
              created_ordered:
                value: { name: new-orders, stream: main, start: { offset: '0000000000000000' }, ordering: key, mode: rows, retention: hold,
                    delay: 5s, max_deliveries: 5 }
              again:
                value: { name: orders-worker, stream: main, start: earliest, max_deliveries: 1, filter: { tables: [public.orders] } }
              different:
                value: { name: orders-worker, start: latest }
              misspelt:
                value: { name: new-orders, visibilty_timeout: 30s }
              unknown_stream:
                value: { name: new-orders, stream: no-such-stream }
      responses:
        '201':
          description: The group was created.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Group' }
              examples:
                created:
                  value: { name: new-orders, stream: main, start: earliest, start_offset: '0000000000000000', visibility_timeout: 60s,
                      max_deliveries: 0, ordering: none, mode: changes, retention: trim, filter: { tables: [public.orders],
                      actions: [insert], where: 'record.amount > 100' }, created_at: '2026-11-21T10:00:00Z' }
                created_ordered:
                  value: { name: new-orders, stream: main, start: { offset: '0000000000000000' }, start_offset: '0000000000000000',
                      visibility_timeout: 30s, delay: 5s, max_deliveries: 5, ordering: key, mode: rows, retention: hold, filter: {},
                      created_at: '2026-11-21T10:00:00Z' }
        '200':
          description: The group exists already, with the same settings.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Group' }
              examples:
                again:
                  value: { name: orders-worker, stream: main, start: earliest, start_offset: '0000000000000000', visibility_timeout: 30s,
                      max_deliveries: 1, ordering: none, mode: changes, retention: trim, filter: { tables: [public.orders] },
                      created_at: '2026-11-21T10:00:00Z' }
        '400':
          description: The settings or the start position are not valid. `detail` says what was expected.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                misspelt:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "unknown member 'visibilty_timeout'; known here: …", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '409':
          description: A group with this name and other settings exists, or the cluster has reached `limits.groups`.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                different:
                  value: { type: 'urn:penstock:problem:group-exists', title: A different group has this name, status: 409,
                      code: GROUP_EXISTS, detail: 'a different group has the name', request_id: 9f0c }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }
    get:
      operationId: listGroups
      tags: [groups]
      summary: List the groups that the key may consume.
      description: Without parameters the response has all groups. With any of them it has one page, with `total` and `next`.
      security: [{ bearer: [consume] }, { bearer: [view] }]
      parameters:
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 200, default: 50 }, examples: { page: { value: 5 } } }
        - { name: skip, in: query, description: The member `next` of the previous page., schema: { type: integer, minimum: 0, default: 0 } }
        - { name: search, in: query, description: 'Part of the name, in any case.', schema: { type: string }, examples: { page: { value: orders } } }
        - { name: stream, in: query, schema: { $ref: '#/components/schemas/Name' }, examples: { unknown_stream: { value: no-such-stream } } }
        - { name: delivery, in: query, schema: { enum: [pull, webhook, sink, pulse] } }
        - name: sort
          in: query
          description: '`backlog` puts the largest first. With thousands of groups, that order is some seconds old.'
          schema: { enum: [name, backlog], default: name }
          examples: { page: { value: backlog } }
      responses:
        '200':
          description: The groups, sorted by name.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                required: [groups]
                properties:
                  groups: { type: array, items: { $ref: '#/components/schemas/DescribedGroup' } }
                  total: { type: integer, minimum: 0, description: Number of groups that match. }
                  next: { type: [integer, 'null'], description: '`skip` of the next page.' }
              examples:
                all:
                  value: { groups: [] }
                page:
                  value: { groups: [], total: 0, next: null }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    get:
      operationId: describeGroup
      tags: [groups]
      summary: Get the settings, progress and message counts of a group.
      security: [{ bearer: [consume] }, { bearer: [view] }]
      responses:
        '200':
          description: The group.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/DescribedGroup' }
              examples:
                described:
                  value: { name: orders-worker, stream: main, start: earliest, start_offset: '0000000000000000', visibility_timeout: 30s,
                      max_deliveries: 1, ordering: none, mode: changes, retention: trim, filter: { tables: [public.orders] },
                      created_at: '2026-11-21T10:00:00Z', state: active, floor: '0000000000000042', scan: '0000000000000050', backlog: 7,
                      in_flight: 3, delayed: 0, ready: 1, parked: 0, dying: 0, redriven: 0, dead_letters: 2,
                      oldest_dead_letter: '2026-11-21T10:00:00Z', lost_at_most: 0, last_lost_at: null, filter_failures: 0,
                      oldest_unsettled_age: 1.25 }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '503': { $ref: '#/components/responses/Unavailable' }
    patch:
      operationId: updateGroup
      tags: [groups]
      summary: Change the given settings of a group. The others stay.
      description: A new filter or mode applies to events from `scan` on. The ordering cannot be changed.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/GroupChange' }
            examples:
              changed:
                value: { visibility_timeout: 45s, max_deliveries: 10, filter: { tables: [public.orders],
                    where: "record.status in ['paid', 'sent']" } }
              other_ordering:
                value: { ordering: key }
      responses:
        '200':
          description: The changed group.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Group' }
              examples:
                changed:
                  value: { name: orders-worker, stream: main, start: earliest, start_offset: '0000000000000000', visibility_timeout: 45s,
                      max_deliveries: 10, ordering: none, mode: changes, retention: trim, filter: { tables: [public.orders],
                      where: "record.status in ['paid', 'sent']" }, created_at: '2026-11-21T10:00:00Z', state: active }
        '400':
          description: This change is not allowed.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                other_ordering:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "expected no other 'ordering': …", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }
    delete:
      operationId: deleteGroup
      tags: [groups]
      summary: Delete a group with its receipts and dead letters.
      security: [{ bearer: [admin] }]
      responses:
        '204':
          description: The group was deleted.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/pause:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: pauseGroup
      tags: [groups]
      summary: Pause a group. Its leases continue.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The group.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Group' }
              examples:
                nothing:
                  value: { name: orders-worker, stream: main, start: earliest, start_offset: '0000000000000000', visibility_timeout: 30s,
                      max_deliveries: 1, ordering: none, mode: changes, retention: trim, filter: {}, created_at: '2026-11-21T10:00:00Z',
                      state: paused }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/accept-loss:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: acceptLoss
      tags: [groups]
      summary: End the alert `messages_lost` of a group or webhook, until it loses another message.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The loss is accepted.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                required: [accepted]
                properties:
                  accepted: { type: integer, minimum: 0, description: Upper bound of the messages that the group has lost in all. }
              examples:
                nothing:
                  value: { accepted: 0 }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409':
          description: The upgrade is not finished, or other requests changed the group again and again. Nothing was applied.
          content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/resume:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: resumeGroup
      tags: [groups]
      summary: Resume a paused group. Waiting clients are served at once.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The group.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Group' }
              examples:
                nothing:
                  value: { name: orders-worker, stream: main, start: earliest, start_offset: '0000000000000000', visibility_timeout: 30s,
                      max_deliveries: 1, ordering: none, mode: changes, retention: trim, filter: {}, created_at: '2026-11-21T10:00:00Z',
                      state: active }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/retry-now:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: retryGroupNow
      tags: [groups]
      summary: End the delays of the messages that wait after a failed delivery.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/RetryNow' }
      responses:
        '200': { $ref: '#/components/responses/Retried' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/NotRetried' }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/discard:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: discardMessage
      tags: [groups]
      summary: Remove one unacknowledged message from a group or webhook, without a receipt.
      description: The event stays in the stream and in other groups. A consumer that has received the message may still handle it.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [offset]
              properties:
                offset: { $ref: '#/components/schemas/OffsetInput', description: 'Of a message that is `in_flight`, `delayed`, `ready` or `dying`.' }
            examples:
              discarded:
                value: { offset: '0000000000000000' }
              no_message:
                value: { offset: '0000000000999999' }
      responses:
        '200':
          description: The group does not deliver the message again, unless a seek moves it back.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                required: [discarded]
                properties:
                  discarded: { type: integer, minimum: 1, maximum: 1 }
              examples:
                discarded:
                  value: { discarded: 1 }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404':
          description: The group does not exist, or has no such message.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                no_message:
                  value: { type: 'urn:penstock:problem:not-found', title: Not found, status: 404, code: NOT_FOUND,
                      detail: "group 'orders-worker' has no message at offset 0000000000999999: …", request_id: 9f0c }
        '409': { $ref: '#/components/responses/NotRetried' }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/seek:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: seekGroup
      tags: [groups]
      summary: Move a group to another position of its stream. Earlier receipts become invalid.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [to]
              properties:
                to: { $ref: '#/components/schemas/Start' }
                dry_run: { type: boolean, default: false, description: Return the new position without moving the group. }
            examples:
              replay:
                value: { to: earliest }
              to_a_time:
                value: { to: { time: '2026-11-21T10:00:00Z' }, dry_run: true }
              nowhere:
                value: { to: yesterday }
      responses:
        '200':
          description: The old and the new position.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                required: [from, to, events]
                properties:
                  from: { $ref: '#/components/schemas/Offset' }
                  to: { $ref: '#/components/schemas/Offset' }
                  events: { type: integer, minimum: 0, description: 'Number of events from `to` to the end, before any filter.' }
                  moved: { type: integer, description: 'Number of events from `from` to `to`, only if a restore has made the offsets jump between them.' }
                  matching:
                    type: object
                    description: Only in a dry run. Counts the events that the group's current filter selects.
                    required: [events, again, skipped, exact]
                    properties:
                      events: { type: integer, minimum: 0, description: From `to` to the end. }
                      again: { type: integer, minimum: 0, description: 'Those of them before `from`, which the group has passed already.' }
                      skipped: { type: integer, minimum: 0, description: 'From `from` to `to`, if the seek moves forwards. Unacknowledged messages are dropped too.' }
                      exact: { type: boolean, description: 'False if the numbers are estimated from samples, because counting took too long.' }
              examples:
                replay:
                  value: { from: '0000000000004711', to: '0000000000000000', events: 4711 }
                to_a_time:
                  value: { from: '0000000000004711', to: '0000000000001234', events: 3477, matching: { events: 120, again: 120, skipped: 0, exact: true } }
        '400':
          description: The position is not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                nowhere:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "expected \"earliest\", \"latest\", … for 'to'", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/receive:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: receiveMessages
      tags: [messages]
      summary: Receive messages. Each is leased to this client.
      description: No other consumer gets a message before its visibility timeout ends. With `wait` the response comes with the first message. If the client disconnects, nothing is leased. A WebSocket at the same path carries these requests and responses as messages.
      security: [{ bearer: [consume] }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                max: { type: integer, minimum: 1, maximum: 1000, default: 1,
                    description: 'Maximum number of messages. A response has at most 4 MiB of events, or a single larger one.' }
                wait: { $ref: '#/components/schemas/DurationInput', description: 'Longest wait for the first message, 0 (the default) to 60s.' }
                visibility_timeout: { $ref: '#/components/schemas/DurationInput', description: 'Visibility timeout of these messages, 0 to 12h. Default: that of the group.' }
                acks: { type: array, maxItems: 10000, items: { type: string }, description: Receipts to acknowledge before the receive begins. }
                max_delivery_count: { type: integer, minimum: 1, maximum: 2147483647,
                    description: 'The response ends before the first message with a higher `delivery_count`, unless the leader cannot release that message. Needs a `visibility_timeout` above 0.' }
            examples:
              one:
                value: { wait: 20s }
              with_acks:
                value: { max: 100, wait: PT5S, visibility_timeout: 60, acks: [receipt-of-a-lease] }
              too_many:
                value: { max: 1001 }
      responses:
        '200':
          description: The messages. The list is empty if none came in time.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                required: [messages]
                properties:
                  messages: { type: array, items: { $ref: '#/components/schemas/Message' } }
                  ack_results: { type: array, items: { $ref: '#/components/schemas/Outcome' }, description: 'One result for each receipt in `acks`, in the same order.' }
                  withheld: { type: integer, description: 'Number of messages that `max_delivery_count` has kept out. They are available, and no delivery is counted. Missing if there are none.' }
              examples:
                one:
                  value: { messages: [{ receipt: receipt-of-a-lease, delivery_count: 1, first_delivered_at: '2026-11-21T10:00:01.5Z',
                      event: { id: 01J5BCFR8F8DBJDXAQ5YJPZ6VY, offset: '0000000000004711', action: update, record: { id: 42, status: paid,
                      amount: '19.90' }, changes: { status: new }, unchanged: [note], metadata: { stream: main, database: shop,
                      schema: public, table: orders, key: { id: 42 }, commit_lsn: 0/16B3748, commit_ordinal: 0,
                      commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } } }] }
                with_acks:
                  value: { messages: [], ack_results: [{ ok: true }] }
        '400':
          description: The request is not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                too_many:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "expected a whole number from 1 to 1000 for 'max'", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '429': { $ref: '#/components/responses/InFlightLimit' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/ack:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: ackMessages
      tags: [messages]
      summary: Acknowledge messages. Acknowledging one again is no error.
      security: [{ bearer: [consume] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [receipts]
              properties:
                receipts: { type: array, maxItems: 10000, items: { type: string } }
            examples:
              settled:
                value: { receipts: [receipt-of-a-lease] }
              partly:
                value: { receipts: [receipt-of-a-lease, garbage] }
              none:
                value: { receipts: [] }
      responses:
        '200':
          description: One result for each receipt, in the same order.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Results' }
              examples:
                settled:
                  value: { results: [{ ok: true }] }
                partly:
                  value: { results: [{ ok: true }, { ok: false, error: INVALID_RECEIPT }] }
        '400':
          description: The list of receipts is not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                none:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "expected at least one receipt in 'receipts'", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/nack:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: nackMessages
      tags: [messages]
      summary: Release messages that have failed, to be delivered again now or after a delay.
      security: [{ bearer: [consume] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [receipts]
              properties:
                receipts: { type: array, maxItems: 10000, items: { type: string } }
                delay: { $ref: '#/components/schemas/DurationInput', description: 'Time until the next delivery, 0 (the default) to 12h.' }
                error: { type: string, description: 'Why the delivery has failed. The first 1,024 bytes become the `last_error` of each message.' }
            examples:
              later:
                value: { receipts: [receipt-of-a-lease], delay: 5s, error: no such customer }
      responses:
        '200':
          description: One result for each receipt, in the same order.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Results' }
              examples:
                later:
                  value: { results: [{ ok: true }] }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/release:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: releaseMessages
      tags: [messages]
      summary: Release messages that were not handled. Their deliveries do not count.
      security: [{ bearer: [consume] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [receipts]
              properties:
                receipts: { type: array, maxItems: 10000, items: { type: string } }
            examples:
              unhandled:
                value: { receipts: [receipt-of-a-lease] }
      responses:
        '200':
          description: One result for each receipt, in the same order.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Results' }
              examples:
                unhandled:
                  value: { results: [{ ok: true }] }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/extend:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: extendLeases
      tags: [messages]
      summary: Change the remaining time of leases.
      security: [{ bearer: [consume] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [receipts, visibility_timeout]
              properties:
                receipts: { type: array, maxItems: 10000, items: { type: string } }
                visibility_timeout: { $ref: '#/components/schemas/DurationInput', description: 'New remaining time of the leases, 0 to 12h.' }
            examples:
              longer:
                value: { receipts: [receipt-of-a-lease], visibility_timeout: 2m }
      responses:
        '200':
          description: One result for each receipt, in the same order.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Results' }
              examples:
                longer:
                  value: { results: [{ ok: true }] }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/messages:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    get:
      operationId: inspectMessages
      tags: [groups]
      summary: List the unacknowledged messages of a group and their states, without leasing them.
      security: [{ bearer: [consume] }, { bearer: [view] }]
      parameters:
        - name: state
          in: query
          description: >-
            Default: all unacknowledged messages. `dead` lists the dead letters, `parked` the blocked keys of an ordered group. Those include keys among the
            20,000 events from `scan` on, which the group does not count while it can deliver nothing.
          schema: { enum: [in_flight, delayed, ready, dying, dead, parked] }
          examples: { in_flight: { value: in_flight }, dead: { value: dead }, parked: { value: parked }, no_state: { value: lost } }
        - name: offset
          in: query
          description: Offset to start at. Use `next` of the previous response.
          schema: { type: string }
          examples: { in_flight: { value: '0000000000000000' } }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
          examples: { in_flight: { value: 1 } }
        - name: events
          in: query
          description: Include the `event` of each message, up to 4 MiB in all.
          schema: { type: boolean, default: false }
          examples: { in_flight: { value: true }, parked: { value: true } }
        - $ref: '#/components/parameters/Preview'
      responses:
        '200':
          description: Messages sorted by offset, redriven ones last; with the state `parked` the blocked keys, the longest wait first. A page may have fewer than `limit` entries without being the last.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                anyOf:
                  - type: object
                    required: [messages, next]
                    properties:
                      messages: { type: array, items: { $ref: '#/components/schemas/Unsettled' } }
                      next: { $ref: '#/components/schemas/Next' }
                  - type: object
                    required: [messages, next]
                    properties:
                      messages: { type: array, items: { $ref: '#/components/schemas/DeadLetter' } }
                      next: { $ref: '#/components/schemas/Next' }
                  - type: object
                    required: [parked, next]
                    properties:
                      parked: { type: array, items: { $ref: '#/components/schemas/ParkedKey' } }
                      next: { $ref: '#/components/schemas/Next' }
              examples:
                unsettled:
                  value: { messages: [{ offset: '0000000000000042', id: 01HF7YAT00002000000000001A, table: public.orders, action: update,
                      state: ready, delivery_count: 3, first_delivered_at: '2026-11-21T10:00:01.5Z',
                      last_delivered_at: '2026-11-21T10:04:02.5Z' }], next: null }
                in_flight:
                  value: { messages: [{ offset: '0000000000000042', id: 01HF7YAT00002000000000001A, table: public.orders, action: insert,
                      state: in_flight, delivery_count: 3, first_delivered_at: '2026-11-21T10:00:01.5Z',
                      last_delivered_at: '2026-11-21T10:04:02.5Z', ends_in: 12500ms, ends_at: '2026-11-21T10:04:20Z',
                      event: { id: 01HF7YAT00002000000000001A, offset: '0000000000000042', action: insert, record: { id: 42 }, changes: {},
                      unchanged: [], metadata: { stream: main, database: shop, schema: public, table: orders, key: { id: 42 },
                      commit_lsn: 0/16B3748, commit_ordinal: 0, commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } } }],
                      next: '0000000000000043' }
                dead:
                  value: { messages: [{ dead_letter: '0000000000000007', offset: '0000000000000042', id: 01HF7YAT00002000000000001A,
                      table: public.orders, action: update, state: dead, reason: max_deliveries, delivery_count: 5,
                      first_delivered_at: '2026-11-21T10:00:01.5Z', last_delivered_at: '2026-11-21T10:04:02Z',
                      died_at: '2026-11-21T10:04:32.1Z' }], next: null }
                parked:
                  value: { parked: [{ key_hash: 00000000000f4241, table: public.orders, offset: '0000000000000050',
                      id: 01HF7YAT00002000000000001J, why: key, blocked_by: { offset: '0000000000000042', id: 01HF7YAT00002000000000001A,
                      table: public.orders, action: update, state: delayed, delivery_count: 9, first_delivered_at: '2026-11-21T10:00:01.5Z',
                      last_delivered_at: '2026-11-21T10:04:20Z', ends_in: 30s, ends_at: '2026-11-21T10:04:50Z' } }], next: null }
        '400':
          description: The state, offset or limit is not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                no_state:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: 'expected in_flight, delayed, …', request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/dead-letters:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    get:
      operationId: listDeadLetters
      tags: [dead letters]
      summary: List the dead letters of a group, sorted by number.
      security: [{ bearer: [consume] }, { bearer: [view] }]
      parameters:
        - name: offset
          in: query
          description: Number to start at. Use `next` of the previous response.
          schema: { $ref: '#/components/schemas/OffsetInput' }
          examples: { with_events: { value: 0 } }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
          examples: { with_events: { value: 10 } }
        - name: events
          in: query
          schema: { type: boolean, default: false }
          examples: { with_events: { value: true } }
        - name: search
          in: query
          description: >-
            Lists only those whose last error, table or row contains this text in any case, with their events. One request reads at most
            10,000 dead letters. The scope `view` cannot search.
          schema: { type: string, minLength: 1, maxLength: 200 }
        - $ref: '#/components/parameters/Order'
        - $ref: '#/components/parameters/Preview'
      responses:
        '200':
          description: A page may have fewer than `limit` dead letters without being the last.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                required: [dead_letters, next]
                properties:
                  dead_letters: { type: array, items: { $ref: '#/components/schemas/DeadLetter' } }
                  next: { $ref: '#/components/schemas/Next' }
              examples:
                listed:
                  value: { dead_letters: [{ dead_letter: '0000000000000007', offset: '0000000000000042', id: 01HF7YAT00002000000000001A,
                      table: public.orders, action: update, state: dead, reason: max_deliveries, delivery_count: 5,
                      first_delivered_at: '2026-11-21T10:00:01.5Z', last_delivered_at: '2026-11-21T10:04:02Z',
                      died_at: '2026-11-21T10:04:32.1Z' }], next: null }
                newest_first:
                  value: { dead_letters: [{ dead_letter: '0000000000000007', offset: '0000000000000042', id: 01HF7YAT00002000000000001A,
                      table: public.orders, action: update, state: dead, reason: max_deliveries, delivery_count: 5,
                      first_delivered_at: '2026-11-21T10:00:01.5Z', last_delivered_at: '2026-11-21T10:04:02Z',
                      died_at: '2026-11-21T10:04:32.1Z' }], next: null }
                with_events:
                  value: { dead_letters: [{ dead_letter: '0000000000000007', offset: '0000000000000042', id: 01HF7YAT00002000000000001A,
                      table: public.orders, action: delete, state: dead, reason: max_deliveries, delivery_count: 5,
                      first_delivered_at: '2026-11-21T10:00:01.5Z', last_delivered_at: '2026-11-21T10:04:02Z',
                      died_at: '2026-11-21T10:04:32.1Z', event: { id: 01HF7YAT00002000000000001A, offset: '0000000000000042',
                      action: delete, record: { id: 42 }, changes: {}, unchanged: [], metadata: { stream: main, database: shop,
                      schema: public, table: orders, key: { id: 42 }, commit_lsn: 0/16B3748, commit_ordinal: 0,
                      commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } } }], next: null }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '503': { $ref: '#/components/responses/Unavailable' }
    delete:
      operationId: dropDeadLetters
      tags: [dead letters]
      summary: Delete dead letters with their events, a limited number in each request.
      security: [{ bearer: [admin] }]
      parameters:
        - name: offset
          in: query
          description: Number to start at.
          schema: { $ref: '#/components/schemas/OffsetInput' }
          examples: { from_a_number: { value: 0 } }
        - name: max
          in: query
          schema: { type: integer, minimum: 1, maximum: 10000, default: 1000 }
          examples: { from_a_number: { value: 10 } }
      responses:
        '200':
          description: How many were deleted, and where to continue.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Dropped' }
              examples:
                from_a_number:
                  value: { dropped: 10, next: '0000000000000017' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/dead-letters/{dead_letter}:
    parameters: [{ $ref: '#/components/parameters/Group' }, { $ref: '#/components/parameters/DeadLetter' }]
    get:
      operationId: showDeadLetter
      tags: [dead letters]
      summary: Get a dead letter with its event.
      security: [{ bearer: [consume] }, { bearer: [view] }]
      parameters: [{ $ref: '#/components/parameters/Preview' }]
      responses:
        '200':
          description: The dead letter.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/DeadLetter' }
              examples:
                shown:
                  value: { dead_letter: '0000000000000007', offset: '0000000000000042', id: 01HF7YAT00002000000000001A,
                      table: public.orders, action: delete, state: dead, reason: max_deliveries, delivery_count: 5,
                      first_delivered_at: '2026-11-21T10:00:01.5Z', last_delivered_at: '2026-11-21T10:04:02Z',
                      died_at: '2026-11-21T10:04:32.1Z', event: { id: 01HF7YAT00002000000000001A, offset: '0000000000000042',
                      action: delete, record: { id: 42 }, changes: {}, unchanged: [], metadata: { stream: main, database: shop,
                      schema: public, table: orders, key: { id: 42 }, commit_lsn: 0/16B3748, commit_ordinal: 0,
                      commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } } }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404':
          description: The group does not exist, or the dead letter is not stored any more.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                unknown_group:
                  value: { type: 'urn:penstock:problem:unknown-group', title: No such group, status: 404, code: UNKNOWN_GROUP,
                      detail: "there is no group 'no-such-group'", request_id: 9f0c }
                not_kept:
                  value: { type: 'urn:penstock:problem:not-found', title: Not found, status: 404, code: NOT_FOUND,
                      detail: 'there is no dead letter 0000000000999999 in this group: …', request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }
    delete:
      operationId: dropDeadLetter
      tags: [dead letters]
      summary: Delete a dead letter. If it is not stored any more, the count is 0.
      security: [{ bearer: [admin] }]
      responses:
        '200':
          description: The number of deleted dead letters, 0 or 1.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Dropped' }
              examples:
                dropped:
                  value: { dropped: 1, next: null }
                not_kept:
                  value: { dropped: 0, next: null }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/groups/{group}/redrive:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: redriveDeadLetters
      tags: [dead letters]
      summary: Deliver dead letters to their group again, a limited number in each request.
      security: [{ bearer: [admin] }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                filter: { $ref: '#/components/schemas/Filter' }
                dead_letters: { type: array, maxItems: 10000, items: { type: string }, description: Redrive only these dead letters. }
                offset: { $ref: '#/components/schemas/OffsetInput', description: Number to start at. }
                max: { type: integer, minimum: 1, maximum: 10000, default: 1000 }
                rate: { type: integer, minimum: 1, maximum: 10000,
                    description: 'Dead letters a second. This request redrives those of one second; send the next one a second later.' }
            examples:
              all:
                value: {}
              some:
                value: { filter: { tables: [public.orders], actions: [update], where: 'record.amount > 100' }, max: 500, rate: 50 }
              by_number:
                value: { dead_letters: ['0000000000000007'] }
      responses:
        '200':
          description: How many were redriven, and where to continue.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                required: [redriven, looked_at, next]
                properties:
                  redriven: { type: integer, minimum: 0 }
                  looked_at: { type: integer, minimum: 0 }
                  next: { $ref: '#/components/schemas/Next' }
                  again_in: { $ref: '#/components/schemas/Duration', description: 'With `rate`: time to wait before the next request. Missing when all were looked at.' }
              examples:
                all:
                  value: { redriven: 50, looked_at: 120, next: null }
                some:
                  value: { redriven: 50, looked_at: 120, next: '0000000000000131' }
                by_number:
                  value: { redriven: 1, looked_at: 1, next: null }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks:
    get:
      operationId: listWebhooks
      tags: [webhooks]
      summary: List all webhooks, sorted by name.
      security: [{ bearer: [admin] }, { bearer: [view] }]
      responses:
        '200':
          description: All webhooks.
          content:
            application/json:
              schema:
                type: object
                required: [webhooks]
                properties:
                  webhooks: { type: array, items: { $ref: '#/components/schemas/Webhook' } }
              examples:
                all:
                  value: { webhooks: [] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }
    post:
      operationId: createWebhook
      tags: [webhooks]
      summary: Create a webhook, a group whose messages are sent to an endpoint. Only this response has the signing secret.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name, url]
              properties:
                name: { $ref: '#/components/schemas/GroupName', description: Name of the webhook and of its group. }
                url: { $ref: '#/components/schemas/WebhookUrl' }
                method: { $ref: '#/components/schemas/WebhookMethod', default: POST }
                format: { $ref: '#/components/schemas/WebhookFormat', default: native }
                timeout: { $ref: '#/components/schemas/DurationInput', default: 15s, description: 'Time limit of a request, up to 1h.' }
                batch_size: { type: integer, minimum: 1, maximum: 100, default: 1, description: Maximum number of events in a request. Above 1 the body is an array. }
                concurrency: { type: integer, minimum: 1, maximum: 256, default: 16, description: Maximum number of concurrent requests. }
                headers: { $ref: '#/components/schemas/WebhookHeaders' }
                proxy: { $ref: '#/components/schemas/WebhookProxy' }
                client_certificate: { $ref: '#/components/schemas/WebhookClientCertificate' }
                # settings: routes of a webhook
                url: { type: string, description: "URL of the endpoint, with http or https." }
                method: { enum: [POST, PUT], description: "Method of the requests." }
                format: { enum: [native, cloudevents], description: "cloudevents: each message is wrapped in a CloudEvent." }
                timeout: { $ref: '#/components/schemas/DurationInput', description: "Time limit of a request, up to 1h." }
                batch_size: { type: integer, minimum: 1, maximum: 100, description: "Maximum number of events in a request, 1 to 100. Above 1 the body is an array." }
                concurrency: { type: integer, minimum: 1, maximum: 256, description: "Maximum number of concurrent requests, 1 to 256." }
                secret: { type: string, description: "Signing secret: whsec_ and 24 to 64 bytes in base64. A new webhook without one gets a random secret." }
                headers: { type: object, maxProperties: 20, additionalProperties: { type: [string, 'null'] }, description: "Further header fields of each request. A change keeps those that it does not name, and null removes one." }
                proxy: { type: string, description: "URL of an HTTP proxy, or none. Without this, webhooks.proxy of the nodes applies." }
                client_certificate: { type: string, description: "Certificate, intermediates and key in one PEM text, for an endpoint that requires mutual TLS." }
                path: { anyOf: [{ type: string }, { type: 'null' }], description: "Expression for a path that is appended to the URL, such as '/orders/' + record.id. Null restores the default." }
                event_headers: { anyOf: [{ type: object, maxProperties: 20, additionalProperties: { type: string } }, { type: 'null' }], description: "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}. Null restores the default." }
                envelope: { anyOf: [{ enum: [auto, data] }, { type: 'null' }], description: "data: every body is an object with the array of messages in 'data', as in Sequin's batches. Null restores the default." }
                # end of settings
                stream: { $ref: '#/components/schemas/Name', description: 'Default: the stream of the default source.' }
                start: { $ref: '#/components/schemas/Start', default: latest }
                # settings: new webhook
                delay: { $ref: '#/components/schemas/DurationInput', default: "0s", description: "Time for which each event is hidden before its first delivery, at most 12h." }
                max_deliveries: { type: integer, minimum: 0, maximum: 2147483647, default: 0, description: "Failed deliveries after which a message becomes a dead letter. Default of a new one: 0, no limit." }
                dead_letter_group: { type: string, default: "", description: "Group of the same stream and ordering that receives the dead letters as messages. Default of a new one: '', dead letters are kept." }
                mode: { enum: [changes, rows], default: "changes", description: "rows: deliver only the newest version of a row, and no deletes." }
                retention: { enum: [trim, hold], default: "trim", description: "hold: retention keeps the events that this group has not acknowledged." }
                transform: { $ref: '#/components/schemas/Transform', default: {}, description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default of a new one: {}, events as they are." }
                # end of settings
                ordering: { enum: [none, key], default: none, description: '`key`: a change of a row is sent after the earlier ones were accepted.' }
                key_columns: { type: object, maxProperties: 1000, additionalProperties: { type: array, minItems: 1, maxItems: 16, items: { type: string } } }
                filter: { $ref: '#/components/schemas/Filter' }
                backfill: { type: boolean, default: false, description: 'Also send the existing rows of its tables, as `backfill` of a group does.' }
                exclusive_backfill: { type: boolean, default: false, description: 'Like `backfill`, but no other group, webhook or live stream gets the rows.' }
            examples:
              created:
                value: { name: new-hook, url: 'https://example.com/hook', headers: { authorization: Bearer token }, ordering: key,
                    filter: { tables: [public.orders], actions: [insert] } }
              taken:
                value: { name: orders-hook, url: 'https://example.com/hook' }
              no_url:
                value: { name: new-hook, url: orders }
              unknown_stream:
                value: { name: new-hook, url: 'https://example.com/hook', stream: no-such-stream }
      responses:
        '201':
          description: The webhook with its signing secret. An overloaded node returns only `name` and `secret`.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Webhook' }
              examples:
                created:
                  value: { name: new-hook, url: 'https://example.com/hook', method: POST, format: native, timeout: 15s, batch_size: 1,
                      concurrency: 16, headers: [authorization], proxy: null, client_certificate: null, state: active, reason: null, failing_since: null, paused_until: null, stream: main,
                      ordering: key, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0, secret: whsec_c2VjcmV0 }
        '400':
          description: The settings are not valid. `detail` says what was expected.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                no_url:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "expected an address such as https://example.com/hook for 'url'", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '409':
          description: The name is taken, a limit of groups or webhooks is reached, the leader has no master key, or an upgrade of the cluster is not finished.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                taken:
                  value: { type: 'urn:penstock:problem:group-exists', title: A different group has this name, status: 409,
                      code: GROUP_EXISTS, detail: "expected another name: there is a group 'orders-hook' already", request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks/test:
    post:
      operationId: testEndpoint
      tags: [webhooks]
      summary: Send a sample event to an endpoint that is not saved.
      description: >-
        The members are those of a webhook's endpoint. The request waits for one minute at most, and it is signed with a secret that
        nobody else knows, so an endpoint that checks signatures rejects it.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [url]
              properties:
                url: { $ref: '#/components/schemas/WebhookUrl' }
                method: { $ref: '#/components/schemas/WebhookMethod' }
                format: { $ref: '#/components/schemas/WebhookFormat' }
                timeout: { $ref: '#/components/schemas/DurationInput' }
                batch_size: { type: integer, minimum: 1, maximum: 100 }
                concurrency: { type: integer, minimum: 1, maximum: 256 }
                headers: { $ref: '#/components/schemas/WebhookHeaders' }
                proxy: { $ref: '#/components/schemas/WebhookProxy' }
                client_certificate: { $ref: '#/components/schemas/WebhookClientCertificate' }
            examples:
              nothing: { value: { url: 'https://example.com/hook', headers: { authorization: Bearer token } } }
      responses:
        '200': { $ref: '#/components/responses/Tested' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks/{webhook}:
    parameters: [{ $ref: '#/components/parameters/Webhook' }]
    get:
      operationId: showWebhook
      tags: [webhooks]
      summary: Get a webhook. Secrets and the values of headers are never returned.
      security: [{ bearer: [admin] }, { bearer: [view] }]
      responses:
        '200':
          description: The webhook.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Webhook' }
              examples:
                shown:
                  value: { name: orders-hook, url: 'https://example.com/hook', method: POST, format: native, timeout: 15s, batch_size: 1,
                      concurrency: 16, headers: [authorization], state: active, reason: null, failing_since: null, paused_until: null, stream: main,
                      ordering: none, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0 }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '503': { $ref: '#/components/responses/Unavailable' }
    patch:
      operationId: updateWebhook
      tags: [webhooks]
      summary: Change the endpoint of a webhook. Its filter and retries are settings of the group.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                url: { $ref: '#/components/schemas/WebhookUrl' }
                method: { $ref: '#/components/schemas/WebhookMethod' }
                format: { $ref: '#/components/schemas/WebhookFormat' }
                timeout: { $ref: '#/components/schemas/DurationInput' }
                batch_size: { type: integer, minimum: 1, maximum: 100 }
                concurrency: { type: integer, minimum: 1, maximum: 256 }
                headers: { $ref: '#/components/schemas/WebhookHeaders' }
                proxy: { $ref: '#/components/schemas/WebhookProxy' }
                client_certificate: { $ref: '#/components/schemas/WebhookClientCertificate' }
                # settings: routes of a webhook
                url: { type: string, description: "URL of the endpoint, with http or https." }
                method: { enum: [POST, PUT], description: "Method of the requests." }
                format: { enum: [native, cloudevents], description: "cloudevents: each message is wrapped in a CloudEvent." }
                timeout: { $ref: '#/components/schemas/DurationInput', description: "Time limit of a request, up to 1h." }
                batch_size: { type: integer, minimum: 1, maximum: 100, description: "Maximum number of events in a request, 1 to 100. Above 1 the body is an array." }
                concurrency: { type: integer, minimum: 1, maximum: 256, description: "Maximum number of concurrent requests, 1 to 256." }
                secret: { type: string, description: "Signing secret: whsec_ and 24 to 64 bytes in base64. A new webhook without one gets a random secret." }
                headers: { type: object, maxProperties: 20, additionalProperties: { type: [string, 'null'] }, description: "Further header fields of each request. A change keeps those that it does not name, and null removes one." }
                proxy: { type: string, description: "URL of an HTTP proxy, or none. Without this, webhooks.proxy of the nodes applies." }
                client_certificate: { type: string, description: "Certificate, intermediates and key in one PEM text, for an endpoint that requires mutual TLS." }
                path: { anyOf: [{ type: string }, { type: 'null' }], description: "Expression for a path that is appended to the URL, such as '/orders/' + record.id. Null restores the default." }
                event_headers: { anyOf: [{ type: object, maxProperties: 20, additionalProperties: { type: string } }, { type: 'null' }], description: "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}. Null restores the default." }
                envelope: { anyOf: [{ enum: [auto, data] }, { type: 'null' }], description: "data: every body is an object with the array of messages in 'data', as in Sequin's batches. Null restores the default." }
                # end of settings
            examples:
              changed:
                value: { timeout: 5s, format: cloudevents, headers: { authorization: Bearer other } }
      responses:
        '200':
          description: The webhook.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Webhook' }
              examples:
                changed:
                  value: { name: orders-hook, url: 'https://example.com/hook', method: POST, format: native, timeout: 15s, batch_size: 1,
                      concurrency: 16, headers: [authorization], state: active, reason: null, failing_since: null, paused_until: null, stream: main,
                      ordering: none, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0 }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }
    delete:
      operationId: deleteWebhook
      tags: [webhooks]
      summary: Delete a webhook with its group.
      security: [{ bearer: [admin] }]
      responses:
        '204':
          description: The webhook was deleted.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks/{webhook}/pause:
    parameters: [{ $ref: '#/components/parameters/Webhook' }]
    post:
      operationId: pauseWebhook
      tags: [webhooks]
      summary: Pause a webhook. Nothing is sent until it is resumed.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The webhook.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Webhook' }
              examples:
                nothing:
                  value: { name: orders-hook, url: 'https://example.com/hook', method: POST, format: native, timeout: 15s, batch_size: 1,
                      concurrency: 16, headers: [authorization], state: paused, reason: null, failing_since: null, paused_until: null, stream: main,
                      ordering: none, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0 }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks/{webhook}/resume:
    parameters: [{ $ref: '#/components/parameters/Webhook' }]
    post:
      operationId: resumeWebhook
      tags: [webhooks]
      summary: Resume a webhook where it stopped, and send the events that wait for a retry at once.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The webhook.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Webhook' }
              examples:
                nothing:
                  value: { name: orders-hook, url: 'https://example.com/hook', method: POST, format: native, timeout: 15s, batch_size: 1,
                      concurrency: 16, headers: [authorization], state: active, reason: null, failing_since: null, paused_until: null, stream: main,
                      ordering: none, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0 }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks/{webhook}/retry-now:
    parameters: [{ $ref: '#/components/parameters/Webhook' }]
    post:
      operationId: retryWebhookNow
      tags: [webhooks]
      summary: Send the events that wait after a failed request at once.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/RetryNow' }
      responses:
        '200': { $ref: '#/components/responses/Retried' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/NotRetried' }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks/{webhook}/test:
    parameters: [{ $ref: '#/components/parameters/Webhook' }]
    post:
      operationId: testWebhook
      tags: [webhooks]
      summary: Send a sample event now.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200': { $ref: '#/components/responses/Tested' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks/{webhook}/attempts:
    parameters: [{ $ref: '#/components/parameters/Webhook' }]
    get:
      operationId: listWebhookAttempts
      tags: [webhooks]
      summary: List the last requests to the endpoint, newest first. Each new leader starts with an empty list.
      security: [{ bearer: [admin] }, { bearer: [view] }]
      parameters:
        - name: event
          in: query
          description: Return only requests with this event, given by id or offset.
          schema: { type: string }
      responses:
        '200':
          description: Up to 200 requests.
          content:
            application/json:
              schema:
                type: object
                required: [attempts]
                properties:
                  attempts: { type: array, items: { $ref: '#/components/schemas/WebhookAttempt' } }
              examples:
                all:
                  value: { attempts: [] }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks/{webhook}/rotate-secret:
    parameters: [{ $ref: '#/components/parameters/Webhook' }]
    post:
      operationId: rotateWebhookSecret
      tags: [webhooks]
      summary: Create a new signing secret. The old one is used beside it for a while.
      security: [{ bearer: [admin] }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                overlap: { $ref: '#/components/schemas/DurationInput', default: 24h, description: 'Time for which the old secret is used too, 0 to 30d.' }
            examples:
              rotated:
                value: { overlap: 1h }
      responses:
        '200':
          description: The webhook with its new signing secret. An overloaded node returns only `name` and `secret`.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Webhook' }
              examples:
                rotated:
                  value: { name: orders-hook, url: 'https://example.com/hook', method: POST, format: native, timeout: 15s, batch_size: 1,
                      concurrency: 16, headers: [authorization], state: active, reason: null, failing_since: null, paused_until: null, stream: main,
                      ordering: none, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0, secret: whsec_c2VjcmV0 }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/webhooks/{webhook}/recover:
    parameters: [{ $ref: '#/components/parameters/Webhook' }]
    post:
      operationId: recoverWebhook
      tags: [webhooks]
      summary: Deliver the dead letters since a given time again, a limited number in each request.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [since]
              properties:
                since: { type: string, format: date-time, description: Redrive only what failed for the last time then or later. }
                offset: { $ref: '#/components/schemas/OffsetInput', description: Number to start at. }
            examples:
              recovered:
                value: { since: '2026-11-21T10:00:00Z' }
      responses:
        '200':
          description: How many were redriven, and where to continue.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                required: [redriven, looked_at, next]
                properties:
                  redriven: { type: integer, minimum: 0 }
                  looked_at: { type: integer, minimum: 0 }
                  next: { $ref: '#/components/schemas/Next' }
              examples:
                recovered:
                  value: { redriven: 0, looked_at: 0, next: null }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sink-types:
    get:
      operationId: listSinkTypes
      tags: [sinks]
      summary: Describe the types of sinks and their settings, for example to build a form.
      security: [{ bearer: [admin] }, { bearer: [view] }]
      responses:
        '200':
          description: The types, and the settings that all of them have.
          content:
            application/json:
              schema:
                type: object
                required: [types, settings]
                properties:
                  types:
                    type: array
                    items:
                      type: object
                      required: [name, description, settings]
                      properties:
                        name: { type: string }
                        description: { type: string }
                        settings: { type: array, items: { $ref: '#/components/schemas/SinkSetting' } }
                  settings: { type: array, items: { $ref: '#/components/schemas/SinkSetting' } }
              examples:
                all:
                  value: { types: [], settings: [{ name: timeout, description: Time that the destination may take for a batch., kind: duration,
                      label: DURATION, default: 30s, required: false, secret: false }] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }

  /v1/sinks:
    get:
      operationId: listSinks
      tags: [sinks]
      summary: List all sinks, sorted by name.
      security: [{ bearer: [admin] }, { bearer: [view] }]
      responses:
        '200':
          description: All sinks.
          content:
            application/json:
              schema:
                type: object
                required: [sinks]
                properties:
                  sinks: { type: array, items: { $ref: '#/components/schemas/Sink' } }
              examples:
                all:
                  value: { sinks: [] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }
    post:
      operationId: createSink
      tags: [sinks]
      summary: Create a sink, a group whose messages are written to another system. It does not test the destination.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/NewSink' }
            examples:
              created:
                value: { name: new-topic, type: kafka, brokers: ['kafka.example.com:9092'], sasl: plain, user: app, password: secret,
                    filter: { tables: [public.orders] } }
              again:
                value: { name: orders-topic, type: kafka, brokers: ['kafka.example.com:9092'], sasl: plain, user: app, password: secret }
              taken:
                value: { name: orders-topic, type: kafka, brokers: ['kafka.example.com:9092'] }
              unknown_stream:
                value: { name: new-topic, type: kafka, brokers: ['kafka.example.com:9092'], stream: no-such-stream }
      responses:
        '201':
          description: The new sink.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Sink' }
              examples:
                created:
                  value: { name: new-topic, type: kafka, destination: 'kafka.example.com:9092',
                      settings: { user: app, password: true, timeout: 30s, batch_size: 1000 }, state: active, reason: null, failure: null, failing_since: null,
                      paused_until: null, gap: null, stream: main, ordering: key, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0 }
        '200':
          description: A sink with the same settings exists.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Sink' }
              examples:
                again:
                  value: { name: orders-topic, type: kafka, destination: 'kafka.example.com:9092',
                      settings: { user: app, password: true, timeout: 30s, batch_size: 1000 }, state: active, reason: null, failure: null, failing_since: null,
                      paused_until: null, gap: null, stream: main, ordering: key, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0 }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '409':
          description: The name is taken, a limit is reached, the leader has no master key, or an upgrade of the cluster is not finished.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                taken:
                  value: { type: 'urn:penstock:problem:group-exists', title: A different group has this name, status: 409, code: GROUP_EXISTS,
                      detail: "sink 'orders-topic' exists with other settings; update it, or choose another name", request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sinks/test:
    post:
      operationId: testDestination
      tags: [sinks]
      summary: Test the destination of a sink that is not saved. It takes a minute at most.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/NewSink' }
            examples:
              tested:
                value: { name: new-topic, type: kafka, brokers: ['kafka.example.com:9092'], timeout: 1s }
      responses:
        '200': { $ref: '#/components/responses/SinkTested' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sinks/{sink}:
    parameters: [{ $ref: '#/components/parameters/Sink' }]
    get:
      operationId: showSink
      tags: [sinks]
      summary: Get a sink. Secrets are never returned.
      security: [{ bearer: [admin] }, { bearer: [view] }]
      responses:
        '200': { $ref: '#/components/responses/Sink' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '503': { $ref: '#/components/responses/Unavailable' }
    patch:
      operationId: updateSink
      tags: [sinks]
      summary: Change settings of a sink or of its group. A disabled sink stays disabled until it is resumed.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/SinkChange' }
            examples:
              changed:
                value: { password: other, timeout: 1m }
      responses:
        '200':
          description: The sink.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Sink' }
              examples:
                changed:
                  value: { name: orders-topic, type: kafka, destination: 'kafka.example.com:9092',
                      settings: { user: app, password: true, timeout: 1m, batch_size: 1000 }, state: active, reason: null, failure: null, failing_since: null,
                      paused_until: null, gap: null, stream: main, ordering: key, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0 }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }
    delete:
      operationId: deleteSink
      tags: [sinks]
      summary: Delete a sink with its group. The destination keeps what it has.
      security: [{ bearer: [admin] }]
      responses:
        '204':
          description: The sink was deleted.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sinks/{sink}/pause:
    parameters: [{ $ref: '#/components/parameters/Sink' }]
    post:
      operationId: pauseSink
      tags: [sinks]
      summary: Pause a sink. Nothing is written until it is resumed.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200': { $ref: '#/components/responses/Sink' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sinks/{sink}/resume:
    parameters: [{ $ref: '#/components/parameters/Sink' }]
    post:
      operationId: resumeSink
      tags: [sinks]
      summary: Resume a paused or disabled sink, and send the events that wait for a retry at once.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200': { $ref: '#/components/responses/Sink' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sinks/{sink}/accept-gap:
    parameters: [{ $ref: '#/components/parameters/Sink' }]
    post:
      operationId: acceptSinkGap
      tags: [sinks]
      summary: End the alert `sink_gap` of a sink, until another gap reaches it.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200': { $ref: '#/components/responses/Sink' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/Changed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sinks/{sink}/test:
    parameters: [{ $ref: '#/components/parameters/Sink' }]
    post:
      operationId: testSink
      tags: [sinks]
      summary: Test the destination of a sink. The changes in the body are tried, and not saved.
      security: [{ bearer: [admin] }]
      requestBody:
        content:
          application/json:
            schema: { $ref: '#/components/schemas/SinkChange' }
            examples:
              tested:
                value: { password: other, timeout: 1s }
      responses:
        '200': { $ref: '#/components/responses/SinkTested' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/streams:
    get:
      operationId: listStreams
      tags: [streams]
      summary: List the streams that the key may read.
      security: [{ bearer: [read] }, { bearer: [view] }]
      responses:
        '200':
          description: The streams, as this node has them.
          content:
            application/json:
              schema:
                type: object
                required: [streams]
                properties:
                  streams: { type: array, items: { $ref: '#/components/schemas/Stream' } }
              examples:
                all:
                  value: { streams: [{ name: main, earliest: '0000000000000000', latest: '0000000000004711', events: 4711, bytes: 123456,
                      retention: null }] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/streams/{stream}:
    parameters: [{ $ref: '#/components/parameters/Stream' }]
    get:
      operationId: describeStream
      tags: [streams]
      summary: Get start, end, size and retention of a stream. With any parameter, read its events.
      description: |
        With a parameter, or the header `Last-Event-ID`, the answer has the events behind an offset instead. Without `live` it is one array, up to 256 KiB or one
        event, and `Stream-Next-Offset` is the `offset` to go on with. With `live` it does not end: `sse` for server-sent events, also with
        `Accept: text/event-stream`; `ndjson` for a line for each event, also with `Accept: application/x-ndjson`, unless the header gives `application/json` as much weight. With `long-poll` the
        array comes as soon as there are events, or a 204 after `wait`.

        `tables`, `actions` and `where` are those of a group's filter. Messages to queues are left out unless `actions` names `message`; with a
        token, the token's filter must name it. The server buffers 256 KiB, or one event, for a client that reads slowly.
      security: [{ bearer: [read] }, { streamToken: [] }, { bearer: [view] }]
      parameters:
        - name: offset
          in: query
          description: Read the events after this offset. `-1`, the default, is the start of the stream, `now` its end.
          schema: { type: string, pattern: '^(-0*1|now|[0-9]{1,19})$' }
          examples: { array: { value: '-1' }, filtered: { value: '-1' }, sse: { value: '-1' }, ndjson: { value: '-1' }, usual: { value: now },
              no_offset: { value: soon } }
        - name: live
          in: query
          schema: { type: string, enum: [sse, ndjson, long-poll] }
          examples: { sse: { value: sse }, ndjson: { value: ndjson }, usual: { value: long-poll } }
        - name: wait
          in: query
          description: 'Longest wait with `live=long-poll`, up to `60s`. Default: 15 seconds.'
          schema: { type: string }
          examples: { usual: { value: 1ms } }
        - name: tables
          in: query
          description: Tables as in `filter.tables` of a group, separated by commas.
          schema: { type: string }
          examples: { filtered: { value: 'public.orders,audit.*' } }
        - name: actions
          in: query
          description: Actions as in `filter.actions` of a group, separated by commas.
          schema: { type: string }
          examples: { filtered: { value: 'insert,update' } }
        - name: where
          in: query
          description: Expression as in `filter.where` of a group.
          schema: { type: string, maxLength: 4096 }
          examples: { filtered: { value: record.amount > 100 } }
        - $ref: '#/components/parameters/Transform'
        - name: cursor
          in: query
          description: The last `Stream-Cursor`, which clients of Durable Streams send for caches. The response has a greater one.
          schema: { type: string }
        - name: Last-Event-ID
          in: header
          description: Replaces `offset`. Browsers send it when they reconnect.
          schema: { type: string }
      responses:
        '200':
          description: The stream or its events, as this node has them.
          headers:
            Stream-Next-Offset: { $ref: '#/components/headers/StreamNextOffset' }
            Stream-Up-To-Date: { $ref: '#/components/headers/StreamUpToDate' }
            ETag: { description: 'Of an array, unless `offset` is `now`. A request that names it in `If-None-Match` gets a 304.', schema: { type: string } }
          content:
            application/json:
              schema:
                oneOf:
                  - { $ref: '#/components/schemas/Stream' }
                  - { $ref: '#/components/schemas/Events' }
              examples:
                described:
                  value: { name: main, earliest: '0000000000000000', latest: '0000000000004711', events: 4711, bytes: 123456,
                      retention: { time: 604800s, bytes: 21474836480, hold_bytes: 42949672960 } }
                array:
                  value: [{ id: 01J5BCFR8F8DBJDXAQ5YJPZ6VY, offset: '0000000000004711', action: message, record: { prefix: app,
                      content: hello, transactional: true }, changes: {}, unchanged: [], metadata: { stream: main, database: shop,
                      schema: null, table: null, key: null, commit_lsn: 0/16B3748, commit_ordinal: 0,
                      commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } }]
                filtered:
                  value: [{ id: 01J5BCFR8F8DBJDXAQ5YJPZ6VY, offset: '0000000000004711', action: insert, record: { id: 42 },
                      changes: {}, unchanged: [], metadata: { stream: main, database: shop, schema: public, table: orders,
                      key: { id: 42 }, commit_lsn: 0/16B3748, commit_ordinal: 0,
                      commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } }]
            text/event-stream:
              schema:
                type: string
                description: |
                  Each `data` event is an array of events (`#/components/schemas/Events`), each `control` event an object with `streamNextOffset`. The `id` of both is the
                  offset to go on with.
              examples:
                sse:
                  value: "retry: 500\n\nid: 0000000000004711\nevent: data\ndata: [{…}]\n\nid: 0000000000004711\nevent: control\ndata: {\"streamNextOffset\":\"0000000000004711\",\"streamCursor\":\"3341160\",\"upToDate\":true}\n\n"
            application/x-ndjson:
              schema: { type: string, description: 'An event (`#/components/schemas/Event`) in each line. Empty lines keep the connection alive.' }
              examples:
                ndjson: { value: "{…}\n" }
        '204':
          description: No event came in time, with `live=long-poll`.
          headers:
            Stream-Next-Offset: { $ref: '#/components/headers/StreamNextOffset' }
            Stream-Up-To-Date: { $ref: '#/components/headers/StreamUpToDate' }
        '400':
          description: The offset is not valid or beyond the end of the stream, or the filter is not valid. `detail` says what was expected.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                no_offset:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: 'expected an offset, …', request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }
    patch:
      operationId: updateStream
      tags: [streams]
      summary: Set the retention of a stream. It replaces all limits; `null` keeps all events.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [retention]
              properties:
                retention:
                  type: [object, 'null']
                  additionalProperties: false
                  properties:
                    time: { $ref: '#/components/schemas/DurationInput', description: Time for which events are kept. }
                    bytes: { $ref: '#/components/schemas/SizeInput', description: 'Maximum size of the events, as one node stores them.' }
                    hold_bytes: { $ref: '#/components/schemas/SizeInput',
                        description: 'Up to which groups with `"retention":"hold"` are waited for.' }
                    disk_share: { type: integer, minimum: 1, maximum: 90,
                        description: 'Percent of the smallest disk from which on the oldest events that every group has acknowledged are deleted. Needs feature level 5.' }
            examples:
              limited:
                value: { retention: { time: 7d, bytes: 20GiB, hold_bytes: 40GiB } }
              unlimited:
                value: { retention: null }
              unnamed:
                value: {}
      responses:
        '200':
          description: The stream.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Stream' }
              examples:
                limited:
                  value: { name: main, earliest: '0000000000000000', latest: '0000000000004711', events: 4711, bytes: 123456,
                      retention: { time: 604800s, bytes: 21474836480, hold_bytes: 42949672960 } }
                unlimited:
                  value: { name: main, earliest: '0000000000000000', latest: '0000000000004711', events: 4711, bytes: 123456, retention: null }
        '400':
          description: The retention is not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                unnamed:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "the member 'retention' is missing; null keeps everything", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '503': { $ref: '#/components/responses/Unavailable' }
    delete:
      operationId: deleteStream
      tags: [streams]
      summary: Delete a stream with its events. A new source can then have its name.
      security: [{ bearer: [admin] }]
      responses:
        '204':
          description: The stream was deleted.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '409':
          description: A source still writes to the stream, or groups still read it.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                in_use:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: "the source 'main' stands in each node's penstock.yaml and is read into this stream",
                      request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/streams/{stream}/tokens:
    parameters: [{ $ref: '#/components/parameters/Stream' }]
    post:
      operationId: createStreamToken
      tags: [streams]
      summary: Create a token with which a browser can read the stream for a limited time.
      description: Pass it as the parameter `token` of `GET /v1/streams/{stream}`. No other request accepts it.
      security: [{ bearer: [read] }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                expires_in: { $ref: '#/components/schemas/DurationInput', description: 'Lifetime of the token, up to a day. Default: 10 minutes.' }
                filter: { $ref: '#/components/schemas/Filter', description: Filter of the events that the token can read. }
                transform: { $ref: '#/components/schemas/Transform', description: What the token shows of each event. }
            examples:
              created:
                value: { expires_in: 1h, filter: { tables: [public.orders], where: record.id == 1 } }
              too_long:
                value: { expires_in: 2d }
      responses:
        '201':
          description: The token. It is not stored.
          content:
            application/json:
              schema:
                type: object
                required: [token, expires_at]
                properties:
                  token: { type: string }
                  expires_at: { $ref: '#/components/schemas/Time' }
                  warnings: { $ref: '#/components/schemas/FilterWarnings' }
              examples:
                created:
                  value: { token: orders-app.eyJzdHJlYW0iOiJtYWluIn0.c2lnbmF0dXJl, expires_at: '2026-11-21T11:00:00Z' }
        '400':
          description: The filter, the transform or the time is not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                too_long:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "expected a duration of at most 86400s for 'expires_in'", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/streams/{stream}/events:
    parameters: [{ $ref: '#/components/parameters/Stream' }]
    get:
      operationId: readEvents
      tags: [streams]
      summary: Read or search events, in either direction. An event has the same bytes on every node, at any time.
      description: >-
        Messages to a queue are left out unless the key may receive from that queue. Continue with `next`. A request with any parameter
        besides `offset`, `limit` and `wait` is a search: it stops after about half a second, and `scan` says what it has covered.
      security: [{ bearer: [read] }]
      parameters:
        - name: offset
          in: query
          description: 'Offset of the first event. Default: the oldest event, or the newest with `order=desc`. Below the oldest the status is 410; beyond the end of the stream the request waits.'
          schema: { $ref: '#/components/schemas/OffsetInput' }
          examples: { from_an_offset: { value: '0000000000000000' }, no_offset: { value: soon } }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
          examples: { from_an_offset: { value: 2 }, newest_first: { value: 1 } }
        - name: wait
          in: query
          description: Longest wait for the first event, 0 to 60s. A search waits only until the stream grows, and cannot wait with `order=desc`.
          schema: { $ref: '#/components/schemas/DurationInput', default: 0 }
          examples: { from_an_offset: { value: 5s } }
        - $ref: '#/components/parameters/Order'
        - name: time
          in: query
          description: Start at the first event that was committed at or after this time; with `order=desc`, at the last one up to it.
          schema: { type: string, format: date-time }
        - name: lsn
          in: query
          description: The same for a commit LSN in the current epoch. Only one of `offset`, `time` and `lsn` may be given.
          schema: { $ref: '#/components/schemas/Lsn' }
        - name: tables
          in: query
          description: Tables or patterns, separated by commas.
          schema: { type: string }
          examples: { newest_first: { value: public.orders } }
        - name: actions
          in: query
          description: Actions, separated by commas.
          schema: { type: string }
          examples: { newest_first: { value: 'insert,update' } }
        - name: where
          in: query
          description: An expression. An event on which it fails is listed with `filter_error`.
          schema: { type: string }
          examples: { newest_first: { value: 'record.status == "paid"' } }
        - $ref: '#/components/parameters/Preview'
        - $ref: '#/components/parameters/Transform'
      responses:
        '200':
          description: Up to 4 MiB of events. Unless the request is a search, the list is empty only at the end of what this node has.
          content:
            application/json:
              schema:
                type: object
                required: [events, next]
                properties:
                  events: { type: array, items: { $ref: '#/components/schemas/Event' } }
                  next: { type: [string, 'null'], pattern: '^[0-9]{16,19}$', description: 'Offset of the next request. Null only with `order=desc`, at the oldest event.' }
                  scan: { $ref: '#/components/schemas/Scan' }
              examples:
                from_an_offset:
                  value: { events: [{ id: 01J5BCFR8F8DBJDXAQ5YJPZ6VY, offset: '0000000000004711', action: message, record: { prefix: app,
                      content: hello, transactional: true }, changes: {}, unchanged: [], metadata: { stream: main, database: shop,
                      schema: null, table: null, key: null, commit_lsn: 0/16B3748, commit_ordinal: 0,
                      commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } }], next: '0000000000004712' }
                newest_first:
                  value: { events: [{ id: 01HF7YAT00002000000000001A, offset: '0000000000000042', action: update, record: { id: 1, status: paid }, changes: {},
                      unchanged: [], metadata: { stream: main, database: shop, schema: public, table: orders, key: { id: 1 },
                      commit_lsn: 0/16B3748, commit_ordinal: 0, commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } }], next: '0000000000000041',
                      scan: { from: '0000000000000042', to: '0000000000004712', complete: false, earliest: '0000000000000000', end: '0000000000004712' } }
        '400':
          description: The offset, limit or wait is not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                no_offset:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: 'expected an offset, …', request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/streams/{stream}/events/{event}:
    parameters: [{ $ref: '#/components/parameters/Stream' }, { $ref: '#/components/parameters/Event' }]
    get:
      operationId: showEvent
      tags: [streams]
      summary: Get one event.
      security: [{ bearer: [read] }]
      parameters: [{ $ref: '#/components/parameters/Preview' }, { $ref: '#/components/parameters/Transform' }]
      responses:
        '200':
          description: The event, whole unless the request asks for a preview.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Event' }
              examples:
                shown:
                  value: { id: 01HF7YAT00002000000000001A, offset: '0000000000000042', action: update, record: { id: 1, status: paid }, changes: {},
                      unchanged: [], metadata: { stream: main, database: shop, schema: public, table: orders, key: { id: 1 },
                      commit_lsn: 0/16B3748, commit_ordinal: 0, commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownEvent' }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/streams/{stream}/events/{event}/transaction:
    parameters: [{ $ref: '#/components/parameters/Stream' }, { $ref: '#/components/parameters/Event' }]
    get:
      operationId: readTransaction
      tags: [streams]
      summary: List the events that were committed together with an event, oldest first.
      security: [{ bearer: [read] }]
      parameters:
        - name: offset
          in: query
          description: Offset to start at. Use `next` of the previous response.
          schema: { $ref: '#/components/schemas/OffsetInput' }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
          examples: { first_page: { value: 1 } }
        - $ref: '#/components/parameters/Preview'
        - $ref: '#/components/parameters/Transform'
      responses:
        '200':
          description: Up to 4 MiB of the events, and the extent of the transaction.
          content:
            application/json:
              schema:
                type: object
                required: [events, next, scan, transaction]
                properties:
                  events: { type: array, items: { $ref: '#/components/schemas/Event' } }
                  next: { $ref: '#/components/schemas/Next' }
                  scan: { $ref: '#/components/schemas/Scan' }
                  transaction:
                    type: object
                    required: [commit_lsn, from, to, events, whole]
                    properties:
                      commit_lsn: { $ref: '#/components/schemas/Lsn' }
                      from: { $ref: '#/components/schemas/Offset' }
                      to: { $ref: '#/components/schemas/Offset', description: The offset after its last event. }
                      events: { type: integer, minimum: 1 }
                      whole: { type: boolean, description: 'False if retention has deleted its first events, or its last ones are not stored yet.' }
              examples:
                first_page:
                  value: { events: [{ id: 01HF7YAT00002000000000001A, offset: '0000000000000042', action: update, record: { id: 1, status: paid }, changes: {},
                      unchanged: [], metadata: { stream: main, database: shop, schema: public, table: orders, key: { id: 1 },
                      commit_lsn: 0/16B3748, commit_ordinal: 0, commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } }], next: '0000000000000043',
                      scan: { from: '0000000000000042', to: '0000000000000043', complete: false, earliest: '0000000000000000', end: '0000000000004712' },
                      transaction: { commit_lsn: 0/16B3748, from: '0000000000000042', to: '0000000000000047', events: 5, whole: true } }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownEvent' }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/streams/{stream}/rows:
    parameters: [{ $ref: '#/components/parameters/Stream' }]
    get:
      operationId: readRowHistory
      tags: [streams]
      summary: List the events of one row, newest first, with what each update has changed.
      description: The search stops after about half a second. Repeat the request with `next` as `cursor` until that is null.
      security: [{ bearer: [read] }]
      parameters:
        - name: table
          in: query
          required: true
          description: The table. Without a schema it is the one in `public`, or else the only one with that name.
          schema: { type: string, maxLength: 260 }
          examples: { of_a_row: { value: orders }, unknown_stream: { value: orders }, no_key: { value: orders } }
        - name: key
          in: query
          required: true
          description: 'The value of the key. For several columns `7,42`, `tenant=7,id=42`, or the JSON of `metadata.key`.'
          schema: { type: string, maxLength: 4096 }
          examples: { of_a_row: { value: '1' }, unknown_stream: { value: '1' }, no_key: { value: '1' } }
        - name: cursor
          in: query
          description: The member `next` of the previous response. Any node accepts it.
          schema: { type: string }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
        - $ref: '#/components/parameters/Preview'
      responses:
        '200':
          description: The versions that this request has found. The list can be empty without being the last.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/RowHistory' }
              examples:
                of_a_row:
                  value: { table: public.orders, key_columns: [id], versions: [{ event: { id: 01HF7YAT00002000000000001A, offset: '0000000000000042', action: update, record: { id: 1, status: paid }, changes: {},
                      unchanged: [], metadata: { stream: main, database: shop, schema: public, table: orders, key: { id: 1 },
                      commit_lsn: 0/16B3748, commit_ordinal: 0, commit_timestamp: '2026-11-21T10:00:00.123456Z', xid: 565 } } }],
                      revised: [], similar_keys: [], next: null,
                      scan: { from: '0000000000000000', to: '0000000000004712', complete: true, earliest: '0000000000000000', end: '0000000000004712' } }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404':
          description: The stream does not exist, or its source has never published the table (`NOT_FOUND`).
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                unknown_stream:
                  value: { type: 'urn:penstock:problem:unknown-stream', title: No such stream, status: 404, code: UNKNOWN_STREAM,
                      detail: "there is no stream 'no-such-stream'", request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/streams/{stream}/events/{event}/trace:
    parameters: [{ $ref: '#/components/parameters/Stream' }, { $ref: '#/components/parameters/Event' }]
    get:
      operationId: traceEvent
      tags: [streams]
      summary: 'Trace an event: its position at the source and in the log, and its state in each group that the key may see.'
      security: [{ bearer: [read] }, { bearer: [view] }]
      parameters:
        - name: group
          in: query
          description: Only the group with this name.
          schema: { type: string }
          examples: { dead: { value: orders-worker } }
        - name: search
          in: query
          description: Only groups whose names contain this text, in any case.
          schema: { type: string }
        - name: state
          in: query
          description: Only groups in one of these states, separated by commas.
          schema: { type: string }
          examples: { dead: { value: 'dying,dead' } }
        - name: after
          in: query
          description: The member `next` of the previous response.
          schema: { type: string }
        - name: limit
          in: query
          description: 'Number of groups. Default: all.'
          schema: { type: integer, minimum: 1, maximum: 1000 }
      responses:
        '200':
          description: The event, its positions and its groups.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Trace' }
              examples:
                in_flight:
                  value:
                    id: 01HF7YAT00002000000000001A
                    stream: main
                    offset: '0000000000000042'
                    table: public.orders
                    action: update
                    position: { epoch: 1, commit_lsn: 0/16B3748, commit_ordinal: 0 }
                    committed_at: '2026-11-21T10:00:00.123456Z'
                    appended_at: '2026-11-21T10:00:00.130Z'
                    log_index: 911
                    batch: { offset: '0000000000000040', events: 12 }
                    groups:
                      - { group: orders-worker, state: in_flight, delivery_count: 3, first_delivered_at: '2026-11-21T10:00:01.5Z',
                          last_delivered_at: '2026-11-21T10:04:02.5Z', ends_in: 12500ms, ends_at: '2026-11-21T10:04:20Z' }
                dead:
                  value:
                    id: 01HF7YAT00002000000000001A
                    stream: main
                    offset: '0000000000000042'
                    table: public.orders
                    action: update
                    position: { epoch: 1, commit_lsn: 0/16B3748, commit_ordinal: 0 }
                    committed_at: '2026-11-21T10:00:00.123456Z'
                    appended_at: '2026-11-21T10:00:00.130Z'
                    log_index: 911
                    batch: { offset: '0000000000000040', events: 12 }
                    groups:
                      - { group: orders-worker, state: dead, reason: max_deliveries, delivery_count: 5, first_delivered_at: '2026-11-21T10:00:01.5Z',
                          last_delivered_at: '2026-11-21T10:04:02Z', died_at: '2026-11-21T10:04:32.1Z' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownEvent' }
        '410': { $ref: '#/components/responses/Trimmed' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/filters/test:
    post:
      operationId: testFilter
      tags: [streams]
      summary: Test a filter on the newest events of a stream.
      security: [{ bearer: [read] }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                stream: { $ref: '#/components/schemas/Name' }
                filter: { $ref: '#/components/schemas/Filter' }
                mode: { enum: [changes, rows], default: changes }
                key_columns: { type: object, additionalProperties: { type: array, items: { type: string } }, description: 'As of a group, for the warnings.' }
                transform: { $ref: '#/components/schemas/Transform', description: 'As of a group, for the warnings.' }
                last: { type: integer, minimum: 1, maximum: 10000, default: 1000 }
                preview: { $ref: '#/components/schemas/PreviewBytes' }
            examples:
              tried:
                value: { stream: main, filter: { tables: [public.orders], where: 'record.amount > 100' }, last: 1000 }
              misspelt:
                value: { filter: { where: 'recrod.amount > 100' } }
              unknown_stream:
                value: { stream: no-such-stream }
      responses:
        '200':
          description: The first 100 events that match, and counts. `complete` is false if the time limit of one second was reached.
          content:
            application/json:
              schema:
                type: object
                required: [stream, from, to, complete, matched, not_matched, failed, matches]
                properties:
                  stream: { $ref: '#/components/schemas/Name' }
                  from: { $ref: '#/components/schemas/Offset' }
                  to: { $ref: '#/components/schemas/Offset' }
                  complete: { type: boolean }
                  matched: { type: integer, minimum: 0 }
                  not_matched: { type: integer, minimum: 0 }
                  failed: { type: integer, minimum: 0, description: Events that would be delivered because the expression fails on them. }
                  warnings: { $ref: '#/components/schemas/FilterWarnings' }
                  needs_full_identity: { $ref: '#/components/schemas/NeedsFullIdentity' }
                  matches:
                    type: array
                    maxItems: 100
                    items:
                      type: object
                      required: [offset, event]
                      properties:
                        offset: { $ref: '#/components/schemas/Offset' }
                        filter_error: { type: string }
                        event: { $ref: '#/components/schemas/Event' }
              examples:
                tried:
                  value: { stream: main, from: '0000000000000000', to: '0000000000001000', complete: true, matched: 12, not_matched: 985,
                      failed: 3, matches: [] }
        '400':
          description: The filter is not valid. `detail` says where, and what was expected.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                misspelt:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "line 1, column 1: unknown name 'recrod', did you mean 'record'? …", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/transforms/test:
    post:
      operationId: testTransform
      tags: [streams]
      summary: Show stored events beside what a transform makes of them.
      security: [{ bearer: [read] }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                stream: { $ref: '#/components/schemas/Name' }
                transform: { $ref: '#/components/schemas/Transform' }
                filter: { $ref: '#/components/schemas/Filter' }
                offset: { $ref: '#/components/schemas/OffsetInput', description: 'The first event. Default: the newest events.' }
                limit: { type: integer, minimum: 1, maximum: 100, default: 10 }
                preview: { $ref: '#/components/schemas/PreviewBytes' }
            examples:
              tried:
                value: { stream: main, transform: { exclude: { '*.*': [password_hash] } }, limit: 2 }
              misspelt:
                value: { transform: { exlude: { public.users: [password_hash] } } }
              unknown_stream:
                value: { stream: no-such-stream }
      responses:
        '200':
          description: The events that the filter selects, in the order of their offsets. The search for them stops after about half a second.
          content:
            application/json:
              schema:
                type: object
                required: [stream, results, scan, warnings]
                properties:
                  stream: { $ref: '#/components/schemas/Name' }
                  results:
                    type: array
                    maxItems: 100
                    items:
                      type: object
                      required: [offset, input]
                      properties:
                        offset: { $ref: '#/components/schemas/Offset' }
                        input: { $ref: '#/components/schemas/Event' }
                        output: { description: 'The message, which may be any JSON value. Missing if the transform has failed.' }
                        error: { type: string, description: Why the transform has failed. }
                  scan: { $ref: '#/components/schemas/Scan' }
                  warnings: { type: array, items: { type: string }, description: Sentences for people about the filter and the transform. }
                  needs_full_identity: { $ref: '#/components/schemas/NeedsFullIdentity' }
              examples:
                tried:
                  value: { stream: main, results: [], warnings: [], scan: { from: '0000000000000000', to: '0000000000000000', complete: true,
                      earliest: '0000000000000000', end: '0000000000000000' } }
        '400':
          description: The transform or the filter is not valid, or the transform has a mistyped name.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                misspelt:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "unknown member 'transform.exlude'; did you mean exclude? …", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/me:
    get:
      operationId: describeOwnKey
      tags: [keys]
      summary: Show the id and the scopes of the key of this request.
      security: [{ bearer: [monitor] }, { bearer: [view] }, { bearer: [consume] }, { bearer: [read] }, { bearer: [send] }, { bearer: [admin] }]
      responses:
        '200':
          description: The key.
          content:
            application/json:
              schema:
                type: object
                required: [id, scopes]
                properties:
                  id: { type: string }
                  scopes: { type: array, items: { $ref: '#/components/schemas/Scope' } }
              examples:
                own:
                  value: { id: orders-app, scopes: ['consume:orders-*', 'read:main'] }
        '401': { $ref: '#/components/responses/Unauthenticated' }

  /v1/resources:
    get:
      operationId: exportResources
      tags: [resources]
      summary: Export all resources, without defaults and with `true` in place of each secret.
      security: [{ bearer: [admin] }]
      responses:
        '200':
          description: The document.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Resources' }
              examples:
                all:
                  value: { streams: [{ name: main, retention: {} }] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/resources/plan:
    post:
      operationId: planResources
      tags: [resources]
      summary: Compare a document with the cluster, and change nothing.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [resources]
              properties:
                resources: { $ref: '#/components/schemas/Resources' }
                prune: { type: boolean, default: false, description: Delete the resources that the document does not have. }
            examples:
              one_queue:
                value: { resources: { queues: [{ name: invoices }] } }
      responses:
        '200':
          description: The changes, or else the problems of the document.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ResourcePlan' }
              examples:
                one_queue:
                  value: { changes: [{ action: create, kind: queue, name: invoices, key: 'queues[0]', effects: [],
                      members: [{ name: stream, secret: false, to: main }] }], unlisted: [], problems: [], warnings: [] }
        '400':
          description: The request has no document.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
        '409':
          description: The upgrade of the cluster is not finished.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/resources/apply:
    post:
      operationId: applyResources
      tags: [resources]
      summary: Give the cluster the resources of a document.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [resources]
              properties:
                resources: { $ref: '#/components/schemas/Resources' }
                prune: { type: boolean, default: false, description: Delete the resources that the document does not have. }
                allow_replace: { type: boolean, default: false, description: Allow changes by which a group loses its position. }
            examples:
              one_queue:
                value: { resources: { queues: [{ name: emails }] } }
      responses:
        '200':
          description: The changes that were made.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ResourcePlan' }
              examples:
                one_queue:
                  value: { changes: [{ action: create, kind: queue, name: emails, key: 'queues[0]', effects: [],
                      members: [{ name: stream, secret: false, to: main }] }], unlisted: [], problems: [], warnings: [] }
        '400':
          description: The document has problems.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
        '409':
          description: A group would lose its position, or the cluster has refused a change.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/keys:
    get:
      operationId: listKeys
      tags: [keys]
      summary: List all keys of the configuration and of the cluster, without secrets.
      security: [{ bearer: [admin] }, { bearer: [view] }]
      responses:
        '200':
          description: All keys.
          content:
            application/json:
              schema:
                type: object
                required: [keys]
                properties:
                  keys: { type: array, items: { $ref: '#/components/schemas/Key' } }
              examples:
                all:
                  value: { keys: [{ id: ops, origin: configuration, state: active, scopes: [admin] }, { id: orders-app, origin: cluster,
                      state: active, scopes: ['consume:orders-*', 'read:main'], created_at: '2026-11-21T10:00:00Z',
                      changed_at: '2026-11-21T10:00:00Z' }] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }
    post:
      operationId: createKey
      tags: [keys]
      summary: Create a key. Only this response has its secret.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [scopes]
              properties:
                id: { $ref: '#/components/schemas/KeyId', description: 'Default: an id made by the cluster.' }
                scopes: { type: array, minItems: 1, maxItems: 100, items: { $ref: '#/components/schemas/Scope' } }
            examples:
              made:
                value: { scopes: ['consume:orders-*', 'read:main'] }
              taken:
                value: { id: orders-app, scopes: [monitor] }
              no_such_scope:
                value: { scopes: ['write:main'] }
      responses:
        '201':
          description: The key with its secret.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/IssuedKey' }
              examples:
                made:
                  value: { id: k7f3, secret: c2VjcmV0, token: k7f3.c2VjcmV0, scopes: ['consume:orders-*', 'read:main'] }
        '400':
          description: The settings of the key are not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                no_such_scope:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400,
                      code: INVALID_REQUEST, detail: "expected admin, monitor, … in 'scopes'", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '409':
          description: The id is or was in use, there are too many keys, or the master key is missing.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                taken:
                  value: { type: 'urn:penstock:problem:key-exists', title: A key has this id, status: 409, code: KEY_EXISTS,
                      detail: "the key 'orders-app' exists", request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/keys/{key}/rotate:
    parameters: [{ $ref: '#/components/parameters/Key' }]
    post:
      operationId: rotateKey
      tags: [keys]
      summary: Create a new secret for a key. The old one stays valid for a while.
      security: [{ bearer: [admin] }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                overlap: { $ref: '#/components/schemas/DurationInput',
                    description: 'How long the old secret stays good: 12h unless told otherwise, 0 to 30d.' }
            examples:
              rotated:
                value: { overlap: 1h }
      responses:
        '200':
          description: The key with its new secret.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/IssuedKey' }
              examples:
                rotated:
                  value: { id: orders-app, secret: c2VjcmV0, token: orders-app.c2VjcmV0, scopes: ['consume:orders-*', 'read:main'],
                      previous_valid_for: 3600s }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownKey' }
        '409': { $ref: '#/components/responses/KeyChanged' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/keys/{key}:
    parameters: [{ $ref: '#/components/parameters/Key' }]
    delete:
      operationId: revokeKey
      tags: [keys]
      summary: Revoke a key, or only its secret before the last rotation.
      security: [{ bearer: [admin] }]
      parameters:
        - name: secret
          in: query
          schema: { enum: [previous] }
          examples: { previous: { value: previous } }
      responses:
        '204':
          description: The key or secret is revoked. Repeating the request is no error.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownKey' }
        '409': { $ref: '#/components/responses/KeyChanged' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/audit:
    get:
      operationId: listAudit
      tags: [keys]
      summary: List administrative changes and denied requests of all nodes that respond, newest first.
      security: [{ bearer: [admin] }, { bearer: [view] }]
      parameters:
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
          examples: { usual: { value: 1 } }
        - name: key
          in: query
          description: Return only entries of this key.
          schema: { type: string }
        - name: outcome
          in: query
          schema: { enum: [allowed, denied] }
        - name: administrative
          in: query
          description: Return only changes by keys with the scope `admin`, without new tokens. Nodes before version 0.2.0 do not answer this.
          schema: { type: boolean, default: false }
        - { name: since, in: query, description: Return only entries from this time on., schema: { $ref: '#/components/schemas/Time' } }
        - { name: until, in: query, description: Return only entries before this time., schema: { $ref: '#/components/schemas/Time' } }
        - { name: cursor, in: query, description: The member `next` of the previous page., schema: { type: string } }
      responses:
        '200':
          description: The entries, and the nodes that did not respond.
          content:
            application/json:
              schema:
                type: object
                required: [entries, unanswered]
                properties:
                  entries: { type: array, items: { $ref: '#/components/schemas/AuditEntry' } }
                  unanswered: { type: array, items: { type: string } }
                  next: { type: [string, 'null'], description: '`cursor` of the next older page, which may be empty; null if this page is not full.' }
              examples:
                usual:
                  value: { entries: [{ at: '2026-11-21T10:00:00.123456Z', node: n1, outcome: allowed, status: 201, key: ops, operation: POST /v1/keys,
                      object: orders-app, address: 10.0.0.7, request_id: 9f0c2c1e-7f52-4c3e-9a0b-0d6b7c1c9a55 }], unanswered: [] }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources:
    get:
      operationId: listSources
      tags: [sources]
      summary: List the sources, the databases that are read.
      security: [{ bearer: [monitor] }, { bearer: [view] }]
      responses:
        '200':
          description: All sources.
          content:
            application/json:
              schema:
                type: object
                required: [sources]
                properties:
                  sources: { type: array, items: { $ref: '#/components/schemas/Source' } }
              examples:
                all:
                  value: { sources: [{ name: main, stream: main, database: shop, slot: penstock_main, publication: penstock, phase: ready, state: streaming, code: ok,
                      detail: null, stop_reason: null, epoch: 1, timeline: 1, last_commit_lsn: 0/16B3748, confirmed_lsn: 0/16B3800, durable_lsn: 0/16B3800, lag_bytes: 0 }] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }
    post:
      operationId: addSource
      tags: [sources]
      summary: Add a source. Its changes go into a stream with the same name.
      description: >-
        The database is checked first; one that cannot be read is not added. If the source exists already, what the request names is changed,
        and the rest stays. Database, slot and publication have to stay the same once it was reached.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name, url]
              properties:
                name: { $ref: '#/components/schemas/Name' }
                url: { $ref: '#/components/schemas/ConnectionString' }
                password: { type: string, description: Stored encrypted with the master key; no response and no log has it. }
                password_file: { type: string, description: 'Instead of `password`: name of a file in `node.secrets_dir` of each node.' }
                slot: { type: string, pattern: '^[a-z0-9_]{1,63}$', description: 'Adopted if it exists and is unused. Default: a new slot, `penstock_` and the name of the source.' }
                publication: { type: string, pattern: '^[A-Za-z0-9_]{1,63}$', default: penstock }
                tables: { type: array, maxItems: 1000, items: { type: string }, description: 'Tables of the publication, if it does not exist and has to be created.' }
                # settings: new source
                numeric: { enum: [string, number], default: "string", description: "Format of numeric values. A string keeps every digit in every parser." }
                bigint: { enum: [number, text, safe], default: "number", description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53." }
                # end of settings
            examples:
              added:
                value: { name: crm, url: 'postgresql://penstock@db.example:5432/crm', password: not-in-any-answer }
              again:
                value: { name: crm, url: 'postgresql://penstock@db.example:5432/crm', password: not-in-any-answer }
              no_user:
                value: { name: crm, url: 'postgresql://db.example:5432/crm' }
              configured:
                value: { name: main, url: 'postgresql://penstock@db.example:5432/crm' }
      responses:
        '200':
          description: The source exists already. Its new settings are used.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Source' }
              examples:
                again:
                  value: { name: crm, stream: crm, database: crm, slot: penstock_crm, publication: penstock, phase: intent, state: connecting, code: ok,
                      detail: null, stop_reason: null, epoch: 1, timeline: 0, last_commit_lsn: 0/0, confirmed_lsn: 0/0, durable_lsn: 0/0, lag_bytes: 0 }
        '201':
          description: The source was added, and is read from now on.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Source' }
              examples:
                added:
                  value: { name: crm, stream: crm, database: crm, slot: penstock_crm, publication: penstock, phase: intent, state: connecting, code: ok,
                      detail: null, stop_reason: null, epoch: 1, timeline: 0, last_commit_lsn: 0/0, confirmed_lsn: 0/0, durable_lsn: 0/0, lag_bytes: 0 }
        '400':
          description: The settings of the source are not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                no_user:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400, code: INVALID_REQUEST,
                      detail: "expected postgresql://user:password@host:port/database as 'url', but it names no user", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '409':
          description: The database cannot be read, the slot cannot be adopted, or another source has this name. Nothing was changed.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                configured:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: "the source 'main' stands in each node's penstock.yaml", request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    get:
      operationId: describeSource
      tags: [sources]
      summary: Get the state of a source.
      description: The leader responds. Without a leader the response has what this node knows.
      security: [{ bearer: [monitor] }, { bearer: [view] }]
      responses:
        '200':
          description: The source.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Source' }
              examples:
                usual:
                  value: { name: main, stream: main, database: shop, slot: penstock_main, publication: penstock, phase: ready, state: streaming, code: ok,
                      detail: null, stop_reason: null, epoch: 1, timeline: 1, last_commit_lsn: 0/16B3748, confirmed_lsn: 0/16B3800, durable_lsn: 0/16B3800, lag_bytes: 0 }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '503': { $ref: '#/components/responses/Unavailable' }
    patch:
      operationId: updateSource
      tags: [sources]
      summary: Change an added source. What is not named stays.
      description: The database is checked first. The source connects again, and continues at its position.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                url: { $ref: '#/components/schemas/ConnectionString' }
                password: { type: string, description: Replaces the password or its file. }
                password_file: { type: string, description: 'Instead of `password`: name of a file in `node.secrets_dir` of each node.' }
                tables: { type: array, maxItems: 1000, items: { type: string }, description: Those that the publication lacks are added to it. }
                # settings: change of a source
                numeric: { anyOf: [{ enum: [string, number] }, { type: 'null' }], description: "Format of numeric values. A string keeps every digit in every parser. Null restores the default." }
                bigint: { anyOf: [{ enum: [number, text, safe] }, { type: 'null' }], description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53. Null restores the default." }
                # end of settings
            examples:
              changed: { value: { bigint: safe } }
              configured: { value: { bigint: safe } }
      responses:
        '200':
          description: The source after the change.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Source' }
              examples:
                changed:
                  value: { name: crm, stream: crm, database: crm, slot: penstock_crm, publication: penstock, phase: intent, state: connecting, code: ok,
                      detail: null, stop_reason: null, epoch: 1, timeline: 0, last_commit_lsn: 0/0, confirmed_lsn: 0/0, durable_lsn: 0/0, lag_bytes: 0 }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409':
          description: The database cannot be read with these settings, or the source is in the nodes' configuration. Nothing was changed.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                configured:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: "the source 'main' stands in each node's penstock.yaml", request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }
    delete:
      operationId: removeSource
      tags: [sources]
      summary: Remove an added source. Its stream stays, and so does its slot unless `drop` is set.
      description: If it is added again, it continues where it stopped. If its slot is gone by then, a gap is recorded.
      security: [{ bearer: [admin] }]
      parameters:
        - name: drop
          in: query
          description: Also drop slot and publication in the database, unless somebody else may use them.
          schema: { type: boolean, default: false }
          examples: { dropped: { value: true } }
      responses:
        '200':
          description: The source was removed.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                required: [stream, slot_dropped, detail]
                properties:
                  stream: { $ref: '#/components/schemas/Name' }
                  slot: { type: string }
                  slot_dropped: { type: boolean }
                  publication: { type: string }
                  publication_dropped: { type: boolean }
                  detail: { type: [string, 'null'], description: 'What stays in the database and why, one line each.' }
              examples:
                removed:
                  value: { stream: crm, slot: penstock_crm, slot_dropped: false, publication: penstock, publication_dropped: false,
                      detail: "slot 'penstock_crm' stays, because dropping it was not asked for" }
                dropped:
                  value: { stream: crm, slot: penstock_crm, slot_dropped: true, publication: penstock, publication_dropped: false,
                      detail: "publication 'penstock' stays, because source 'main' uses it" }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409':
          description: The source is part of the nodes' configuration, or its slot cannot be dropped now. It is then paused, and nothing else was changed.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                configured:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: "the source 'main' stands in each node's penstock.yaml", request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/pause:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: pauseSource
      tags: [sources]
      summary: Pause a source. Nothing is lost, because its slot keeps the WAL.
      description: Postgres keeps the WAL on its disk, up to `max_slot_wal_keep_size`. `/health/sources` does not report a paused source as a failure, unless its slot is lost.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The source is paused.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Source' }
              examples:
                nothing:
                  value: { name: main, stream: main, database: shop, slot: penstock_main, publication: penstock, phase: ready, state: paused, code: paused,
                      detail: "paused by an operator: nothing is lost, slot 'penstock_main' keeps the WAL", stop_reason: null, epoch: 1, timeline: 1, last_commit_lsn: 0/16B3748, confirmed_lsn: 0/16B3748, durable_lsn: 0/16B3748, lag_bytes: 0 }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/resume:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: resumeSource
      tags: [sources]
      summary: Resume a paused source where it stopped.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The source is read again.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Source' }
              examples:
                nothing:
                  value: { name: main, stream: main, database: shop, slot: penstock_main, publication: penstock, phase: ready, state: connecting, code: ok,
                      detail: null, stop_reason: null, epoch: 1, timeline: 1, last_commit_lsn: 0/16B3748, confirmed_lsn: 0/16B3748, durable_lsn: 0/16B3748, lag_bytes: 0 }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409':
          description: The cluster is paused.
          content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/take-slot:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: takeSlot
      tags: [sources]
      summary: Let a new or restored source read a slot that another cluster has used.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The source takes the slot within seconds, unless another cluster is reading it.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Source' }
              examples:
                nothing:
                  value: { name: main, stream: main, database: shop, slot: penstock_main, publication: penstock, phase: ready, state: connecting, code: ok,
                      detail: null, stop_reason: null, epoch: 1, timeline: 1, last_commit_lsn: 0/16B3748, confirmed_lsn: 0/16B3748, durable_lsn: 0/16B3748, lag_bytes: 0 }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409': { $ref: '#/components/responses/UpgradeUnfinished' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/forget:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: forgetTable
      tags: [sources]
      summary: Stop reporting a table as uncovered that was removed from the publication on purpose.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [table]
              properties:
                table: { type: string, minLength: 1, description: '`schema.table`; without a schema, public.' }
            examples:
              forgotten: { value: { table: public.old_orders } }
      responses:
        '200':
          description: The table is not reported any more, until it is published again.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema:
                type: object
                additionalProperties: false
                required: [table, was_known]
                properties:
                  table: { type: string }
                  was_known: { type: boolean, description: False if the publication never covered it. }
              examples:
                forgotten: { value: { table: public.old_orders, was_known: true } }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/databases/check:
    post:
      operationId: checkDatabase
      tags: [sources]
      summary: Run the doctor's checks on a database that is not added yet.
      description: The members are those of a new source. A database that cannot be reached is a finding, not an error.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [url]
              properties:
                url: { $ref: '#/components/schemas/ConnectionString' }
                password: { type: string }
                password_file: { type: string }
                name: { $ref: '#/components/schemas/Name', description: 'Of the future source. Default: main.' }
                slot: { type: string }
                publication: { type: string, default: penstock }
                tables: { type: array, maxItems: 1000, items: { type: string }, description: 'Tables that are to be published, `schema.table` each.' }
                # settings: new source
                numeric: { enum: [string, number], default: "string", description: "Format of numeric values. A string keeps every digit in every parser." }
                bigint: { enum: [number, text, safe], default: "number", description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53." }
                # end of settings
            examples:
              usual: { value: { url: 'postgresql://penstock@db.example:5432/crm', tables: [public.orders] } }
      responses:
        '200': { $ref: '#/components/responses/DoctorReport' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/databases/fix:
    post:
      operationId: fixDatabase
      tags: [sources]
      summary: Run the doctor's fixes in a database that is not added yet, and check it again.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [url]
              properties:
                url: { $ref: '#/components/schemas/ConnectionString' }
                password: { type: string }
                password_file: { type: string }
                name: { $ref: '#/components/schemas/Name', description: 'Of the future source. Default: main.' }
                slot: { type: string }
                publication: { type: string, default: penstock }
                tables: { type: array, maxItems: 1000, items: { type: string }, description: 'Tables that are to be published, `schema.table` each.' }
                # settings: new source
                numeric: { enum: [string, number], default: "string", description: "Format of numeric values. A string keeps every digit in every parser." }
                bigint: { enum: [number, text, safe], default: "number", description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53." }
                # end of settings
                statements: { $ref: '#/components/schemas/FixStatements' }
                as: { $ref: '#/components/schemas/OtherRole' }
            examples:
              usual: { value: { url: 'postgresql://penstock@db.example:5432/crm' } }
              refused: { value: { url: 'postgresql://penstock@db.example:5432/crm', statements: [DROP TABLE orders] } }
      responses:
        '200': { $ref: '#/components/responses/DoctorReport' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '409':
          description: A statement is not one of a fix that is runnable. Nothing was run.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                refused:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: 'expected only statements of fixes that are runnable, but statement 1 is not one of them', request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/databases/tables:
    post:
      operationId: listTablesOfDatabase
      tags: [sources]
      summary: List the tables and columns of a database that is not added yet.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [url]
              properties:
                url: { $ref: '#/components/schemas/ConnectionString' }
                password: { type: string }
                password_file: { type: string }
                name: { $ref: '#/components/schemas/Name', description: 'Of the future source. Default: main.' }
                slot: { type: string }
                publication: { type: string, default: penstock }
                tables: { type: array, maxItems: 1000, items: { type: string }, description: 'Tables that are to be published, `schema.table` each.' }
                # settings: new source
                numeric: { enum: [string, number], default: "string", description: "Format of numeric values. A string keeps every digit in every parser." }
                bigint: { enum: [number, text, safe], default: "number", description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53." }
                # end of settings
            examples:
              usual: { value: { url: 'postgresql://penstock@db.example:5432/crm' } }
      responses:
        '200': { $ref: '#/components/responses/Tables' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/check:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: checkSource
      tags: [sources]
      summary: Run the doctor's checks on the database of a source, without the dry run.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                tables: { type: array, maxItems: 1000, items: { type: string }, description: 'Tables that are to be published, `schema.table` each.' }
            examples:
              usual: { value: { tables: [public.orders] } }
      responses:
        '200': { $ref: '#/components/responses/DoctorReport' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/fix:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: fixSource
      tags: [sources]
      summary: Run the doctor's fixes in the database of a source, and check it again.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                tables: { type: array, maxItems: 1000, items: { type: string }, description: 'Tables that are to be published, `schema.table` each.' }
                statements: { $ref: '#/components/schemas/FixStatements' }
                as: { $ref: '#/components/schemas/OtherRole' }
            examples:
              usual: { value: {} }
              refused: { value: { statements: [DROP TABLE orders] } }
      responses:
        '200': { $ref: '#/components/responses/DoctorReport' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409':
          description: A statement is not one of a fix that is runnable. Nothing was run.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                refused:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: 'expected only statements of fixes that are runnable, but statement 1 is not one of them', request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/tables:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    get:
      operationId: listTablesOfSource
      tags: [sources]
      summary: List the tables and columns of the database of a source, published or not.
      security: [{ bearer: [admin] }, { bearer: [view] }]
      responses:
        '200': { $ref: '#/components/responses/Tables' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '503': { $ref: '#/components/responses/Unavailable' }
    post:
      operationId: addTables
      tags: [sources]
      summary: Add tables to the publication of a source, all or none.
      description: All readers of the publication get their changes from then on. Existing rows need a backfill.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [tables]
              properties:
                tables: { type: array, maxItems: 1000, items: { type: string }, description: 'Tables that are to be published, `schema.table` each.' }
                as: { $ref: '#/components/schemas/OtherRole' }
            examples:
              usual: { value: { tables: [public.orders] } }
              refused: { value: { tables: [public.no_such_table] } }
      responses:
        '200':
          description: The tables are published.
          content:
            application/json:
              schema:
                type: object
                required: [applied]
                properties:
                  applied: { type: array, items: { type: string }, description: The statements that were run; none if all tables were published. }
              examples:
                usual: { value: { applied: [] } }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409':
          description: A table does not exist, publishing it would harm the application, or Postgres refused. Nothing was changed.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                refused:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: 'publication: no such table: public.no_such_table', request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/replica-identity:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: setFullIdentity
      tags: [sources]
      summary: Give tables and their partitions REPLICA IDENTITY FULL, all or none.
      description: Their updates and deletes then have all old values, for which Postgres writes the whole old row to the WAL.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [tables]
              properties:
                tables: { type: array, maxItems: 1000, items: { type: string }, description: '`schema.table` each.' }
                as: { $ref: '#/components/schemas/OtherRole' }
                dry_run: { type: boolean, default: false, description: 'Return the statements, and run none.' }
            examples:
              usual: { value: { tables: [public.orders], dry_run: true } }
              refused: { value: { tables: [public.no_such_table] } }
      responses:
        '200':
          description: The statements and their cost.
          content:
            application/json:
              schema:
                type: object
                required: [statements, applied, cost]
                properties:
                  statements: { type: array, items: { type: string }, description: None if all tables had that identity. }
                  applied: { type: boolean, description: False after a dry run. }
                  cost: { type: string, description: Sentences for people. }
              examples:
                usual: { value: { statements: [], applied: false, cost: Postgres then writes the whole old row to the WAL. } }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409':
          description: A table does not exist, the change would harm the application, or Postgres refused. Nothing was changed.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                refused:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: "no such table: public.no_such_table", request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/accept-gap:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: acceptGap
      tags: [sources]
      summary: Accept that changes may be missing, and continue a source that was stopped by a gap.
      description: >-
        It uses the slot and the publication that exist. It creates a new slot if the old one is gone, invalidated, or belongs to a publication that was dropped, and a
        publication only if the nodes' configuration names its tables. A source that stopped for another reason is tried again first: what was skipped by hand shows as a gap, and is accepted.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The source continues.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/AcceptedGap' }
              examples:
                nothing:
                  value: { epoch: 2, from_lsn: 0/16B3748, slot_created: true, tables: [public.notes, public.orders] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409':
          description: There is no gap, or it cannot be accepted now. Nothing was changed.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                not_stopped:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: 'the source is not stopped: there is no gap to accept', request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/resync:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: resyncSource
      tags: [sources]
      summary: Accept a gap, and copy all rows of all tables into the stream again.
      description: >-
        A backfill that is running starts again. If more than 1,000 would run, the gap is accepted, no backfill starts, and the response is 409 `BACKFILL_EXISTS`: start those of the tables that matter.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The source continues.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/AcceptedGap' }
              examples:
                nothing:
                  value: { epoch: 2, from_lsn: 0/16B3748, slot_created: true, tables: [public.notes, public.orders], backfills: [1, 2] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409':
          description: There is no gap, or it cannot be accepted now. Nothing was changed.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                not_stopped:
                  value: { type: 'urn:penstock:problem:source-conflict', title: The state of the source does not allow this, status: 409,
                      code: SOURCE_CONFLICT, detail: 'the source is not stopped: there is no gap to accept', request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/backfills/preview:
    post:
      operationId: previewBackfill
      tags: [sources]
      summary: Show which tables a backfill would copy and who would get their rows, and start nothing.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                stream: { $ref: '#/components/schemas/Name' }
                table: { type: string, minLength: 1, description: 'A table or pattern, as for starting a backfill. Not together with `filter`.' }
                filter: { $ref: '#/components/schemas/Filter' }
                name: { type: string, description: 'The new group or webhook that has this `filter`. It is left out of the recipients.' }
            examples:
              previewed:
                value: { stream: main, table: public.orders }
              both:
                value: { table: public.orders, filter: { tables: [public.orders] } }
              unknown_stream:
                value: { stream: no-such-stream, table: public.orders }
      responses:
        '200':
          description: The tables and the recipients.
          content:
            application/json:
              schema:
                type: object
                required: [tables, recipients]
                properties:
                  tables: { type: array, items: { type: string } }
                  recipients: { $ref: '#/components/schemas/BackfillRecipients' }
              examples:
                previewed:
                  value: { tables: [public.orders], recipients: { groups: [orders], webhooks: [] } }
        '400':
          description: The table or the filter is not valid, or a pattern matches no published table.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                both:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400, code: INVALID_REQUEST,
                      detail: "expected either 'table' or 'filter', but got both", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownStream' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/backfills:
    parameters: [{ $ref: '#/components/parameters/Source' }]
    post:
      operationId: startBackfill
      tags: [sources]
      summary: Start a backfill, which copies the existing rows of a table into the stream between its live changes.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [table]
              properties:
                table: { type: string, minLength: 1, description: '`schema.table`, or a pattern such as `tenant_*.orders`; without a schema, public. A name with a dot or a `*` in double quotes.' }
                group: { type: string, description: 'The only group or webhook that gets the rows. Default: all that select the table.' }
                where: { type: string, maxLength: 4096, description: 'SQL condition on the rows. Default: all rows.' }
                rows_per_second: { type: integer, minimum: 1, maximum: 1000000, description: 'Maximum number of rows a second. Default: no limit.' }
            examples:
              started:
                value: { table: public.orders, rows_per_second: 1 }
              under_way:
                value: { table: orders, rows_per_second: 1 }
              no_table:
                value: { rows_per_second: 1 }
              another_condition:
                value: { table: public.orders, where: id > 5 }
      responses:
        '200':
          description: The same backfill already runs.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Backfill' }
              examples:
                under_way:
                  value: { id: 4711, source: main, table: public.orders, where: null, rows_per_second: 1, state: running, rows: 0, estimated_rows: 0, chunks: 0,
                      started_at: '2026-11-21T10:00:00Z', changed_at: '2026-11-21T10:00:10Z', average_rows_per_second: 0, reason: null }
        '201':
          description: The backfill is queued.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Backfill' }
              examples:
                started:
                  value: { id: 4711, source: main, table: public.orders, where: null, rows_per_second: 1, state: running, rows: 0, estimated_rows: 0, chunks: 0,
                      started_at: '2026-11-21T10:00:00Z', changed_at: '2026-11-21T10:00:10Z', average_rows_per_second: 0, reason: null }
        '400':
          description: The table is not valid.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                no_table:
                  value: { type: 'urn:penstock:problem:invalid-request', title: The request is not valid, status: 400, code: INVALID_REQUEST,
                      detail: "the member 'table' is missing", request_id: 9f0c }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '409':
          description: Another backfill of this table has not ended, or there are too many.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
              examples:
                another_condition:
                  value: { type: 'urn:penstock:problem:backfill-exists', title: Another backfill prevents this, status: 409, code: BACKFILL_EXISTS,
                      detail: 'expected no backfill of table public.orders', request_id: 9f0c }
        '503': { $ref: '#/components/responses/Unavailable' }
    get:
      operationId: listBackfills
      tags: [sources]
      summary: List the backfills of a source, including those that have ended.
      security: [{ bearer: [monitor] }, { bearer: [view] }]
      responses:
        '200':
          description: Sorted by number. At least the last 128 that have ended are kept.
          content:
            application/json:
              schema:
                type: object
                required: [backfills]
                properties:
                  backfills: { type: array, items: { $ref: '#/components/schemas/Backfill' } }
              examples:
                all:
                  value: { backfills: [{ id: 4711, source: main, table: public.orders, where: null, rows_per_second: 1, state: running, rows: 0, estimated_rows: 0, chunks: 0,
                      started_at: '2026-11-21T10:00:00Z', changed_at: '2026-11-21T10:00:10Z', average_rows_per_second: 0, reason: null }] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownSource' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/backfills/{backfill}:
    parameters: [{ $ref: '#/components/parameters/Source' }, { $ref: '#/components/parameters/Backfill' }]
    get:
      operationId: describeBackfill
      tags: [sources]
      summary: Get the progress of a backfill.
      security: [{ bearer: [monitor] }, { bearer: [view] }]
      responses:
        '200':
          description: The backfill.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Backfill' }
              examples:
                usual:
                  value: { id: 4711, source: main, table: public.orders, where: null, rows_per_second: 1, state: running, rows: 0, estimated_rows: 0, chunks: 0,
                      started_at: '2026-11-21T10:00:00Z', changed_at: '2026-11-21T10:00:10Z', average_rows_per_second: 0, reason: null }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownBackfill' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/backfills/{backfill}/pause:
    parameters: [{ $ref: '#/components/parameters/Source' }, { $ref: '#/components/parameters/Backfill' }]
    post:
      operationId: pauseBackfill
      tags: [sources]
      summary: Pause a backfill.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The backfill. The rows that it has copied stay in the stream.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Backfill' }
              examples:
                nothing:
                  value: { id: 4711, source: main, table: public.orders, where: null, rows_per_second: 1, state: paused, rows: 0, estimated_rows: 0, chunks: 0,
                      started_at: '2026-11-21T10:00:00Z', changed_at: '2026-11-21T10:00:10Z', average_rows_per_second: 0, reason: null }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownBackfill' }
        '409': { $ref: '#/components/responses/BackfillChanged' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/backfills/{backfill}/resume:
    parameters: [{ $ref: '#/components/parameters/Source' }, { $ref: '#/components/parameters/Backfill' }]
    post:
      operationId: resumeBackfill
      tags: [sources]
      summary: Resume a paused backfill where it stopped.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The backfill.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Backfill' }
              examples:
                nothing:
                  value: { id: 4711, source: main, table: public.orders, where: null, rows_per_second: 1, state: running, rows: 0, estimated_rows: 0, chunks: 0,
                      started_at: '2026-11-21T10:00:00Z', changed_at: '2026-11-21T10:00:10Z', average_rows_per_second: 0, reason: null }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownBackfill' }
        '409': { $ref: '#/components/responses/BackfillChanged' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/sources/{source}/backfills/{backfill}/cancel:
    parameters: [{ $ref: '#/components/parameters/Source' }, { $ref: '#/components/parameters/Backfill' }]
    post:
      operationId: cancelBackfill
      tags: [sources]
      summary: Cancel a backfill.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The backfill. The rows that it has copied stay in the stream.
          headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Backfill' }
              examples:
                nothing:
                  value: { id: 4711, source: main, table: public.orders, where: null, rows_per_second: 1, state: canceled, rows: 0, estimated_rows: 0, chunks: 0,
                      started_at: '2026-11-21T10:00:00Z', changed_at: '2026-11-21T10:00:10Z', average_rows_per_second: 0, reason: null }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownBackfill' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/alerts:
    get:
      operationId: listAlerts
      tags: [node]
      summary: List the alerts, the most urgent ones first, also without a leader.
      description: The scopes `monitor` and `view` see all alerts, `consume` those of its groups, and `read` those of its streams and sources.
      security: [{ bearer: [monitor] }, { bearer: [view] }, { bearer: [consume] }, { bearer: [read] }]
      responses:
        '200':
          description: The alerts.
          content:
            application/json:
              schema:
                type: object
                required: [node, evaluated_by, alerts]
                properties:
                  node: { type: string, description: The node that has answered. }
                  evaluated_by: { type: string, description: 'The leader, or the node that has answered if it gets no alerts from a leader.' }
                  alerts: { type: array, items: { $ref: '#/components/schemas/Alert' } }
              examples:
                listed:
                  value: { node: n2, evaluated_by: n1, alerts: [{ code: source_paused, severity: info, subject: main, subject_kind: source,
                      since: '2026-11-21T10:00:00Z', summary: 'An operator has paused source main, so Postgres retains all WAL for its slot.',
                      fix: 'Run `penstock sources resume main` before the disk of Postgres is full.' }] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/cluster:
    get:
      operationId: describeCluster
      tags: [node]
      summary: Get the state of nodes and sources, also without a leader.
      security: [{ bearer: [monitor] }, { bearer: [view] }]
      responses:
        '200':
          description: The cluster, as this node knows it.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Cluster' }
              examples:
                described:
                  value: { cluster_id: c-1, leader: n1, term: 3, feature_level: 1, nodes: [{ id: n1, http: 'http://a.example:7800', role: leader, term: 3,
                      applied_index: 120, commit_index: 121, log_end_offset: '0000000000004711', digest: { offset: '0000000000004700',
                      value: 00ff }, feature_level: 2 }], sources: [{ name: main, state: streaming, code: ok, confirmed_lsn: 0/16B3748,
                      durable_lsn: 0/16B3750, lag_bytes: 8 }] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/cluster/nodes:
    get:
      operationId: listMembers
      tags: [node]
      summary: List the members of the cluster with their addresses, also without a leader.
      security: [{ bearer: [monitor] }, { bearer: [view] }]
      responses:
        '200':
          description: The members.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Members' }
              examples:
                listed:
                  value: { state: done, leader: n1, members: [{ id: n1, peer_id: n1-5f0c21aa, http: 'a.example:7800', raft: 'a.example:7900' }] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }
    post:
      operationId: addNode
      tags: [node]
      summary: 'Add a node that runs with an empty data directory and `node.join: true`.'
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [id, http]
              properties:
                id: { $ref: '#/components/schemas/NodeId' }
                http: { type: string, description: Host and HTTP port of the new node. }
            examples:
              added:
                value: { id: n4, http: 'd.example:7800' }
      responses:
        '200':
          description: The change is done.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Members' }
              examples:
                added:
                  value: { state: done, leader: n1, members: [{ id: n4, peer_id: n4-5f0c21aa, http: 'd.example:7800', raft: 'd.example:7900' }] }
        '202': { $ref: '#/components/responses/MemberChangeRunning' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '409': { $ref: '#/components/responses/MemberChangeRefused' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/cluster/nodes/{node}/replace:
    parameters:
      - $ref: '#/components/parameters/Node'
    post:
      operationId: replaceNode
      tags: [node]
      summary: Add a node and remove this member in one step. The cluster needs at least three members.
      security: [{ bearer: [admin] }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                id: { $ref: '#/components/schemas/NodeId', description: 'Id of the new node. Default: that of the member.' }
                http: { type: string, description: 'Host and HTTP port of the new node. Default: those of the member.' }
            examples:
              replaced:
                value: { id: n5, http: 'e.example:7800' }
      responses:
        '200':
          description: The change is done.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Members' }
              examples:
                replaced:
                  value: { state: done, leader: n1, members: [{ id: n5, peer_id: n5-5f0c21aa, http: 'e.example:7800', raft: 'e.example:7900' }] }
        '202': { $ref: '#/components/responses/MemberChangeRunning' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownNode' }
        '409': { $ref: '#/components/responses/MemberChangeRefused' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/cluster/nodes/{node}:
    parameters:
      - $ref: '#/components/parameters/Node'
    delete:
      operationId: removeNode
      tags: [node]
      summary: Remove a member, unless the others would have no working majority. The node stops.
      security: [{ bearer: [admin] }]
      responses:
        '200':
          description: The change is done.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Members' }
              examples:
                removed:
                  value: { state: done, leader: n1, members: [{ id: n1, peer_id: n1-5f0c21aa, http: 'a.example:7800', raft: 'a.example:7900' }] }
        '202': { $ref: '#/components/responses/MemberChangeRunning' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownNode' }
        '409': { $ref: '#/components/responses/MemberChangeRefused' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/cluster/transfer-leader:
    post:
      operationId: transferLeader
      tags: [node]
      summary: Make a member the leader. It is no error if it leads already.
      security: [{ bearer: [admin] }]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [to]
              properties:
                to: { $ref: '#/components/schemas/NodeId' }
            examples:
              transferred:
                value: { to: n2 }
              unknown_node:
                value: { to: n9 }
      responses:
        '200':
          description: The change is done.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Members' }
              examples:
                transferred:
                  value: { state: done, leader: n2, members: [{ id: n2, peer_id: n2-5f0c21aa, http: 'b.example:7800', raft: 'b.example:7900' }] }
        '202': { $ref: '#/components/responses/MemberChangeRunning' }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownNode' }
        '409': { $ref: '#/components/responses/MemberChangeRefused' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/stats:
    get:
      operationId: stats
      tags: [node]
      summary: Get rates, backlogs and the time from commit to acknowledgement, with up to an hour of history.
      description: Any node responds, from its copy of the leader's samples. Each series has a value for each of `times`.
      security: [{ bearer: [monitor] }, { bearer: [view] }]
      parameters:
        - name: range
          in: query
          description: From `1m` to `1h`. A step has 5 seconds up to `10m`, else 30.
          schema: { type: string, default: 10m }
          examples: { usual: { value: 1m } }
        - name: group
          in: query
          description: Return the series of this group or webhook, without `events`, `sources`, `tables` and `groups`.
          schema: { $ref: '#/components/schemas/GroupName' }
          examples: { unknown_group: { value: no-such-group } }
      responses:
        '200':
          description: The history, oldest first.
          content:
            application/json:
              schema:
                type: object
                required: [step_seconds, times, leaders, series]
                properties:
                  step_seconds: { type: integer }
                  times: { type: array, items: { type: integer }, description: 'End of each step, in seconds since 1970.' }
                  leaders:
                    type: array
                    description: The nodes that took the samples.
                    items: { type: object, required: [node, term, since], properties: { node: { type: string }, term: { type: integer }, since: { $ref: '#/components/schemas/Time' } } }
                  series:
                    type: object
                    description: >-
                      `events`, `delivered`, `acknowledged`, `redelivered` and `dead` per second; `backlog`, `in_flight` and `oldest_unsettled_seconds`;
                      `latency_p50_seconds` and `latency_p99_seconds` from commit to acknowledgement.
                    additionalProperties: { $ref: '#/components/schemas/Series' }
                  sources:
                    type: array
                    items:
                      type: object
                      required: [name, events, lag_bytes, retained_wal_bytes]
                      properties:
                        name: { type: string }
                        events: { $ref: '#/components/schemas/Series' }
                        lag_bytes: { $ref: '#/components/schemas/Series' }
                        retained_wal_bytes: { $ref: '#/components/schemas/Series' }
                  tables:
                    type: array
                    description: The 100 busiest tables, with their mean rate.
                    items: { type: object, required: [stream, table, events_per_second],
                        properties: { stream: { type: string }, table: { type: string }, events_per_second: { type: number } } }
                  groups: { type: [integer, 'null'], description: Number of groups. }
              examples:
                usual:
                  value: { step_seconds: 5, times: [1795255200, 1795255205], leaders: [], sources: [], tables: [], groups: 2,
                      series: { events: [null, 120], acknowledged: [null, 240], backlog: [null, 0], latency_p99_seconds: [null, 0.012] } }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '404': { $ref: '#/components/responses/UnknownGroup' }
        '409': { $ref: '#/components/responses/UpgradeUnfinished' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/backup:
    get:
      operationId: backupStatus
      tags: [node]
      summary: Show the scheduled backups, and the WAL that waits for one.
      security: [{ bearer: [monitor] }, { bearer: [view] }]
      responses:
        '200':
          description: What the leader knows.
          content:
            application/json:
              schema:
                type: object
                required: [target, no_gap, newest, newest_at, failure, sources]
                properties:
                  target: { type: [string, 'null'], description: Null if there is no schedule. }
                  no_gap: { type: boolean }
                  newest: { type: [string, 'null'], description: Name of the newest backup of this cluster in the target. }
                  newest_at: { type: [string, 'null'], format: date-time }
                  failure: { type: [string, 'null'], description: Why the last attempt failed. }
                  obstacle:
                    type: [string, 'null']
                    description: >-
                      Why no backups are made until an operator acts: `foreign` if those in the target are of another history,
                      and `missing` if the newest one has vanished.
                  history: { type: [string, 'null'], description: The id of this cluster's history. }
                  backups:
                    type: array
                    description: The backups that the target has under this cluster's id, the oldest first.
                    items:
                      type: object
                      required: [name, history, own, early, created_at, events, bytes]
                      properties:
                        name: { type: string }
                        history: { type: [string, 'null'], description: Null if its history had no id. }
                        own: { type: boolean, description: It is of this cluster's history. }
                        early: { type: boolean, description: It was made so that a slot can advance. }
                        created_at: { type: string, format: date-time }
                        events: { type: integer, format: int64 }
                        bytes: { type: integer, format: int64, description: Includes the files that it shares with other backups. }
                  sources:
                    type: array
                    description: The sources that are being read.
                    items:
                      type: object
                      required: [name, covered, held_wal_bytes, retained_wal_bytes]
                      properties:
                        name: { type: string }
                        covered: { type: boolean, description: The slot still has every change that the newest backup lacks. }
                        held_wal_bytes: { type: integer, format: int64, description: WAL that has been read and is not confirmed. }
                        retained_wal_bytes: { type: [integer, 'null'], format: int64, description: All WAL that the slot retains. }
              examples:
                unscheduled:
                  value: { target: null, no_gap: false, newest: null, newest_at: null, failure: null, obstacle: null, history: null, backups: [], sources: [] }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/backup/start-over:
    post:
      operationId: startBackupsOver
      tags: [node]
      summary: Let backups and new sources continue although the target has another history, or has lost backups.
      security: [{ bearer: [admin] }]
      responses:
        '200':
          description: The leader continues within seconds. It deletes no backup of another history.
          content:
            application/json:
              schema:
                type: object
                required: [changed]
                properties:
                  changed: { type: boolean, description: False if there was no obstacle. }
              examples:
                unneeded:
                  value: { changed: false }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/backup/snapshots:
    post:
      operationId: openSnapshot
      tags: [node]
      summary: Take a snapshot for a backup. The leader keeps four, each until it has not been read for ten minutes.
      security: [{ bearer: [admin] }]
      responses:
        '201':
          description: The snapshot has everything that was committed before the request.
          content:
            application/json:
              schema:
                type: object
                required: [id, cluster_id, master_key_fingerprint, secret_fingerprint]
                properties:
                  id: { type: string }
                  cluster_id: { type: string }
                  master_key_fingerprint: { type: string, description: Empty if the cluster has no master key. }
                  secret_fingerprint: { type: string }
              examples:
                taken:
                  value: { id: id-of-a-snapshot, cluster_id: shop, master_key_fingerprint: 5d41c02abc4b2a76, secret_fingerprint: b9719d911017c592 }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/backup/snapshots/{snapshot}/rows:
    get:
      operationId: readSnapshot
      tags: [node]
      summary: Read about 4 MiB of the stored rows of a snapshot.
      security: [{ bearer: [admin] }]
      parameters:
        - { name: snapshot, in: path, required: true, schema: { type: string }, examples: { usual: { value: id-of-a-snapshot } } }
        - { name: family, in: query, schema: { type: string, enum: [state, log], default: state } }
        - { name: from, in: query, description: The first key in hexadecimal., schema: { type: string, default: '00' } }
        - { name: to, in: query, description: The key before which the range ends., schema: { type: string, default: ff } }
      responses:
        '200':
          description: A page of rows, as docs/internals/stored-format.md describes it.
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
              examples:
                page:
                  value: PR
        '400': { $ref: '#/components/responses/Invalid' }
        '404':
          description: The snapshot was closed, or another node has become the leader.
          content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/backup/snapshots/{snapshot}:
    delete:
      operationId: closeSnapshot
      tags: [node]
      summary: Close a snapshot.
      security: [{ bearer: [admin] }]
      parameters:
        - { name: snapshot, in: path, required: true, schema: { type: string }, examples: { usual: { value: id-of-a-snapshot } } }
      responses:
        '204':
          description: The snapshot is closed. Repeating the request is no error.
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/cluster/resume:
    post:
      operationId: resumeCluster
      tags: [node]
      summary: Resume a cluster that was restored with `--paused`.
      security: [{ bearer: [admin] }]
      requestBody: { $ref: '#/components/requestBodies/Nothing' }
      responses:
        '200':
          description: The cluster reads its sources, sends to its webhooks and sinks, and makes its scheduled backups.
          content:
            application/json:
              schema:
                type: object
                required: [was_paused]
                properties:
                  was_paused: { type: boolean }
              examples:
                nothing: { value: { was_paused: false } }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /v1/cluster/finalize-upgrade:
    post:
      operationId: finalizeUpgrade
      tags: [node]
      summary: Finish an upgrade when all members run the new version. No node can then return to the old one.
      security: [{ bearer: [admin] }]
      responses:
        '200':
          description: The upgrade is finished. Repeating the request is no error.
          content:
            application/json:
              schema:
                type: object
                required: [feature_level]
                properties:
                  feature_level: { type: integer, minimum: 1, description: Feature level that all members support. }
              examples:
                finished:
                  value: { feature_level: 2 }
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }
        '409': { $ref: '#/components/responses/UpgradeUnfinished' }
        '503': { $ref: '#/components/responses/Unavailable' }

  /:
    get:
      operationId: frontPage
      tags: [node]
      summary: A page for people who open the address in a browser.
      security: []
      responses:
        '200':
          description: A page without secrets.
          content:
            text/html:
              schema: { type: string, minLength: 1 }
              examples:
                seen:
                  value: '<!doctype html>'

  /console/:
    get:
      operationId: console
      tags: [node]
      summary: The console, a page that uses this API with the key that you give it.
      security: []
      responses:
        '200':
          description: A page without secrets. Its scripts, styles and fonts are below this path.
          content:
            text/html:
              schema: { type: string, minLength: 1 }
              examples:
                seen:
                  value: '<!doctype html>'

  /health/live:
    get:
      operationId: live
      tags: [node]
      summary: Check that the process responds.
      security: []
      responses:
        '200':
          description: It responds.
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties:
                  status: { const: ok }
              examples:
                live:
                  value: { status: ok }

  /health/ready:
    get:
      operationId: ready
      tags: [node]
      summary: Check that the node can serve requests.
      security: []
      responses:
        '200':
          description: The node is ready.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Readiness' }
              examples:
                ready:
                  value: { status: ok, checks: [{ name: leader, ok: true, code: ok, detail: n1 leads }] }
        '503':
          description: The node is not ready. The failed checks say why.
          headers: { Retry-After: { $ref: '#/components/headers/RetryAfter' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Readiness' }

  /health/sources:
    get:
      operationId: sources
      tags: [node]
      summary: Check that changes arrive from all sources. This is separate from the readiness of the node.
      description: '`detail` is empty and `coverage` is missing unless the key has `monitor`, `view`, or `read` for the stream.'
      security: []
      responses:
        '200':
          description: Changes arrive.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/SourcesHealth' }
              examples:
                streaming:
                  value: { status: ok, sources: [{ name: main, ok: true, code: ok, detail: '', coverage: { tables: 3, uncovered: [] } }] }
        '503':
          description: Changes do not arrive. The failed checks say why.
          headers: { Retry-After: { $ref: '#/components/headers/RetryAfter' } }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/SourcesHealth' }

  /metrics:
    get:
      operationId: metrics
      tags: [node]
      summary: Metrics for Prometheus. With `metrics.public` no key is needed.
      security: [{ bearer: [monitor] }, { bearer: [view] }]
      responses:
        '200':
          description: Metrics in the text format of Prometheus.
          content:
            text/plain:
              schema: { type: string, minLength: 1 }
              examples:
                scraped:
                  value: 'penstock_up 1'
        '401': { $ref: '#/components/responses/Unauthenticated' }
        '403': { $ref: '#/components/responses/Forbidden' }

  /openapi.yaml:
    get:
      operationId: document
      tags: [node]
      summary: This document as YAML.
      security: [{ bearer: [monitor] }, { bearer: [view] }, { bearer: [consume] }, { bearer: [read] }, { bearer: [send] }, { bearer: [admin] }]
      responses:
        '200':
          description: The document.
          content:
            application/yaml:
              schema: { type: string, minLength: 1 }
              examples:
                read:
                  value: 'openapi: 3.1.0'
        '401': { $ref: '#/components/responses/Unauthenticated' }

  /openapi.json:
    get:
      operationId: documentAsJson
      tags: [node]
      summary: This document as JSON.
      security: [{ bearer: [monitor] }, { bearer: [view] }, { bearer: [consume] }, { bearer: [read] }, { bearer: [send] }, { bearer: [admin] }]
      responses:
        '200':
          description: The document.
          content:
            application/json:
              schema:
                type: object
                required: [openapi, info, paths]
              examples:
                read:
                  value: { openapi: 3.1.0, info: {}, paths: {} }
        '401': { $ref: '#/components/responses/Unauthenticated' }

  /api/http_pull_consumers/{group}/receive:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: sequinConsumerReceive
      tags: [sequin]
      summary: Receive messages.
      security: [{ bearer: [consume] }]
      requestBody: { $ref: '#/components/requestBodies/SequinReceive' }
      responses:
        '200': { $ref: '#/components/responses/SequinReceived' }
        '400': { $ref: '#/components/responses/SequinInvalidReceive' }
        '401': { $ref: '#/components/responses/SequinUnauthenticated' }
        '403': { $ref: '#/components/responses/SequinForbidden' }
        '404': { $ref: '#/components/responses/SequinUnknown' }
        '429': { $ref: '#/components/responses/SequinLater' }
        '503': { $ref: '#/components/responses/SequinLater' }
    get:
      operationId: sequinConsumerReceiveByQuery
      tags: [sequin]
      summary: Receive messages.
      security: [{ bearer: [consume] }]
      parameters:
        - { $ref: '#/components/parameters/SequinMaxBatchSize' }
        - { $ref: '#/components/parameters/SequinBatchSize' }
        - { $ref: '#/components/parameters/SequinWaitFor' }
      responses:
        '200': { $ref: '#/components/responses/SequinReceived' }
        '400': { $ref: '#/components/responses/SequinInvalidReceive' }
        '401': { $ref: '#/components/responses/SequinUnauthenticated' }
        '403': { $ref: '#/components/responses/SequinForbidden' }
        '404': { $ref: '#/components/responses/SequinUnknown' }
        '429': { $ref: '#/components/responses/SequinLater' }
        '503': { $ref: '#/components/responses/SequinLater' }
  /api/http_pull_consumers/{group}/ack:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: sequinConsumerAck
      tags: [sequin]
      summary: Acknowledge messages. Unknown and acknowledged ids are no error.
      security: [{ bearer: [consume] }]
      requestBody: { $ref: '#/components/requestBodies/SequinAckIds' }
      responses:
        '200': { $ref: '#/components/responses/SequinSettled' }
        '400': { $ref: '#/components/responses/SequinInvalidAckIds' }
        '401': { $ref: '#/components/responses/SequinUnauthenticated' }
        '403': { $ref: '#/components/responses/SequinForbidden' }
        '404': { $ref: '#/components/responses/SequinUnknown' }
        '503': { $ref: '#/components/responses/SequinLater' }
  /api/http_pull_consumers/{group}/nack:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: sequinConsumerNack
      tags: [sequin]
      summary: Release messages, to be delivered again now. Unknown and acknowledged ids are no error.
      security: [{ bearer: [consume] }]
      requestBody: { $ref: '#/components/requestBodies/SequinAckIds' }
      responses:
        '200': { $ref: '#/components/responses/SequinSettled' }
        '400': { $ref: '#/components/responses/SequinInvalidAckIds' }
        '401': { $ref: '#/components/responses/SequinUnauthenticated' }
        '403': { $ref: '#/components/responses/SequinForbidden' }
        '404': { $ref: '#/components/responses/SequinUnknown' }
        '503': { $ref: '#/components/responses/SequinLater' }
  /api/sequin_streams/{group}/receive:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: sequinStreamReceive
      tags: [sequin]
      summary: Receive messages.
      security: [{ bearer: [consume] }]
      requestBody: { $ref: '#/components/requestBodies/SequinReceive' }
      responses:
        '200': { $ref: '#/components/responses/SequinReceived' }
        '400': { $ref: '#/components/responses/SequinInvalidReceive' }
        '401': { $ref: '#/components/responses/SequinUnauthenticated' }
        '403': { $ref: '#/components/responses/SequinForbidden' }
        '404': { $ref: '#/components/responses/SequinUnknown' }
        '429': { $ref: '#/components/responses/SequinLater' }
        '503': { $ref: '#/components/responses/SequinLater' }
    get:
      operationId: sequinStreamReceiveByQuery
      tags: [sequin]
      summary: Receive messages.
      security: [{ bearer: [consume] }]
      parameters:
        - { $ref: '#/components/parameters/SequinMaxBatchSize' }
        - { $ref: '#/components/parameters/SequinBatchSize' }
        - { $ref: '#/components/parameters/SequinWaitFor' }
      responses:
        '200': { $ref: '#/components/responses/SequinReceived' }
        '400': { $ref: '#/components/responses/SequinInvalidReceive' }
        '401': { $ref: '#/components/responses/SequinUnauthenticated' }
        '403': { $ref: '#/components/responses/SequinForbidden' }
        '404': { $ref: '#/components/responses/SequinUnknown' }
        '429': { $ref: '#/components/responses/SequinLater' }
        '503': { $ref: '#/components/responses/SequinLater' }
  /api/sequin_streams/{group}/ack:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: sequinStreamAck
      tags: [sequin]
      summary: Acknowledge messages. Unknown and acknowledged ids are no error.
      security: [{ bearer: [consume] }]
      requestBody: { $ref: '#/components/requestBodies/SequinAckIds' }
      responses:
        '200': { $ref: '#/components/responses/SequinSettled' }
        '400': { $ref: '#/components/responses/SequinInvalidAckIds' }
        '401': { $ref: '#/components/responses/SequinUnauthenticated' }
        '403': { $ref: '#/components/responses/SequinForbidden' }
        '404': { $ref: '#/components/responses/SequinUnknown' }
        '503': { $ref: '#/components/responses/SequinLater' }
  /api/sequin_streams/{group}/nack:
    parameters: [{ $ref: '#/components/parameters/Group' }]
    post:
      operationId: sequinStreamNack
      tags: [sequin]
      summary: Release messages, to be delivered again now. Unknown and acknowledged ids are no error.
      security: [{ bearer: [consume] }]
      requestBody: { $ref: '#/components/requestBodies/SequinAckIds' }
      responses:
        '200': { $ref: '#/components/responses/SequinSettled' }
        '400': { $ref: '#/components/responses/SequinInvalidAckIds' }
        '401': { $ref: '#/components/responses/SequinUnauthenticated' }
        '403': { $ref: '#/components/responses/SequinForbidden' }
        '404': { $ref: '#/components/responses/SequinUnknown' }
        '503': { $ref: '#/components/responses/SequinLater' }

components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: |
        `<id>.<secret>` of a key. The names beside it are the scopes of which the key must have one: `consume` for the group of the
        path, `read` for the stream, `admin` for everything. An AWS signature, version 4, with the same id and secret does as well.
    streamToken:
      type: apiKey
      in: query
      name: token
      description: Token from `POST /v1/streams/{stream}/tokens`, for browsers, because `EventSource` cannot send headers.

  headers:
    StreamNextOffset:
      description: The `offset` with which to continue after these events. Before the first event of a stream it is `-000000000000001`.
      schema: { type: string, pattern: '^(-0*1|[0-9]{16,19})$' }
    StreamUpToDate:
      description: Present if the response has all events that this node has.
      schema: { type: string, enum: ['true'] }
    LogIndex:
      description: Index in the cluster's log at which the request was decided. Of a read, the index that it includes.
      required: true
      schema: { type: string, pattern: '^[0-9]+$' }
    RetryAfter:
      description: Seconds to wait before the next attempt.
      required: true
      schema: { type: string, pattern: '^[0-9]+$' }
    Authenticate:
      description: How to authenticate.
      required: true
      schema: { type: string }

  parameters:
    Group:
      name: group
      in: path
      required: true
      schema: { $ref: '#/components/schemas/GroupName' }
      examples: { usual: { value: orders-worker }, unknown_group: { value: no-such-group }, parked: { value: orders-by-key } }
    Stream:
      name: stream
      in: path
      required: true
      schema: { $ref: '#/components/schemas/Name' }
      examples: { usual: { value: main }, unknown_stream: { value: no-such-stream } }
    Event:
      name: event
      in: path
      required: true
      description: The id of the event, as ULID or UUID, or its offset.
      schema: { type: string, minLength: 1 }
      examples: { usual: { value: '0000000000000000' }, dead: { value: '0000000000000001' }, unknown_event: { value: '0000000000999999' } }
    Order:
      name: order
      in: query
      description: '`desc` lists the newest first.'
      schema: { enum: [asc, desc], default: asc }
      examples: { newest_first: { value: desc } }
    Preview:
      name: preview
      in: query
      schema: { $ref: '#/components/schemas/PreviewBytes' }
    Transform:
      name: transform
      in: query
      description: >-
        A transform as JSON (`#/components/schemas/Transform`). With a token it applies to what the token shows. If it fails on an event, an item
        with the action `error` and the member `error` takes its place.
      schema: { type: string }
    Source:
      name: source
      in: path
      required: true
      schema: { $ref: '#/components/schemas/Name' }
      examples: { usual: { value: main }, unknown_source: { value: no-such-source }, changed: { value: crm }, removed: { value: crm }, dropped: { value: crm } }
    Backfill:
      name: backfill
      in: path
      required: true
      description: The number of the backfill.
      schema: { type: integer, minimum: 0 }
      examples: { usual: { value: 4711 }, unknown_backfill: { value: 999999 } }
    DeadLetter:
      name: dead_letter
      in: path
      required: true
      description: The number of the dead letter.
      schema: { $ref: '#/components/schemas/OffsetInput' }
      examples: { usual: { value: '0000000000000007' }, not_kept: { value: '0000000000999999' } }
    Key:
      name: key
      in: path
      required: true
      schema: { $ref: '#/components/schemas/KeyId' }
      examples: { usual: { value: orders-app }, unknown_key: { value: no-such-key } }
    Node:
      name: node
      in: path
      required: true
      schema: { $ref: '#/components/schemas/NodeId' }
      examples: { usual: { value: n4 }, removed: { value: n5 }, unknown_node: { value: n9 } }
    Webhook:
      name: webhook
      in: path
      required: true
      schema: { $ref: '#/components/schemas/GroupName' }
      examples: { usual: { value: orders-hook }, unknown_group: { value: no-such-group } }
    Sink:
      name: sink
      in: path
      required: true
      schema: { $ref: '#/components/schemas/GroupName' }
      examples: { usual: { value: orders-topic }, unknown_group: { value: no-such-group } }
    SequinMaxBatchSize:
      name: max_batch_size
      in: query
      schema: { type: integer, minimum: 1, maximum: 1000, default: 1 }
      examples: { received: { value: 10 }, too_many: { value: 1001 } }
    SequinBatchSize:
      name: batch_size
      in: query
      deprecated: true
      description: Old name of `max_batch_size`. If both are given, this one is used.
      schema: { type: integer, minimum: 1, maximum: 1000 }
    SequinWaitFor:
      name: wait_for
      in: query
      description: Longest wait for the first message, from 0 (the default) to 5 minutes, as milliseconds or as `500ms`, `60s`, `5m`.
      schema: { $ref: '#/components/schemas/SequinDuration' }
      examples: { received: { value: 60s } }

  requestBodies:
    RetryNow:
      description: With `offset`, only the message of that event is retried. Without it, all are.
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            properties:
              offset: { $ref: '#/components/schemas/OffsetInput' }
          examples:
            all:
              value: {}
            one:
              value: { offset: '0000000000004711' }
    Nothing:
      description: Empty, or an empty object.
      content:
        application/json:
          schema: { type: object, additionalProperties: false }
          examples:
            nothing:
              value: {}
    SequinReceive:
      content:
        application/json:
          schema:
            type: object
            properties:
              max_batch_size: { type: [integer, string],
                  description: 'Maximum number of messages, from 1 (the default) to 1000. A response has at most 4 MiB of events, or a single larger one.' }
              batch_size: { type: [integer, string], deprecated: true, description: The older name; it wins where both are there. }
              wait_for: { $ref: '#/components/schemas/SequinDuration' }
          examples:
            received:
              value: { max_batch_size: 10, wait_for: 120000 }
            too_many:
              value: { max_batch_size: 1001 }
    SequinAckIds:
      required: true
      content:
        application/json:
          schema:
            type: object
            required: [ack_ids]
            properties:
              ack_ids: { type: array, minItems: 1, maxItems: 10000, items: { type: string, minLength: 1 } }
          examples:
            settled:
              value: { ack_ids: [receipt-of-a-lease] }
            unknown_id:
              value: { ack_ids: [0e6ae50d-4226-4498-8429-fc012737125b] }
            none:
              value: { ack_ids: [] }

  responses:
    Invalid:
      description: The request is not valid. `detail` says what was expected.
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    Unauthenticated:
      description: The key is missing, malformed, unknown or revoked.
      headers: { WWW-Authenticate: { $ref: '#/components/headers/Authenticate' } }
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            no_key:
              value: { type: 'urn:penstock:problem:unauthenticated', title: A valid key is needed, status: 401, code: UNAUTHENTICATED,
                  detail: 'expected an Authorization header', request_id: 9f0c }
    Forbidden:
      description: The key lacks the scope.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            no_scope:
              value: { type: 'urn:penstock:problem:forbidden', title: The key lacks the scope, status: 403, code: FORBIDDEN,
                  detail: "the key 'STRANGER' lacks the scope admin", request_id: 9f0c }
    UnknownGroup:
      description: No such group.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            unknown_group:
              value: { type: 'urn:penstock:problem:unknown-group', title: No such group, status: 404, code: UNKNOWN_GROUP,
                  detail: "there is no group 'no-such-group'", request_id: 9f0c }
    UnknownStream:
      description: No such stream.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            unknown_stream:
              value: { type: 'urn:penstock:problem:unknown-stream', title: No such stream, status: 404, code: UNKNOWN_STREAM,
                  detail: "there is no stream 'no-such-stream'", request_id: 9f0c }
    UnknownEvent:
      description: The stream or the event does not exist.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            unknown_stream:
              value: { type: 'urn:penstock:problem:unknown-stream', title: No such stream, status: 404, code: UNKNOWN_STREAM, detail: "there is no stream 'no-such-stream'", request_id: 9f0c }
            unknown_event:
              value: { type: 'urn:penstock:problem:unknown-event', title: No such event, status: 404, code: UNKNOWN_EVENT, detail: "stream 'main' has no such event", request_id: 9f0c }
    UnknownSource:
      description: No such source.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            unknown_source:
              value: { type: 'urn:penstock:problem:unknown-stream', title: No such stream, status: 404, code: UNKNOWN_STREAM,
                  detail: "expected a known source, but there is no 'no-such-source'", request_id: 9f0c }
    DoctorReport:
      description: The findings of the checks, after any fixes.
      content:
        application/json:
          schema: { $ref: '#/components/schemas/DoctorReport' }
          examples:
            usual:
              value: { database: 'postgresql://db.example:5432/crm as penstock', server: PostgreSQL 18.1, reachable: true, failed: 0, applied: [], refused: [],
                  findings: [{ number: 4, check: wal_level, title: wal_level, status: ok, found: logical, why: '', fix: { text: '', sql: [], safe: false, runnable: false } }] }
    Tables:
      description: The tables, those of the schema public first and partitions last.
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Tables' }
          examples:
            usual:
              value: { publication: penstock, publication_exists: true, truncated: false, tables: [{ name: public.orders, published: true, partitioned: false,
                  partition_of: null, key: [id], replica_identity: default, estimated_rows: 1200, problem: null, columns: [{ name: id, type: bigint, nullable: false }] }] }
    Sink:
      description: The sink.
      headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Sink' }
          examples:
            nothing:
              value: { name: orders-topic, type: kafka, destination: 'kafka.example.com:9092',
                  settings: { user: app, password: true, timeout: 30s, batch_size: 1000 }, state: active, reason: null, failure: null, failing_since: null,
                  paused_until: null, gap: null, stream: main, ordering: key, backlog: 0, in_flight: 0, delayed: 0, dead_letters: 0 }
    SinkTested:
      description: The result of the test.
      content:
        application/json:
          schema:
            type: object
            required: [ok, failure, took, destination]
            properties:
              ok: { type: boolean }
              failure: { type: [string, 'null'], description: Why the destination cannot be used. }
              took: { $ref: '#/components/schemas/Duration' }
              destination: { type: string }
          examples:
            tested:
              value: { ok: true, failure: null, took: 12ms, destination: 'kafka.example.com:9092' }
    Tested:
      description: The response of the endpoint, if there was one.
      content:
        application/json:
          schema:
            type: object
            required: [ok, status, failure, took, body]
            properties:
              ok: { type: boolean, description: True if the status is 2xx. }
              status: { type: [integer, 'null'] }
              failure: { type: [string, 'null'], description: Why there was no response. }
              took: { $ref: '#/components/schemas/Duration' }
              body: { type: string, description: The first bytes of the response. }
              headers: { $ref: '#/components/schemas/WebhookResponseHeaders' }
          examples:
            nothing:
              value: { ok: true, status: 200, failure: null, took: 12ms, body: ok, headers: {} }
    UnknownBackfill:
      description: No such backfill, or no such source.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            unknown_backfill:
              value: { type: 'urn:penstock:problem:unknown-backfill', title: No such backfill, status: 404, code: UNKNOWN_BACKFILL,
                  detail: "source 'main' has no backfill 999999", request_id: 9f0c }
    UnknownNode:
      description: No member has this id.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            unknown_node:
              value: { type: 'urn:penstock:problem:unknown-node', title: No such member of the cluster, status: 404, code: UNKNOWN_NODE,
                  detail: "'n9' is not a member; the members are n1, n2, n3", request_id: 9f0c }
    MemberChangeRunning:
      description: The change has not ended after 12 seconds, and goes on. Send the same request again to wait for it.
      content: { application/json: { schema: { $ref: '#/components/schemas/Members' } } }
    MemberChangeRefused:
      description: The change is not safe or not possible, another one is running, or the upgrade is not finished. Nothing was changed.
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    UpgradeUnfinished:
      description: A member runs an older version, or does not respond.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    BackfillChanged:
      description: The backfill has ended.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            over:
              value: { type: 'urn:penstock:problem:backfill-changed', title: 'The backfill has ended, or was changed meanwhile', status: 409,
                  code: BACKFILL_CHANGED, detail: 'backfill 4711 of table public.orders is DONE at chunk 4', request_id: 9f0c }
    UnknownKey:
      description: No such key.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          examples:
            unknown_key:
              value: { type: 'urn:penstock:problem:unknown-key', title: No such key, status: 404, code: UNKNOWN_KEY,
                  detail: "there is no key 'no-such-key'", request_id: 9f0c }
    Changed:
      description: The group was changed again and again by other requests. Nothing was applied.
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    Retried:
      description: The messages can be delivered. Messages in flight, and those that wait for their first delivery, are left as they are.
      headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
      content:
        application/json:
          schema:
            type: object
            required: [retried]
            properties:
              retried: { type: integer, minimum: 0, description: Number of messages whose delay has ended. }
          examples:
            all:
              value: { retried: 12 }
            one:
              value: { retried: 1 }
    NotRetried:
      description: A seek has moved the group meanwhile, or the upgrade of the cluster is not finished.
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    KeyChanged:
      description: The key is revoked or was changed by another request, or the master key is missing. Nothing was applied.
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    Trimmed:
      description: The events at this position are not stored any more, or a restore has abandoned them.
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    TooLarge:
      description: The body is larger than 8 MiB. The connection is closed.
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    InFlightLimit:
      description: The group has the maximum number of messages in flight.
      headers: { Retry-After: { $ref: '#/components/headers/RetryAfter' } }
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    Unavailable:
      description: There is no leader at the moment, or the node is overloaded. The request may have been applied; repeat it.
      headers: { Retry-After: { $ref: '#/components/headers/RetryAfter' } }
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } } }
    SequinReceived:
      description: The messages. The list is empty if none came in time.
      headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
      content:
        application/json:
          schema:
            type: object
            required: [data]
            properties:
              data:
                type: array
                items:
                  type: object
                  required: [ack_id, data]
                  properties:
                    ack_id: { type: string, description: 'The receipt of this lease; it changes with every delivery.' }
                    data: { $ref: '#/components/schemas/SequinMessage' }
          examples:
            received:
              value: { data: [{ ack_id: receipt-of-a-lease, data: { record: { id: 42, status: paid }, changes: { status: new },
                  action: update, metadata: { table_schema: public, table_name: orders, commit_timestamp: '2026-11-21T10:00:00.123456Z',
                  commit_lsn: 97500059720, commit_idx: 0, database_name: shop, record_pks: ['42'], idempotency_key: OTc1MDAwNTk3MjA6MA==,
                  transaction_annotations: null, enrichment: null, consumer: { id: e227ccf9-b966-354f-a292-560073e3a2cf,
                  name: orders-worker, annotations: {} }, database: { id: 120c6d33-f098-3b92-b3b1-af210c8e5ab9, name: main, annotations: {},
                  database: shop, hostname: db.internal }, penstock: { id: 01J5BCFR8F8DBJDXAQ5YJPZ6VY, offset: '0000000000004711', xid: 565,
                  unchanged: [note], delivery_count: 1 } } } }] }
    SequinSettled:
      description: Always returned, also for unknown ids.
      headers: { penstock-log-index: { $ref: '#/components/headers/LogIndex' } }
      content:
        application/json:
          schema:
            type: object
            required: [success]
            properties:
              success: { const: true }
          examples:
            settled:
              value: { success: true }
            unknown_id:
              value: { success: true }
    SequinInvalidReceive:
      description: The request is not valid.
      content:
        application/json:
          schema: { $ref: '#/components/schemas/SequinProblem' }
          examples:
            too_many:
              value: { summary: Invalid `max_batch_size`. `max_batch_size` must be an integer between 1 and 1000. }
    SequinInvalidAckIds:
      description: The list of ids is not valid.
      content:
        application/json:
          schema: { $ref: '#/components/schemas/SequinProblem' }
          examples:
            none:
              value: { summary: Invalid ack_ids. Must send a top-level `ack_ids` property that is a non-empty list of the ack_id strings of received messages }
    SequinUnauthenticated:
      description: The token is missing, malformed, unknown or revoked.
      headers: { WWW-Authenticate: { $ref: '#/components/headers/Authenticate' } }
      content:
        application/json:
          schema: { $ref: '#/components/schemas/SequinProblem' }
          examples:
            no_key:
              value: { summary: expected an Authorization header }
    SequinForbidden:
      description: The key lacks the scope.
      content:
        application/json:
          schema: { $ref: '#/components/schemas/SequinProblem' }
          examples:
            no_scope:
              value: { summary: "the key 'STRANGER' lacks the scope consume" }
    SequinUnknown:
      description: No such group.
      content:
        application/json:
          schema: { $ref: '#/components/schemas/SequinProblem' }
          examples:
            unknown_group:
              value: { summary: 'Not found: No `sink consumer` found matching the provided ID or name' }
    SequinLater:
      description: The group has the maximum number of messages in flight (429), or there is no leader at the moment (503).
      headers: { Retry-After: { $ref: '#/components/headers/RetryAfter' } }
      content: { application/json: { schema: { $ref: '#/components/schemas/SequinProblem' } } }

  schemas:
    Name: { type: string, pattern: '^[A-Za-z0-9_-]{1,75}$' }
    GroupName: { type: string, pattern: '^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$' }
    KeyId: { type: string, pattern: '^[A-Za-z0-9_-]{1,64}$' }
    Offset: { type: string, pattern: '^[0-9]{16,19}$' }
    OffsetInput: { type: [string, integer], pattern: '^[0-9]{1,19}$', minimum: 0 }
    Next: { type: [string, 'null'], description: Where the next request starts; null at the end. }
    Duration: { type: string, pattern: '^[0-9]+m?s$' }
    DurationInput: { type: [string, number], minimum: 0 }
    SizeInput: { type: [string, integer], minimum: 0, description: 'Bytes, or text such as `20GiB`.' }
    SequinDuration: { type: [string, integer], pattern: '^[0-9]{1,9}(ms|s|m)?$', minimum: 0, maximum: 300000 }
    Time: { type: string, format: date-time, pattern: 'Z$' }
    TimeOrNull: { type: [string, 'null'], format: date-time }
    Lsn: { type: string, pattern: '^[0-9A-F]{1,8}/[0-9A-F]{1,8}$' }
    EventId: { type: string, pattern: '^[0-7][0-9A-HJKMNP-TV-Z]{25}$', description: 'A ULID; as a UUID it is the MessageId in SQS.' }
    LastError: { type: string, description: 'The last `error` of a nack, or the last failure of a webhook''s request. Missing if there was none.' }
    PreviewBytes: { type: integer, minimum: 256, maximum: 1048576,
        description: 'Cuts the longest values of an event whose row is larger than this many bytes. Default: events are whole.' }
    Action: { enum: [insert, update, delete, truncate, read, message, gap] }

    Problem:
      type: object
      required: [type, title, status, code, detail, request_id]
      properties:
        type: { type: string, pattern: '^urn:penstock:problem:[a-z-]+$' }
        title: { type: string }
        status: { type: integer }
        code:
          description: Error code for programs.
          enum:
            - MALFORMED_REQUEST
            - INVALID_REQUEST
            - INVALID_RECEIPT
            - OFFSET_OUT_OF_RANGE
            - UNAUTHENTICATED
            - FORBIDDEN
            - NOT_FOUND
            - UNKNOWN_GROUP
            - UNKNOWN_STREAM
            - UNKNOWN_EVENT
            - UNKNOWN_BACKFILL
            - SOURCE_CONFLICT
            - BACKFILL_EXISTS
            - BACKFILL_CHANGED
            - UNKNOWN_KEY
            - UNKNOWN_NODE
            - METHOD_NOT_ALLOWED
            - REQUEST_TIMEOUT
            - GROUP_EXISTS
            - GROUP_LIMIT
            - GROUP_CHANGED
            - KEY_EXISTS
            - KEY_REVOKED
            - KEY_CHANGED
            - KEY_LIMIT
            - MASTER_KEY
            - UPGRADE_UNFINISHED
            - MEMBER_CHANGE_REFUSED
            - MEMBER_CHANGE_RUNNING
            - OFFSET_ABANDONED
            - OFFSET_TRIMMED
            - PRECONDITION_FAILED
            - BODY_TOO_LARGE
            - TARGET_TOO_LONG
            - EXPECTATION_FAILED
            - IN_FLIGHT_LIMIT
            - HEADERS_TOO_LARGE
            - INTERNAL
            - NO_LEADER
            - OUTCOME_UNKNOWN
            - OVERLOADED
            - TOO_MANY_CONNECTIONS
            - ANSWER_TOO_LATE
            - SOURCE_UNAVAILABLE
            - NOT_READY
        detail: { type: string, description: 'Message for people: what was expected, what was found, and what to do.' }
        request_id: { type: string, description: 'Id of the request, as in the log of the node.' }
        allow: { type: string, description: Only with METHOD_NOT_ALLOWED. }
        earliest: { $ref: '#/components/schemas/Offset', description: Only with OFFSET_TRIMMED and OFFSET_ABANDONED. }
        latest: { $ref: '#/components/schemas/Offset', description: Only with OFFSET_TRIMMED and OFFSET_ABANDONED. }

    Event:
      type: object
      required: [id, offset, action, record, changes, unchanged, metadata]
      properties:
        id: { $ref: '#/components/schemas/EventId' }
        offset: { $ref: '#/components/schemas/Offset' }
        action: { $ref: '#/components/schemas/Action' }
        record: { type: [object, 'null'],
            description: 'The published columns of the row, `numeric` as a string. A delete has only those of the replica identity, a truncate null, a message `prefix`, `content` and `transactional`, and a gap `from_lsn`, `to_lsn` and `reason`.' }
        changes: { type: object, description: Old values of changed columns where they are known. }
        unchanged: { type: array, items: { type: string }, description: 'TOAST columns that did not change and are not in the record.' }
        metadata:
          type: object
          required: [stream, database, schema, table, key, commit_lsn, commit_ordinal, commit_timestamp, xid]
          properties:
            stream: { $ref: '#/components/schemas/Name' }
            database: { type: string }
            schema: { type: [string, 'null'] }
            table: { type: [string, 'null'] }
            key: { type: [object, 'null'],
                description: 'The primary key''s columns of the new row; of a delete the old ones. With `REPLICA IDENTITY FULL`, `NOTHING` or `USING INDEX` Postgres does not send which columns these are. They are then read from the catalog when the table is first seen or altered, so that older changes can have the columns of a newer primary key.' }
            commit_lsn: { $ref: '#/components/schemas/Lsn' }
            commit_ordinal: { type: integer, minimum: 0 }
            commit_timestamp: { $ref: '#/components/schemas/Time' }
            xid: { type: [integer, 'null'] }
            unparsed: { type: array, items: { type: string },
                description: 'Columns whose value is the text of Postgres, because it could not be read as its type. Missing if there are none.' }
            context: { type: object, additionalProperties: true, description: What the application wrote as the context of the transaction. }
            context_error: { type: string, description: 'Why the context was refused: not_json, not_an_object, too_large or unsupported_value.' }
            changes_omitted: { type: array, items: { type: string },
                description: 'Changed columns whose old value is not in `changes`, because the event would be larger than 16 MiB with it. Missing if there are none, else `unparsed` is present too.' }
        cut:
          type: object
          description: Only in a preview that differs from the event. Each value that was cut is a string with its beginning and `…`.
          required: [bytes, columns]
          properties:
            bytes: { type: integer, minimum: 0, description: Size of the whole event. }
            columns: { type: array, items: { type: string } }
        filter_error: { type: string, description: 'Only in a search, if its expression has failed on the event.' }
        error:
          type: object
          description: Only for a reader whose transform has failed on the event. The action is then `error`, and the record and the key are null.
          required: [code, detail]
          properties: { code: { const: TRANSFORM_FAILED }, detail: { type: string } }

    Events: { type: array, items: { $ref: '#/components/schemas/Event' } }

    Scan:
      type: object
      description: The offsets that a search has covered, and those that the stream has on this node.
      required: [from, to, complete, earliest, end]
      properties:
        from: { $ref: '#/components/schemas/Offset' }
        to: { $ref: '#/components/schemas/Offset', description: The offset after the last one that was covered. }
        complete: { type: boolean, description: True if nothing is left in the direction of the search. }
        earliest: { $ref: '#/components/schemas/Offset' }
        end: { $ref: '#/components/schemas/Offset' }

    RowHistory:
      type: object
      required: [table, key_columns, versions, revised, similar_keys, next, scan]
      properties:
        table: { type: string }
        key_columns: { type: array, items: { type: string }, description: Empty if this request has met no row of the table. }
        versions:
          type: array
          description: The events of the row, and the truncates of its table and gaps of the stream between them.
          items:
            type: object
            required: [event]
            properties:
              event: { $ref: '#/components/schemas/Event' }
              previous_key: { type: object, description: Only if this update has changed the key. The history follows the row. }
              differences: { $ref: '#/components/schemas/Differences' }
              compared_with: { $ref: '#/components/schemas/ComparedWith' }
        revised:
          type: array
          description: Updates of earlier responses that were compared with `nothing`, and whose previous version this request has found.
          items:
            type: object
            required: [offset, differences, compared_with]
            properties:
              offset: { $ref: '#/components/schemas/Offset' }
              differences: { $ref: '#/components/schemas/Differences' }
              compared_with: { $ref: '#/components/schemas/ComparedWith' }
        similar_keys: { type: array, items: { type: object }, description: 'Keys of other rows that differ only in case, padding or zeros.' }
        next: { $ref: '#/components/schemas/Next' }
        scan: { $ref: '#/components/schemas/Scan' }
    Differences:
      type: array
      description: The columns that an update has changed.
      items:
        type: object
        required: [column, new]
        properties:
          column: { type: string }
          old: { description: Missing if it is unknown. }
          new: { description: The value after the update. }
          cut: { type: boolean, description: True if a preview has cut one of the two values. }
    ComparedWith:
      enum: [event, previous_version, nothing]
      description: Where the old values come from. With `nothing`, no earlier event of the row was found, so the differences may be incomplete.

    Source:
      type: object
      required: [name, stream, database, slot, publication, phase, state, code, detail, stop_reason, epoch, timeline, last_commit_lsn,
        confirmed_lsn, durable_lsn, lag_bytes]
      properties:
        name: { $ref: '#/components/schemas/Name' }
        stream: { $ref: '#/components/schemas/Name' }
        database: { type: string }
        slot: { type: string }
        publication: { type: string }
        phase: { enum: [intent, ready, stopped], description: 'Phase in the log: `intent` until slot and publication exist, `stopped` by a gap for `stop_reason`.' }
        state: { type: string, description: 'State on the leader: `streaming` while it is connected, `idle` if the source is no longer read.' }
        code: { type: string, description: '`ok` if changes arrive, else the problem, such as `stalled` if none arrive on an open connection.' }
        detail: { type: [string, 'null'], description: 'What is wrong or keeps WAL in Postgres, and what to do.' }
        stop_reason: { type: [string, 'null'] }
        epoch: { type: integer, minimum: 1 }
        timeline: { type: integer, minimum: 0 }
        last_commit_lsn: { $ref: '#/components/schemas/Lsn' }
        confirmed_lsn: { $ref: '#/components/schemas/Lsn' }
        durable_lsn: { $ref: '#/components/schemas/Lsn' }
        lag_bytes: { type: integer, minimum: 0 }
        host: { type: [string, 'null'], description: '`host:port`, or several with commas between them. Null if the source was removed.' }
        role: { type: [string, 'null'] }
        url: { type: string, description: 'The connection string of an added source, without its password.' }
        password_file: { type: string }
        origin: { enum: [configuration, cluster, null] }
        # settings: source
        numeric: { enum: [string, number], description: "Format of numeric values. A string keeps every digit in every parser." }
        bigint: { enum: [number, text, safe], description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53." }
        # end of settings
        lag_seconds: { type: [number, 'null'], description: Age of the newest stored change while more are pending. Null if unknown. }
        retained_wal_bytes: { type: [integer, 'null'], description: WAL that the slot retains. Null if unknown. }
        wal_limit_bytes: { type: [integer, 'null'], description: 'Retained WAL at which Postgres may invalidate the slot; -1 without a limit. Null if unknown.' }
        warnings: { type: array, items: { type: string }, description: 'Only when the source is added or changed: an adopted slot, or tables that its publication lacks.' }

    Series: { type: array, items: { type: [number, 'null'] }, description: 'A value for each step; null if it is unknown.' }
    ConnectionString: { type: string, maxLength: 4096,
        description: '`postgresql://user:password@host:port/database?sslmode=require`, or another form that a provider shows. A `password` beside it takes precedence.' }
    FixStatements: { type: array, maxItems: 3000, items: { type: string },
        description: 'Statements of fixes that are `runnable`. Default: those of all fixes that are `safe`.' }
    OtherRole:
      type: object
      description: A role that runs the SQL in place of that of the source, such as the owner of the tables. It is not stored.
      additionalProperties: false
      required: [user]
      properties:
        user: { type: string }
        password: { type: string }
    DoctorReport:
      type: object
      required: [database, server, reachable, failed, findings, applied, refused]
      properties:
        database: { type: string }
        server: { type: string, description: Product and version; empty without a connection. }
        see: { type: string, description: Page of the manual for this provider. }
        notes: { type: array, items: { type: string } }
        reachable: { type: boolean }
        failed: { type: integer, minimum: 0 }
        findings:
          type: array
          description: In the order of the checks. A check may have several findings.
          items:
            type: object
            required: [number, check, title, status, found, why, fix]
            properties:
              number: { type: integer }
              check: { type: string, description: Stable id for programs. }
              title: { type: string }
              status: { enum: [ok, warn, fail, skipped] }
              found: { type: string }
              why: { type: string }
              fix:
                type: object
                required: [text, sql, safe, runnable]
                properties:
                  text: { type: string }
                  sql: { type: array, items: { type: string } }
                  safe: { type: boolean, description: True if the statements only add something. }
                  runnable: { type: boolean, description: True if Penstock runs the statements when a request names them. }
        applied: { type: array, items: { type: string } }
        refused: { type: array, items: { type: object, required: [sql, detail], properties: { sql: { type: string }, detail: { type: string } } } }
    Tables:
      type: object
      required: [publication, publication_exists, truncated, tables]
      properties:
        publication: { type: string }
        publication_exists: { type: boolean }
        truncated: { type: boolean, description: 'True if the database has more than 5,000 tables.' }
        tables:
          type: array
          items:
            type: object
            required: [name, published, partitioned, partition_of, key, replica_identity, estimated_rows, problem, columns]
            properties:
              name: { type: string }
              published: { type: boolean, description: 'True if its changes are sent, under its own name or that of its root or its partitions.' }
              partitioned: { type: boolean }
              partition_of: { type: [string, 'null'] }
              key: { type: array, items: { type: string } }
              replica_identity: { enum: [default, full, index, nothing] }
              estimated_rows: { type: [integer, 'null'], description: Null if the table was never analyzed. }
              problem: { type: [string, 'null'], description: Why the table should not be published as it is. }
              columns:
                type: array
                items: { type: object, required: [name, type, nullable], properties: { name: { type: string }, type: { type: string }, nullable: { type: boolean } } }

    AcceptedGap:
      type: object
      required: [epoch, from_lsn, slot_created, tables]
      properties:
        epoch: { type: integer, minimum: 2, description: Epoch that begins after the gap. }
        from_lsn: { $ref: '#/components/schemas/Lsn', description: Position from which the slot has all changes again. }
        slot_created: { type: boolean }
        tables: { type: array, items: { type: string }, description: Tables in the publication. }
        backfills: { type: array, items: { type: integer }, description: Numbers of the backfills that a resync has started. }

    Backfill:
      type: object
      required: [id, source, table, where, rows_per_second, state, rows, estimated_rows, chunks, started_at, changed_at,
        average_rows_per_second, reason]
      properties:
        id: { type: integer, minimum: 1 }
        source: { $ref: '#/components/schemas/Name' }
        table: { type: string }
        where: { type: [string, 'null'] }
        rows_per_second: { type: [integer, 'null'] }
        state: { enum: [running, paused, done, canceled, failed] }
        rows: { type: integer, minimum: 0, description: 'Rows that were read, including those left out because they changed meanwhile.' }
        estimated_rows: { type: integer, minimum: 0, description: 'Rows in the table, as Postgres estimates them; 0 while unknown.' }
        chunks: { type: integer, minimum: 0 }
        started_at: { $ref: '#/components/schemas/Time' }
        changed_at: { $ref: '#/components/schemas/Time' }
        average_rows_per_second: { type: integer, minimum: 0 }
        reason: { type: [string, 'null'], description: 'Why the backfill failed, or what it waits for.' }
        group: { type: [string, 'null'], description: 'Present if only one group or webhook gets the rows: its name, or null if it was deleted.' }
        recipients: { $ref: '#/components/schemas/BackfillRecipients' }
        backfills: { type: array, items: { type: object }, description: 'Only when a pattern is started: the backfill of each table, in this same form. The other members describe the first.' }
        withheld: { $ref: '#/components/schemas/Withheld' }

    BackfillRecipients:
      type: object
      description: The groups and webhooks whose filters can select the rows, without the one that is created. Only in responses that start or preview a backfill.
      required: [groups, webhooks]
      properties:
        groups: { type: array, items: { type: string } }
        webhooks: { type: array, items: { type: string } }

    Trace:
      type: object
      required: [id, stream, offset, table, action, position, committed_at, appended_at, log_index, batch, groups]
      properties:
        id: { $ref: '#/components/schemas/EventId' }
        stream: { $ref: '#/components/schemas/Name' }
        offset: { $ref: '#/components/schemas/Offset' }
        table: { type: [string, 'null'] }
        action: { $ref: '#/components/schemas/Action' }
        position:
          type: object
          required: [epoch, commit_lsn, commit_ordinal]
          properties:
            epoch: { type: integer, minimum: 1 }
            commit_lsn: { $ref: '#/components/schemas/Lsn' }
            commit_ordinal: { type: integer, minimum: 0 }
        committed_at: { $ref: '#/components/schemas/Time' }
        appended_at: { $ref: '#/components/schemas/Time' }
        log_index: { type: integer, minimum: 0, description: Raft index of the entry that stored the event. }
        batch:
          type: object
          required: [offset, events]
          properties:
            offset: { $ref: '#/components/schemas/Offset' }
            events: { type: integer, minimum: 1 }
        counts: { type: object, additionalProperties: { type: integer, minimum: 1 },
            description: 'Number of groups in each state, before `state`, `after` and `limit` are applied.' }
        next: { $ref: '#/components/schemas/Next' }
        groups:
          type: array
          items:
            type: object
            required: [group, state]
            properties:
              group: { $ref: '#/components/schemas/GroupName' }
              state: { enum: [in_flight, delayed, ready, dying, parked, ahead, dead, not_matched, before_start, settled, unknown] }
              doubt: { type: string, description: Why it is not known whether a consumer has acknowledged the event. }
              delivery_count: { type: integer, minimum: 0 }
              first_delivered_at: { $ref: '#/components/schemas/Time' }
              last_delivered_at: { $ref: '#/components/schemas/Time' }
              redriven_from: { $ref: '#/components/schemas/Offset', description: Number that the message had as a dead letter. }
              ends_in: { $ref: '#/components/schemas/Duration' }
              ends_at: { $ref: '#/components/schemas/Time' }
              why:
                enum: [key, other_key, truncate, table, nothing, unknown]
                description: >-
                  What the event waits for. `key`: an earlier message of its key. `other_key`: one of its old or new key, because it changes the key.
                  `truncate`: an earlier truncate of the table. `table`: all earlier messages of the table, because it is a truncate. `nothing`: nothing
                  any more. `unknown`: a message that one request could not find.
              blocked_by: { $ref: '#/components/schemas/Unsettled' }
              reason: { type: string }
              died_at: { $ref: '#/components/schemas/Time' }
              dead_letter: { $ref: '#/components/schemas/Offset', description: Number of the dead letter. }
              last_error: { $ref: '#/components/schemas/LastError' }
              filter_error: { type: string, description: 'Why the expression of the group fails on the event, which it gets for that reason.' }
              mismatch:
                type: object
                description: Why the state is `not_matched`.
                required: [kind]
                properties:
                  kind: { enum: [table, action, where, mode, queue, duplicate, backfill] }
                  detail: { type: string }
                  condition: { type: string, description: The first condition of the expression that is not true. }
                  withheld: { $ref: '#/components/schemas/Withheld' }
              withheld: { $ref: '#/components/schemas/Withheld' }

    Start:
      description: 'A position in the log. As an object: the first event to deliver.'
      oneOf:
        - enum: [earliest, latest]
        - type: object
          additionalProperties: false
          required: [offset]
          properties: { offset: { $ref: '#/components/schemas/OffsetInput' } }
        - type: object
          additionalProperties: false
          required: [time]
          properties: { time: { type: string, format: date-time, description: The first event that was committed at this time or later. } }
        - type: object
          additionalProperties: false
          required: [lsn]
          properties: { lsn: { $ref: '#/components/schemas/Lsn' } }

    Filter:
      type: object
      additionalProperties: false
      properties:
        tables: { type: array, maxItems: 1000, items: { type: string, description: '`schema.table`, or a pattern such as `public.*` or `tenant_*.orders`; a name with a dot or a `*` in double quotes' } }
        actions: { type: array, maxItems: 1000, items: { $ref: '#/components/schemas/Action' } }
        where: { type: string, maxLength: 4096, description: Expression over the values of the event. }

    NeedsFullIdentity:
      type: array
      items: { type: string }
      description: The tables that lack the old values which `warnings` are about. `setFullIdentity` adds them. Missing if there are none.

    FilterWarnings:
      type: array
      items: { type: string }
      description: Sentences for people about parts of the filter that can never match, and about names in the transform that are not published, each with what helps. Missing if there are none.

    Transform:
      type: object
      additionalProperties: false
      description: >-
        What a reader gets of each event, in at most 65,536 bytes. The rules name columns as Postgres does, and `format` or `body` sees the result.
        With one of these two, the message takes the place of the event object in every response, and may be any JSON value.
      properties:
        include: { $ref: '#/components/schemas/ColumnsByTable', description: Only these columns of these tables are shown. }
        exclude: { $ref: '#/components/schemas/ColumnsByTable', description: These columns are left out. }
        mask: { $ref: '#/components/schemas/ColumnsByTable', description: These columns have the value `***`. }
        rename:
          type: object
          maxProperties: 1000
          description: The new name of each column, by table or pattern.
          additionalProperties: { type: object, additionalProperties: { type: string, minLength: 1, maxLength: 63 } }
        format: { enum: [native, row, cloudevents, debezium, debezium-schema, debezium-legacy, sequin] }
        body: { type: string, description: An expression that builds the whole message. It excludes `format`. }
        context:
          description: Shows the context of transactions, hides it, or shows only these members. A token hides it by default.
          oneOf: [{ type: boolean }, { type: array, items: { type: string }, maxItems: 100 }]
        allow_unknown: { type: boolean, description: Names that are not published give a warning instead of an error. }

    ColumnsByTable:
      type: object
      maxProperties: 1000
      additionalProperties: { type: array, items: { type: string, minLength: 1, maxLength: 63 } }

    GroupChange:
      type: object
      additionalProperties: false
      properties:
        # settings: change of a group
        visibility_timeout: { $ref: '#/components/schemas/DurationInput', description: "Time for which a received message is leased, at most 12h." }
        delay: { $ref: '#/components/schemas/DurationInput', description: "Time for which each event is hidden before its first delivery, at most 12h." }
        max_deliveries: { type: integer, minimum: 0, maximum: 2147483647, description: "Failed deliveries after which a message becomes a dead letter. Default of a new one: 0, no limit." }
        dead_letter_group: { type: string, description: "Group of the same stream and ordering that receives the dead letters as messages. Default of a new one: '', dead letters are kept." }
        mode: { enum: [changes, rows], description: "rows: deliver only the newest version of a row, and no deletes." }
        retention: { enum: [trim, hold], description: "hold: retention keeps the events that this group has not acknowledged." }
        transform: { anyOf: [{ $ref: '#/components/schemas/Transform' }, { type: 'null' }], description: "Columns to include, exclude, mask or rename, and the format or body of each message. Null restores the default." }
        # end of settings
        ordering: { enum: [none, key], description: Cannot be changed. }
        filter: { $ref: '#/components/schemas/Filter', description: Replaces the whole filter. }

    NewGroup:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: { $ref: '#/components/schemas/GroupName' }
        stream: { $ref: '#/components/schemas/Name', description: 'Default: the stream of the default source.' }
        start: { $ref: '#/components/schemas/Start', default: latest }
        # settings: new group
        visibility_timeout: { $ref: '#/components/schemas/DurationInput', default: "30s", description: "Time for which a received message is leased, at most 12h." }
        delay: { $ref: '#/components/schemas/DurationInput', default: "0s", description: "Time for which each event is hidden before its first delivery, at most 12h." }
        max_deliveries: { type: integer, minimum: 0, maximum: 2147483647, default: 0, description: "Failed deliveries after which a message becomes a dead letter. Default of a new one: 0, no limit." }
        dead_letter_group: { type: string, default: "", description: "Group of the same stream and ordering that receives the dead letters as messages. Default of a new one: '', dead letters are kept." }
        mode: { enum: [changes, rows], default: "changes", description: "rows: deliver only the newest version of a row, and no deletes." }
        retention: { enum: [trim, hold], default: "trim", description: "hold: retention keeps the events that this group has not acknowledged." }
        transform: { $ref: '#/components/schemas/Transform', default: {}, description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default of a new one: {}, events as they are." }
        # end of settings
        ordering: { enum: [none, key], default: none, description: '`key`: a change of a row is delivered after the earlier ones were acknowledged.' }
        key_columns: { type: object, maxProperties: 1000, additionalProperties: { type: array, minItems: 1, maxItems: 16, items: { type: string } },
            description: 'With `ordering: key`: by `schema.table` or a pattern of tables, the columns that replace the key of its rows.' }
        filter: { $ref: '#/components/schemas/Filter' }
        backfill: { type: boolean, default: false,
            description: 'Also copy the existing rows of its tables into the stream, as events with the action `read`. Every group that wants these receives them.' }
        exclusive_backfill: { type: boolean, default: false, description: 'Like `backfill`, but no other group, webhook or live stream gets the rows.' }
        delivery: { enum: [pull, pulse],
            description: '`pulse`: the group is for the stream of this name in the client of Prisma Pulse. It takes a `filter` with exactly one table, `start` and `retention`, which is `hold` by default.' }

    Group:
      type: object
      required: [name, stream, start, start_offset, visibility_timeout, max_deliveries, ordering, mode, retention, filter, created_at]
      properties:
        name: { $ref: '#/components/schemas/GroupName' }
        stream: { $ref: '#/components/schemas/Name' }
        sqs_queue: { type: string, description: Name of the group as an SQS queue. }
        delivery: { enum: [pull, webhook, sink, pulse],
            description: 'How its messages are delivered. The messages and dead letters of a webhook or a sink need the scope `admin`.' }
        start: { $ref: '#/components/schemas/Start' }
        start_offset: { $ref: '#/components/schemas/Offset' }
        # settings: group
        visibility_timeout: { $ref: '#/components/schemas/Duration', description: "Time for which a received message is leased, at most 12h." }
        delay: { $ref: '#/components/schemas/Duration', description: "Time for which each event is hidden before its first delivery, at most 12h." }
        max_deliveries: { type: integer, minimum: 0, maximum: 2147483647, description: "Failed deliveries after which a message becomes a dead letter." }
        dead_letter_group: { $ref: '#/components/schemas/GroupName', description: "Group of the same stream and ordering that receives the dead letters as messages." }
        mode: { enum: [changes, rows], description: "rows: deliver only the newest version of a row, and no deletes." }
        retention: { enum: [trim, hold], description: "hold: retention keeps the events that this group has not acknowledged." }
        transform: { $ref: '#/components/schemas/Transform', description: "Columns to include, exclude, mask or rename, and the format or body of each message." }
        # end of settings
        ordering: { enum: [none, key] }
        key_columns: { type: object, maxProperties: 1000, additionalProperties: { type: array, minItems: 1, maxItems: 16, items: { type: string } },
            description: 'With `ordering: key`: by `schema.table` or a pattern of tables, the columns that replace the key of its rows.' }
        filter: { $ref: '#/components/schemas/Filter' }
        queue:
          type: object
          description: Settings of a queue for messages of your own.
          required: [delay, maximum_message_size, message_retention, content_based_deduplication]
          properties:
            delay: { $ref: '#/components/schemas/Duration' }
            maximum_message_size: { type: integer }
            message_retention: { $ref: '#/components/schemas/Duration' }
            content_based_deduplication: { type: boolean }
        created_at: { $ref: '#/components/schemas/Time' }
        backfills: { type: array, items: { type: integer }, description: 'Numbers of the backfills, if `backfill` was requested.' }
        backfill_recipients: { $ref: '#/components/schemas/BackfillRecipients' }
        unpublished_tables: { type: array, items: { type: string }, description: 'Tables of the filter that the source does not publish, because they are misspelt, renamed, not created yet, or published by partition. Missing if there are none.' }
        warnings: { $ref: '#/components/schemas/FilterWarnings' }
        needs_full_identity: { $ref: '#/components/schemas/NeedsFullIdentity' }
        missing_columns: { type: array, items: { type: string }, description: 'Columns of the expression or of `key_columns` that the source does not publish, for example after they were renamed, and `changes.…` for old values that need REPLICA IDENTITY FULL. Missing if there are none.' }
        state: { enum: [active, paused] }
        floor: { $ref: '#/components/schemas/Offset', description: The low watermark. The group has finished all events below it. }
        scan: { $ref: '#/components/schemas/Offset', description: The read position. The group has applied its filter to all events below it. }
        backlog: { type: integer, minimum: 0, description: Events for the group that were never delivered. An estimate if there are many. }
        in_flight: { type: integer, minimum: 0, description: Messages that are leased. }
        delayed: { type: integer, minimum: 0, description: Messages that were released with a delay. }
        ready: { type: integer, minimum: 0, description: Messages that were released or whose lease ended. The next receive can have them. }
        parked: { type: integer, minimum: 0,
            description: 'Keys of an ordered group whose messages wait for an earlier one. At 120,000 the group stops reading.' }
        dying: { type: integer, minimum: 0, description: Messages that failed for the last time and are not yet stored as dead letters. }
        redriven: { type: integer, minimum: 0, description: Number of these messages that were dead letters before. }
        dead_letters: { type: integer, minimum: 0, description: Dead letters that the group keeps. }
        oldest_dead_letter: { $ref: '#/components/schemas/TimeOrNull', description: When the dead letter with the lowest number failed for the last time. }
        queue_attributes:
          type: object
          additionalProperties: { type: string }
          description: SQS attributes that are stored as they were set, such as Policy. Missing if there are none.
        lost_at_most: { type: integer, minimum: 0, description: 'Messages that retention deleted before the group had finished them. An upper bound: the filter had not been applied to events that the group had not read.' }
        last_lost_at: { $ref: '#/components/schemas/TimeOrNull' }
        filter_failures: { type: integer, minimum: 0,
            description: 'Events that were delivered because the filter failed on them, since the leader started. Each of `missing_columns` counts as one.' }
        oldest_unsettled_age: { type: number, minimum: 0, description: Age of the oldest unacknowledged message in seconds. }
        activity:
          type: object
          description: What the present leader has counted, from `since` on.
          required: [since, delivered, acknowledged, redelivered, dead, acknowledged_per_second, last_receive_at, waiting_receives]
          properties:
            since: { $ref: '#/components/schemas/Time' }
            delivered: { type: integer, minimum: 0, description: 'All deliveries, including the repeated ones.' }
            acknowledged: { type: integer, minimum: 0 }
            redelivered: { type: integer, minimum: 0 }
            dead: { type: integer, minimum: 0 }
            acknowledged_per_second: { type: [number, 'null'], description: 'In the last step of five seconds; null until the leader has finished one.' }
            last_receive_at: { type: [string, 'null'], format: date-time, description: When the last receive began; null if there was none. }
            waiting_receives: { type: integer, minimum: 0 }
        withheld: { $ref: '#/components/schemas/Withheld' }
    DescribedGroup:
      allOf:
        - $ref: '#/components/schemas/Group'
        - required: [state, floor, scan, backlog, in_flight, delayed, ready, parked, dying, redriven, dead_letters, oldest_dead_letter,
            lost_at_most, last_lost_at, filter_failures, oldest_unsettled_age]

    WebhookUrl: { type: string, maxLength: 2048, pattern: '^https?://',
        description: URL of the endpoint. Redirects are not followed. Private addresses are refused unless the nodes allow them. }
    WebhookMethod: { enum: [POST, PUT] }
    WebhookFormat: { enum: [native, cloudevents], description: 'Events as in this API, or in CloudEvents 1.0.' }
    WebhookHeaders: { type: object, maxProperties: 20, additionalProperties: { type: [string, 'null'], maxLength: 4096 },
        description: Additional header fields of each request; null removes one. Values are stored encrypted. }
    WebhookProxy: { type: [string, 'null'], maxLength: 2048,
        description: 'URL of an HTTP proxy, or `none`; null stands for the default of the nodes. Its user and password are stored encrypted and never returned.' }
    WebhookClientCertificate:
      type: [object, 'null']
      description: Certificate for an endpoint that requires one; null removes it. It is stored encrypted.
      additionalProperties: false
      required: [certificate, key]
      properties:
        certificate: { type: string, description: 'The certificate and its intermediates, in PEM.' }
        key: { type: string, description: 'Its private key, in PEM (PKCS #8, not encrypted).' }
    WebhookResponseHeaders: { type: object, additionalProperties: { type: string },
        description: 'Header fields that explain the response, such as `location`, by name in lower case.' }
    Webhook:
      type: object
      required: [name, url, method, format, timeout, batch_size, concurrency, headers, state, reason, failing_since, paused_until, stream, ordering,
          backlog, in_flight, delayed, dead_letters]
      properties:
        name: { $ref: '#/components/schemas/GroupName' }
        url: { $ref: '#/components/schemas/WebhookUrl' }
        method: { $ref: '#/components/schemas/WebhookMethod' }
        format: { $ref: '#/components/schemas/WebhookFormat' }
        timeout: { $ref: '#/components/schemas/Duration' }
        batch_size: { type: integer, minimum: 1 }
        concurrency: { type: integer, minimum: 1 }
        headers: { type: array, items: { type: string }, description: Names of the additional header fields. }
        # settings: webhook
        url: { type: string, description: "URL of the endpoint, with http or https." }
        method: { enum: [POST, PUT], description: "Method of the requests." }
        format: { enum: [native, cloudevents], description: "cloudevents: each message is wrapped in a CloudEvent." }
        timeout: { $ref: '#/components/schemas/Duration', description: "Time limit of a request, up to 1h." }
        batch_size: { type: integer, minimum: 1, maximum: 100, description: "Maximum number of events in a request, 1 to 100. Above 1 the body is an array." }
        concurrency: { type: integer, minimum: 1, maximum: 256, description: "Maximum number of concurrent requests, 1 to 256." }
        secret: { type: boolean, description: "Signing secret: whsec_ and 24 to 64 bytes in base64. A new webhook without one gets a random secret. True if it is set. The value is never shown." }
        headers: { type: boolean, description: "Further header fields of each request. A change keeps those that it does not name, and null removes one. True if it is set. The value is never shown." }
        proxy: { type: boolean, description: "URL of an HTTP proxy, or none. Without this, webhooks.proxy of the nodes applies. True if it is set. The value is never shown." }
        client_certificate: { type: boolean, description: "Certificate, intermediates and key in one PEM text, for an endpoint that requires mutual TLS. True if it is set. The value is never shown." }
        path: { type: string, description: "Expression for a path that is appended to the URL, such as '/orders/' + record.id." }
        event_headers: { type: object, maxProperties: 20, additionalProperties: { type: string }, description: "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}." }
        envelope: { enum: [auto, data], description: "data: every body is an object with the array of messages in 'data', as in Sequin's batches." }
        # end of settings
        proxy: { $ref: '#/components/schemas/WebhookProxy' }
        client_certificate:
          type: [object, 'null']
          required: [subject, expires_at]
          properties: { subject: { type: string }, expires_at: { $ref: '#/components/schemas/Time' } }
        backfills: { type: array, items: { type: integer }, description: 'Numbers of the backfills, if `backfill` was requested.' }
        backfill_recipients: { $ref: '#/components/schemas/BackfillRecipients' }
        state: { enum: [active, paused, disabled] }
        warnings: { $ref: '#/components/schemas/FilterWarnings' }
        needs_full_identity: { $ref: '#/components/schemas/NeedsFullIdentity' }
        reason: { type: [string, 'null'], description: 'Why it is disabled, or why nothing can be sent.' }
        failing_since: { $ref: '#/components/schemas/TimeOrNull', description: Time since which all requests have failed. }
        paused_until: { $ref: '#/components/schemas/TimeOrNull',
            description: 'End of a pause that the endpoint has caused, by `Retry-After` or by failing.' }
        stream: { $ref: '#/components/schemas/Name' }
        ordering: { enum: [none, key] }
        transform: { $ref: '#/components/schemas/Transform' }
        backlog: { type: integer, minimum: 0 }
        in_flight: { type: integer, minimum: 0 }
        delayed: { type: integer, minimum: 0, description: Events that wait for their next attempt. }
        dead_letters: { type: integer, minimum: 0 }
        secret: { type: string, description: 'Signing secret, if this request has created it.' }
        withheld: { $ref: '#/components/schemas/Withheld' }
    NewSinkMembers:
      type: object
      description: The members that a new sink of any type can have.
      additionalProperties: true
      properties:
        name: { $ref: '#/components/schemas/GroupName', description: Name of the sink and of its group. Only a test can be without it. }
        stream: { $ref: '#/components/schemas/Name', description: 'Default: the stream of the default source.' }
        start: { $ref: '#/components/schemas/Start', default: latest }
        # settings: new sink
        timeout: { $ref: '#/components/schemas/DurationInput', default: "30s", description: "Time that the destination may take for a batch, from 1s to 1h." }
        batch_size: { type: integer, minimum: 1, maximum: 1000, default: 1000, description: "Maximum number of events in a batch." }
        delay: { $ref: '#/components/schemas/DurationInput', default: "0s", description: "Time for which each event is hidden before its first delivery, at most 12h." }
        max_deliveries: { type: integer, minimum: 0, maximum: 2147483647, default: 10, description: "Failed deliveries after which a message becomes a dead letter." }
        dead_letter_group: { type: string, default: "", description: "Group of the same stream and ordering that receives the dead letters as messages. Default of a new one: '', dead letters are kept." }
        mode: { enum: [changes, rows], default: "changes", description: "rows: deliver only the newest version of a row, and no deletes." }
        retention: { enum: [trim, hold], default: "trim", description: "hold: retention keeps the events that this group has not acknowledged." }
        transform: { $ref: '#/components/schemas/Transform', default: {}, description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default of a new one: {}, events as they are." }
        # end of settings
        ordering: { enum: [none, key], default: key, description: '`key`: a change of a row is written after the earlier ones.' }
        key_columns: { type: object, maxProperties: 1000, additionalProperties: { type: array, minItems: 1, maxItems: 16, items: { type: string } } }
        filter: { $ref: '#/components/schemas/Filter' }
        backfill: { type: boolean, default: false, description: 'Also write the existing rows of its tables, as `backfill` of a group does.' }
        exclusive_backfill: { type: boolean, default: false, description: 'Like `backfill`, but no other group or live stream gets the rows.' }
    # settings: types of sinks
    NewSink:
      oneOf:
        - { $ref: '#/components/schemas/NewKafkaSink' }
        - { $ref: '#/components/schemas/NewPostgresSink' }
        - { $ref: '#/components/schemas/NewElasticsearchSink' }
        - { $ref: '#/components/schemas/NewOpensearchSink' }
        - { $ref: '#/components/schemas/NewMeilisearchSink' }
        - { $ref: '#/components/schemas/NewTypesenseSink' }
        - { $ref: '#/components/schemas/NewWebhookSink' }
    NewKafkaSink:
      description: "Writes each change as a record to Kafka."
      allOf:
        - { $ref: '#/components/schemas/NewSinkMembers' }
        - type: object
          additionalProperties: true
          required: [type, brokers]
          properties:
            type: { enum: [kafka] }
            brokers: { type: array, items: { type: string }, minItems: 1, maxItems: 100, description: "Some brokers of the cluster, each as host:port." }
            topic_prefix: { type: string, description: "Each table has the topic PREFIX.SCHEMA.TABLE. Without this, the prefix is the name of the sink." }
            topic: { type: string, description: "An expression that gives the topic of each event. A constant needs quotes, as in 'orders'." }
            key: { type: string, description: "An expression that gives the key of each record, in place of the row's key." }
            tombstones: { type: boolean, default: true, description: "Whether a deleted or changed key gets a record without a value." }
            truncate: { type: boolean, default: false, description: "Whether a truncate is written, to each partition of its topic." }
            create_topics: { type: boolean, default: false, description: "Whether the sink creates missing topics. Without this, only the broker may create them." }
            partitions: { type: integer, minimum: 0, maximum: 10000, default: 0, description: "The partitions of a topic that the sink creates. Default of a new one: 0, the broker's default." }
            replication_factor: { type: integer, minimum: 0, maximum: 100, default: 0, description: "The replicas of a topic that the sink creates. Default of a new one: 0, the broker's default." }
            compact: { type: boolean, default: false, description: "Whether a topic that the sink creates is compacted, if its first record has a key." }
            compression: { enum: [none, gzip, lz4, zstd], default: "none", description: "How records are compressed." }
            transactional_id: { type: string, description: "No other producer may use this id. Without this, it is penstock-CLUSTER-SINK." }
            tls: { type: boolean, default: false, description: "Whether connections use TLS. They also do if tls_ca or tls_certificate is given." }
            tls_ca: { type: string, description: "The authorities of the brokers' certificates, in place of those that Java trusts." }
            tls_certificate: { type: string, description: "The client's certificate, followed by its intermediates." }
            tls_key: { type: string, description: "The key of the client's certificate, in PKCS #8 and not encrypted." }
            sasl: { enum: [plain, scram-sha-256, scram-sha-512], description: "The mechanism of the login." }
            user: { type: string, description: "The user of the login." }
            password: { type: string, description: "The password of the login." }
    NewPostgresSink:
      description: "Keeps copies of tables in a Postgres, or appends events to an audit table, exactly once."
      allOf:
        - { $ref: '#/components/schemas/NewSinkMembers' }
        - type: object
          additionalProperties: true
          required: [type, database]
          properties:
            type: { enum: [postgres] }
            database: { type: string, description: "The connection string, as the provider shows it. A password in it is moved to `password`." }
            password: { type: string, description: "The password of the connection string's role." }
            tls_ca: { type: string, description: "The authorities with which the server's certificate is verified." }
            write_mode: { enum: [copy, audit], default: "copy", description: "Whether the sink keeps a copy of each table, or appends each event to an audit table." }
            target_schema: { type: string, description: "The schema of all tables that the sink writes. Without it, a copy has the schema of its source, and all other tables are in `public`." }
            target_table: { type: string, description: "An expression for the name of an event's table, such as `'shop_' + metadata.table`. Without it, a copy has the name of its source, and the audit table is `penstock_audit`." }
            create_tables: { type: boolean, default: false, description: "Whether the sink creates missing schemas, tables and columns, and makes the tables that it has created follow migrations. Otherwise it stops if one is missing." }
            truncate: { type: boolean, default: false, description: "Whether a truncate at the source empties the copy. Otherwise the copy keeps its rows." }
            skip_triggers: { type: boolean, default: false, description: "Whether the sink writes without triggers and without checks of foreign keys, as a subscription does." }
            apply_drops: { type: boolean, default: false, description: "Whether a sink with `create_tables` drops the columns and tables that the source has dropped. Otherwise it keeps them." }
    NewElasticsearchSink:
      description: "Keeps indexes of Elasticsearch equal to tables."
      allOf:
        - { $ref: '#/components/schemas/NewSinkMembers' }
        - type: object
          additionalProperties: true
          required: [type, endpoint]
          properties:
            type: { enum: [elasticsearch] }
            endpoint: { type: string, description: "The URL of the server." }
            user: { type: string, description: "The user for basic authentication." }
            password: { type: string, description: "The password of the user." }
            api_key: { type: string, description: "The API key." }
            index: { type: string, description: "The name of the index, or an expression for it. Without it each table has its own index." }
            id: { type: string, description: "An expression for the id of the document. Without it the row's key is the id." }
            truncate: { type: boolean, default: false, description: "Whether a truncate deletes all documents of its table's index, also those of other tables." }
    NewOpensearchSink:
      description: "Keeps indexes of OpenSearch equal to tables."
      allOf:
        - { $ref: '#/components/schemas/NewSinkMembers' }
        - type: object
          additionalProperties: true
          required: [type, endpoint]
          properties:
            type: { enum: [opensearch] }
            endpoint: { type: string, description: "The URL of the server." }
            user: { type: string, description: "The user for basic authentication." }
            password: { type: string, description: "The password of the user." }
            api_key: { type: string, description: "The API key." }
            index: { type: string, description: "The name of the index, or an expression for it. Without it each table has its own index." }
            id: { type: string, description: "An expression for the id of the document. Without it the row's key is the id." }
            truncate: { type: boolean, default: false, description: "Whether a truncate deletes all documents of its table's index, also those of other tables." }
    NewMeilisearchSink:
      description: "Keeps indexes of Meilisearch equal to tables."
      allOf:
        - { $ref: '#/components/schemas/NewSinkMembers' }
        - type: object
          additionalProperties: true
          required: [type, endpoint]
          properties:
            type: { enum: [meilisearch] }
            endpoint: { type: string, description: "The URL of the server." }
            api_key: { type: string, description: "The API key." }
            index: { type: string, description: "The name of the index, or an expression for it. Without it each table has its own index." }
            id: { type: string, description: "An expression for the id of the document. Without it the row's key is the id." }
            truncate: { type: boolean, default: false, description: "Whether a truncate deletes all documents of its table's index, also those of other tables." }
    NewTypesenseSink:
      description: "Keeps indexes of Typesense equal to tables."
      allOf:
        - { $ref: '#/components/schemas/NewSinkMembers' }
        - type: object
          additionalProperties: true
          required: [type, endpoint, api_key]
          properties:
            type: { enum: [typesense] }
            endpoint: { type: string, description: "The URL of the server." }
            api_key: { type: string, description: "The API key." }
            index: { type: string, description: "The name of the index, or an expression for it. Without it each table has its own index." }
            id: { type: string, description: "An expression for the id of the document. Without it the row's key is the id." }
            truncate: { type: boolean, default: false, description: "Whether a truncate deletes all documents of its table's index, also those of other tables." }
    NewWebhookSink:
      description: "Sends events as signed requests to an HTTP endpoint."
      allOf:
        - { $ref: '#/components/schemas/NewSinkMembers' }
        - type: object
          additionalProperties: true
          required: [type, url]
          properties:
            type: { enum: [webhook] }
            url: { type: string, description: "URL of the endpoint, with http or https." }
            method: { enum: [POST, PUT], default: "POST", description: "Method of the requests." }
            format: { enum: [native, cloudevents], default: "native", description: "cloudevents: each message is wrapped in a CloudEvent." }
            timeout: { $ref: '#/components/schemas/DurationInput', default: "15s", description: "Time limit of a request, up to 1h." }
            batch_size: { type: integer, minimum: 1, maximum: 100, default: 1, description: "Maximum number of events in a request, 1 to 100. Above 1 the body is an array." }
            concurrency: { type: integer, minimum: 1, maximum: 256, default: 16, description: "Maximum number of concurrent requests, 1 to 256." }
            secret: { type: string, description: "Signing secret: whsec_ and 24 to 64 bytes in base64. A new webhook without one gets a random secret." }
            headers: { type: object, maxProperties: 20, additionalProperties: { type: [string, 'null'] }, default: {}, description: "Further header fields of each request. A change keeps those that it does not name, and null removes one." }
            proxy: { type: string, description: "URL of an HTTP proxy, or none. Without this, webhooks.proxy of the nodes applies." }
            client_certificate: { type: string, description: "Certificate, intermediates and key in one PEM text, for an endpoint that requires mutual TLS." }
            path: { type: string, default: "", description: "Expression for a path that is appended to the URL, such as '/orders/' + record.id. Default of a new one: '', the URL as it is." }
            event_headers: { type: object, maxProperties: 20, additionalProperties: { type: string }, default: {}, description: "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}." }
            envelope: { enum: [auto, data], default: "auto", description: "data: every body is an object with the array of messages in 'data', as in Sequin's batches. Default of a new one: auto, only batches of the format sequin have it." }
    # end of settings
    SinkChange:
      type: object
      description: It can also have the settings of the sink's type, as a new sink has them. For these too, null restores the default.
      additionalProperties: true
      properties:
        # settings: change of a sink
        timeout: { anyOf: [{ $ref: '#/components/schemas/DurationInput' }, { type: 'null' }], description: "Time that the destination may take for a batch, from 1s to 1h. Null restores the default." }
        batch_size: { anyOf: [{ type: integer, minimum: 1, maximum: 1000 }, { type: 'null' }], description: "Maximum number of events in a batch. Null restores the default." }
        delay: { $ref: '#/components/schemas/DurationInput', description: "Time for which each event is hidden before its first delivery, at most 12h." }
        max_deliveries: { type: integer, minimum: 0, maximum: 2147483647, description: "Failed deliveries after which a message becomes a dead letter." }
        dead_letter_group: { type: string, description: "Group of the same stream and ordering that receives the dead letters as messages. Default of a new one: '', dead letters are kept." }
        mode: { enum: [changes, rows], description: "rows: deliver only the newest version of a row, and no deletes." }
        retention: { enum: [trim, hold], description: "hold: retention keeps the events that this group has not acknowledged." }
        transform: { anyOf: [{ $ref: '#/components/schemas/Transform' }, { type: 'null' }], description: "Columns to include, exclude, mask or rename, and the format or body of each message. Null restores the default." }
        # end of settings
        filter: { $ref: '#/components/schemas/Filter' }
    SinkSetting:
      type: object
      required: [name, description, kind, label, required, secret]
      properties:
        name: { type: string }
        description: { type: string }
        kind: { enum: [text, word, integer, duration, flag, list, pem, json], description: 'A `list` is an array of strings, and `pem` is a string.' }
        label: { type: string, description: 'What the value is, such as `URL`.' }
        words: { type: array, items: { type: string }, description: The values of a setting of the kind `word`. }
        default: { description: Missing if there is no default. }
        default_meaning: { type: string, description: What the default stands for. }
        required: { type: boolean }
        secret: { type: boolean, description: True if the value is encrypted and never returned. }
    Sink:
      type: object
      required: [name, type, destination, state, reason, failure, failing_since, paused_until, gap, stream, ordering, backlog, in_flight, delayed,
          dead_letters]
      properties:
        name: { $ref: '#/components/schemas/GroupName' }
        type: { type: string }
        destination: { type: string, description: Its address without secrets. Empty if the leader cannot use the settings. }
        settings: { type: object, additionalProperties: true, description: 'Those of its type, `timeout` and `batch_size`. A secret that is set is `true`.' }
        transform: { $ref: '#/components/schemas/Transform' }
        state: { enum: [active, paused, disabled] }
        reason: { type: [string, 'null'], description: 'Why it is disabled, or why the leader cannot use its settings.' }
        failure: { type: [string, 'null'], description: Why its messages wait now. }
        failing_since: { $ref: '#/components/schemas/TimeOrNull', description: 'Time since which all batches have failed, if that is a minute or more.' }
        paused_until: { $ref: '#/components/schemas/TimeOrNull', description: End of the pause after a failed batch. }
        gap:
          type: [object, 'null']
          description: The last gap in the source that has reached the sink, until it is accepted.
          required: [offset, at]
          properties: { offset: { $ref: '#/components/schemas/Offset' }, at: { $ref: '#/components/schemas/Time' } }
        stream: { $ref: '#/components/schemas/Name' }
        ordering: { enum: [none, key] }
        backlog: { type: integer, minimum: 0 }
        in_flight: { type: integer, minimum: 0 }
        delayed: { type: integer, minimum: 0, description: Events that wait for their next attempt. }
        dead_letters: { type: integer, minimum: 0 }
        warnings: { $ref: '#/components/schemas/FilterWarnings' }
        needs_full_identity: { $ref: '#/components/schemas/NeedsFullIdentity' }
        backfills: { type: array, items: { type: integer }, description: 'Numbers of the backfills, if `backfill` was requested.' }
        backfill_recipients: { $ref: '#/components/schemas/BackfillRecipients' }
        withheld: { $ref: '#/components/schemas/Withheld' }
    WebhookAttempt:
      type: object
      required: [at, events, delivery_count, failed, status, failure, took, body]
      properties:
        at: { $ref: '#/components/schemas/Time' }
        events: { type: array, items: { $ref: '#/components/schemas/EventId' } }
        delivery_count: { type: integer, minimum: 1, description: 'Deliveries of the first event, including this one.' }
        failed: { type: integer, minimum: 0, description: Number of events that are sent again. }
        status: { type: [integer, 'null'] }
        failure: { type: [string, 'null'], description: 'Why there was no response, or why its body could not be read.' }
        took: { $ref: '#/components/schemas/Duration' }
        headers: { $ref: '#/components/schemas/WebhookResponseHeaders' }
        body: { type: string, description: The first bytes of the response. }
        withheld: { $ref: '#/components/schemas/Withheld' }

    Message:
      type: object
      required: [receipt, delivery_count, first_delivered_at, event]
      properties:
        receipt: { type: string, description: 'Receipt of this lease, to acknowledge, release or extend it.' }
        delivery_count: { type: integer, minimum: 1 }
        first_delivered_at: { $ref: '#/components/schemas/Time' }
        filter_error: { type: string, description: Why the filter of the group failed on the event. }
        event: { $ref: '#/components/schemas/Event', description: 'As the group''s transform leaves it.' }
    Outcome:
      type: object
      required: [ok]
      properties:
        ok: { type: boolean }
        error: { enum: [LEASE_LOST, SETTLED, INVALID_RECEIPT] }
    Results:
      type: object
      required: [results]
      properties:
        results: { type: array, items: { $ref: '#/components/schemas/Outcome' } }

    Unsettled:
      type: object
      required: [offset, id, table, action, state, delivery_count]
      properties:
        offset: { $ref: '#/components/schemas/Offset' }
        id: { type: [string, 'null'], description: 'Null, like table and action, if the event is not stored any more.' }
        table: { type: [string, 'null'] }
        action: { enum: [insert, update, delete, truncate, read, message, gap, null] }
        state: { enum: [in_flight, delayed, ready, dying] }
        delivery_count: { type: integer, minimum: 0 }
        first_delivered_at: { $ref: '#/components/schemas/Time' }
        last_delivered_at: { $ref: '#/components/schemas/Time' }
        redriven_from: { $ref: '#/components/schemas/Offset', description: Number that the message had as a dead letter. }
        ends_in: { $ref: '#/components/schemas/Duration', description: 'Remaining time of the lease or of the delay, by the clock of the cluster.' }
        ends_at: { $ref: '#/components/schemas/Time', description: 'End of that time, estimated by the clock of the leader.' }
        last_error: { $ref: '#/components/schemas/LastError' }
        event: { $ref: '#/components/schemas/Event', description: 'As the group''s transform leaves it.' }
        withheld: { $ref: '#/components/schemas/Withheld' }
    ParkedKey:
      type: object
      required: [key_hash, table, offset, id, why]
      properties:
        key_hash: { type: string, pattern: '^[0-9a-f]{16}$', description: 'In a group that hides columns, a number that tells nothing about the key.' }
        table: { type: [string, 'null'] }
        offset: { $ref: '#/components/schemas/Offset', description: Offset of the first blocked event. It can be lower for a while after a change of the leader. }
        id: { type: [string, 'null'], description: 'Id of the event at `offset`; null, and without `event`, if that event has another key.' }
        why: { enum: [key, other_key, truncate, table, nothing, unknown], description: 'What the key waits for, as in a trace.' }
        blocked_by: { $ref: '#/components/schemas/Unsettled' }
        event: { $ref: '#/components/schemas/Event', description: 'As the group''s transform leaves it.' }
        withheld: { $ref: '#/components/schemas/Withheld' }
    DeadLetter:
      type: object
      required: [dead_letter, offset, id, table, action, state, reason, delivery_count, first_delivered_at, last_delivered_at, died_at]
      properties:
        dead_letter: { $ref: '#/components/schemas/Offset', description: Number of the dead letter in the group. }
        offset: { $ref: '#/components/schemas/Offset' }
        id: { $ref: '#/components/schemas/EventId' }
        table: { type: [string, 'null'] }
        action: { $ref: '#/components/schemas/Action' }
        state: { const: dead }
        reason: { type: string, description: '`max_deliveries`, `transform_failed`, or `rejected` by a sink.' }
        delivery_count: { type: integer, minimum: 1, description: 'All deliveries, also those before an earlier redrive.' }
        first_delivered_at: { $ref: '#/components/schemas/Time' }
        last_delivered_at: { $ref: '#/components/schemas/Time' }
        died_at: { $ref: '#/components/schemas/Time' }
        last_error: { $ref: '#/components/schemas/LastError' }
        event: { $ref: '#/components/schemas/Event', description: 'As the group''s transform leaves it.' }
        withheld: { $ref: '#/components/schemas/Withheld' }
    Dropped:
      type: object
      required: [dropped, next]
      properties:
        dropped: { type: integer, minimum: 0 }
        next: { $ref: '#/components/schemas/Next' }

    Stream:
      type: object
      required: [name, earliest, latest, events, bytes, retention]
      properties:
        name: { $ref: '#/components/schemas/Name' }
        earliest: { $ref: '#/components/schemas/Offset' }
        latest: { $ref: '#/components/schemas/Offset', description: The offset after the last event. }
        events: { type: integer, minimum: 0 }
        bytes: { type: integer, minimum: 0 }
        retention:
          type: [object, 'null']
          required: [hold_bytes]
          properties:
            time: { $ref: '#/components/schemas/Duration' }
            bytes: { type: integer, minimum: 1 }
            hold_bytes: { type: integer, minimum: 0 }
            disk_share: { type: integer, minimum: 1, maximum: 90, description: In percent of the smallest disk. }

    Scope: { type: string,
        description: '`admin`, `monitor`, `view`, `consume:<group>`, `read:<stream>` or `send:<queue>`; `*` in a name stands for any characters.' }
    Withheld: { type: array, items: { type: string },
        description: 'Members that a key with only the scope `view` or `monitor` does not get, even if they are otherwise required. Of `url` it gets the origin.' }
    Key:
      type: object
      required: [id, origin, state, scopes]
      properties:
        last_used_at: { type: [string, 'null'], format: date-time, description: 'Only in the list. Null if no node that responds has accepted the key since its start.' }
        id: { type: string }
        origin: { enum: [cluster, configuration], description: Where the key is stored. A key of the configuration can only be changed there. }
        state: { enum: [active, rotating, revoked], description: '`rotating`: the old secret is valid too, for `previous_valid_for`.' }
        scopes: { type: array, items: { type: string } }
        created_at: { $ref: '#/components/schemas/Time' }
        changed_at: { $ref: '#/components/schemas/Time' }
        previous_valid_for: { $ref: '#/components/schemas/Duration' }
    Resources:
      type: object
      description: >-
        The lists `sources`, `streams`, `groups`, `queues`, `webhooks`, `sinks` and `keys` of a resource file, with values in place of references.
        A secret that is `true` keeps its stored value.
      additionalProperties: { type: array, items: { type: object, additionalProperties: true } }

    ResourceProblem:
      type: object
      required: [key, message]
      properties:
        key: { type: string, description: 'The place in the document, such as `groups[0].filter`.' }
        message: { type: string }

    ResourcePlan:
      type: object
      required: [changes, unlisted, problems, warnings]
      properties:
        changes:
          type: array
          items:
            type: object
            required: [action, kind, name, key, members, effects]
            properties:
              action: { enum: [create, update, replace, delete] }
              kind: { enum: [source, stream, group, queue, webhook, sink, key] }
              name: { type: string }
              key: { type: string, description: The place in the document. It is empty for a deletion. }
              members:
                type: array
                items:
                  type: object
                  required: [name, secret]
                  properties:
                    name: { type: string }
                    secret: { type: boolean }
                    from: { description: The present value. }
                    to: { description: The new value. }
              effects: { type: array, items: { type: string } }
        unlisted: { type: array, items: { type: string }, description: The resources that `prune` would delete. }
        problems: { type: array, items: { $ref: '#/components/schemas/ResourceProblem' } }
        warnings: { type: array, items: { $ref: '#/components/schemas/ResourceProblem' } }

    AuditEntry:
      type: object
      required: [at, node, outcome, status, key, operation, object, address, request_id]
      properties:
        at: { $ref: '#/components/schemas/Time', description: 'Time of the request, by the clock of the node that received it.' }
        node: { type: string }
        outcome: { enum: [allowed, denied] }
        reason: { enum: [missing, malformed, unknown_key, bad_signature, expired, scope], description: Why the request was denied. }
        status: { type: integer, description: Status of the response. A change that was allowed can still have failed. }
        key: { type: string, description: Id of the key; empty if there never was such a key. }
        operation: { type: string, description: 'Operation, as in the label `route` of the metrics.' }
        object: { type: string, description: 'Object of the request, as the client wrote it.' }
        address: { type: string, description: 'Address of the client, or of the proxy that forwarded the request.' }
        request_id: { type: string }
        changes:
          type: object
          additionalProperties: { type: string }
          description: The members that a change has set, with their values unless these can be secret. Only for the scope `admin`.
        left_out: { type: integer, minimum: 1, description: 'Number of earlier denials, or tokens, without an entry of their own.' }
    IssuedKey:
      type: object
      required: [id, secret, token, scopes]
      properties:
        id: { $ref: '#/components/schemas/KeyId' }
        secret: { type: string }
        token: { type: string, description: 'Token for `Authorization: Bearer`.' }
        scopes: { type: array, minItems: 1, maxItems: 100, items: { $ref: '#/components/schemas/Scope' } }
        previous_valid_for: { $ref: '#/components/schemas/Duration', description: Time for which the old secret stays valid. }

    Alert:
      type: object
      required: [code, severity, subject, subject_kind, since, summary, fix]
      properties:
        code: { type: string, description: 'Stable, for programs. The runbook has a section for each code, and later versions add codes.' }
        severity: { enum: [critical, warning, info] }
        subject: { type: string, description: Name of what the alert is about. }
        subject_kind: { enum: [cluster, node, source, stream, group, webhook, sink] }
        since: { type: string, format: date-time }
        summary: { type: string, description: One sentence with the cause. }
        fix: { type: string, description: What to do. Commands and SQL stand between backticks. }
    NodeId: { type: string, pattern: '^[a-z][a-z0-9-]{0,30}$' }
    Members:
      type: object
      required: [state, leader, members]
      properties:
        state: { enum: [done, running], description: Whether a change of members is running. }
        leader: { type: [string, 'null'] }
        members:
          type: array
          items:
            type: object
            required: [id, peer_id, http, raft]
            properties:
              id: { $ref: '#/components/schemas/NodeId' }
              peer_id: { type: string, description: Changes when the node is replaced under the same id. }
              http: { type: string, description: Host and HTTP port. }
              raft: { type: string, description: Host and Raft port. }
    Cluster:
      type: object
      required: [cluster_id, leader, term, feature_level, nodes, sources]
      properties:
        cluster_id: { type: string }
        node: { type: string, description: The node that has answered. }
        may_fail: { type: integer, minimum: 0, description: Number of further members that can fail while the cluster still serves. }
        leader: { type: [string, 'null'] }
        term: { type: integer, minimum: 0 }
        feature_level: { type: integer, minimum: 1, description: 'Feature level that all members support. If a node has a higher one, an upgrade is not finished.' }
        history:
          description: The identity of the cluster's data. It is absent until an upgrade from a version without it is finished.
          type: object
          required: [id, origin, ancestors]
          properties:
            id: { type: string }
            origin: { enum: [founded, upgraded, restored] }
            begun_at: { type: string, format: date-time }
            ancestors:
              description: The histories from which it was restored, its parent first.
              type: array
              items:
                type: object
                required: [id, cluster_id, log_index]
                properties:
                  id: { type: [string, 'null'], description: Null if the backup had no identity. }
                  cluster_id: { type: string }
                  log_index: { type: integer, description: The Raft index of the backup. }
        skipped_entries:
          description: Entries of the Raft log that no node could apply, and that operators skipped.
          type: array
          items:
            type: object
            required: [term, index]
            properties:
              term: { type: integer, minimum: 0 }
              index: { type: integer, minimum: 0 }
        nodes:
          type: array
          items:
            type: object
            required: [id, http, role, term, applied_index, commit_index, log_end_offset, digest, feature_level]
            properties:
              id: { type: string }
              http: { type: string, pattern: '^https?://' }
              role: { enum: [leader, follower, candidate, down] }
              term: { type: integer }
              applied_index: { type: integer }
              commit_index: { type: integer }
              log_end_offset: { $ref: '#/components/schemas/Offset', description: The offset after the last event. }
              digest:
                type: [object, 'null']
                required: [offset, value]
                properties:
                  offset: { $ref: '#/components/schemas/Offset' }
                  value: { type: string }
              feature_level: { type: [integer, 'null'], description: Feature level of the node's version; null while the node does not respond. }
              version: { type: [string, 'null'], description: 'Version of the program. It is null while the node does not respond, and for 0.1.0.' }
              commit: { type: [string, 'null'], description: 'First eight digits of the commit that the program was built from, or `unknown`. It is null if `version` is.' }
              in_step: { type: boolean, description: Whether the node follows the leader closely enough to count for the majority. }
              lag_entries: { type: [integer, 'null'], description: Committed entries that the node has not applied; null while it does not respond. }
              uptime_seconds: { type: [integer, 'null'] }
              disk:
                type: [object, 'null']
                description: 'The disk of the data directory. Like the members below, it is null while the node does not respond, and for 0.1.0.'
                required: [free_bytes, total_bytes, min_free_bytes, full, stalled]
                properties:
                  free_bytes: { type: integer }
                  total_bytes: { type: integer }
                  min_free_bytes: { type: integer }
                  full: { type: boolean }
                  stalled: { type: boolean }
              raft_certificate_expires_at: { type: [string, 'null'], format: date-time }
              http_certificate_expires_at: { type: [string, 'null'], format: date-time }
              peers: { type: [array, 'null'], items: { type: string }, description: The nodes in the node's configuration. }
              members: { type: [array, 'null'], items: { type: string }, description: 'The voters of Raft, as the node knows them.' }
              streams:
                type: array
                items:
                  type: object
                  required: [name, end_offset, digest]
                  properties:
                    name: { $ref: '#/components/schemas/Name' }
                    end_offset: { $ref: '#/components/schemas/Offset' }
                    digest: { type: string, description: Equal on all nodes that have the same `end_offset`. }
        sources:
          type: array
          items:
            type: object
            required: [name, state, code, confirmed_lsn, durable_lsn, lag_bytes]
            properties:
              name: { $ref: '#/components/schemas/Name' }
              state: { type: string }
              code: { type: string, description: '`ok`, or the problem.' }
              confirmed_lsn: { $ref: '#/components/schemas/Lsn' }
              durable_lsn: { $ref: '#/components/schemas/Lsn' }
              lag_bytes: { type: integer }
              detail: { type: string, description: 'What is wrong, and what to do. Missing if there is nothing to report.' }
              uncovered: { type: array, items: { type: string }, description: Existing tables that the publication has lost. Missing if there are none. }
    Check:
      type: object
      required: [name, ok, code, detail]
      properties:
        name: { type: string }
        ok: { type: boolean }
        code: { type: string, description: '`ok`, or the problem, for programs.' }
        detail: { type: string }
        coverage:
          type: object
          description: Tables in the publication of a source.
          required: [tables, uncovered]
          properties:
            tables: { type: integer, minimum: 0, description: Number of tables in the publication. }
            uncovered: { type: array, items: { type: string },
                description: Existing tables that the publication has lost. }
            missing: { type: object, additionalProperties: { type: array, items: { type: string } },
                description: 'By group, the tables and columns that it needs and the publication lacks. Missing if there are none.' }
    Readiness:
      type: object
      required: [status, checks]
      properties:
        status: { enum: [ok, failing] }
        checks: { type: array, items: { $ref: '#/components/schemas/Check' } }
    SourcesHealth:
      type: object
      required: [status, sources]
      properties:
        status: { enum: [ok, failing] }
        sources: { type: array, items: { $ref: '#/components/schemas/Check' } }

    SequinProblem:
      type: object
      required: [summary]
      properties:
        summary: { type: string }
    SequinMessage:
      type: object
      required: [record, changes, action, metadata]
      properties:
        record: { type: [object, 'null'] }
        changes: { type: [object, 'null'], description: 'Old values of an update, else null.' }
        action: { $ref: '#/components/schemas/Action' }
        metadata:
          type: object
          required: [table_schema, table_name, commit_timestamp, commit_lsn, commit_idx, database_name, record_pks, idempotency_key,
              transaction_annotations, enrichment, consumer, database, penstock]
          properties:
            table_schema: { type: [string, 'null'] }
            table_name: { type: [string, 'null'] }
            commit_timestamp: { $ref: '#/components/schemas/Time' }
            commit_lsn: { type: integer }
            commit_idx: { type: integer, minimum: 0 }
            database_name: { type: string }
            record_pks: { type: array, items: { type: string } }
            idempotency_key: { type: string,
                description: 'Base64 of `commit_lsn:commit_idx`, or of the id of the event where that pair may not be unique: for reads, messages, gaps, and after a gap was accepted.' }
            transaction_annotations: { type: [object, 'null'], description: The context of the transaction. }
            enrichment: { type: [object, 'null'], description: Always null. }
            consumer:
              type: object
              description: Its id, like that of the database, is made from the name and never changes.
              required: [id, name, annotations]
              properties:
                id: { type: string, format: uuid }
                name: { $ref: '#/components/schemas/Name' }
                annotations: { type: object }
            database:
              type: object
              required: [id, name, annotations, database, hostname]
              properties:
                id: { type: string, format: uuid }
                name: { $ref: '#/components/schemas/Name' }
                annotations: { type: object }
                database: { type: string }
                hostname: { type: [string, 'null'], description: From the source's URL. }
            penstock:
              type: object
              description: Members that Sequin does not have.
              required: [id, offset, xid, unchanged, delivery_count]
              properties:
                id: { $ref: '#/components/schemas/EventId' }
                offset: { $ref: '#/components/schemas/Offset' }
                xid: { type: [integer, 'null'] }
                unchanged: { type: array, items: { type: string } }
                delivery_count: { type: integer, minimum: 1 }
                filter_error: { type: string }
