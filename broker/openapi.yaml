# Generated from the declarations of the routes. Do not edit it.
openapi: 3.1.0
info:
  title: Penstock
  version: "1"
  summary: "Receive, acknowledge and replay every committed change of a Postgres database."
  description: |
    The HTTP API of a node. Every node takes every request, and forwards to the leader what only the leader can answer.

    Not described here: SQS, which any AWS SDK with an endpoint override speaks (`POST` to any path with `X-Amz-Target: AmazonSQS.<operation>`, or a form), and the WebSockets `/stream` and `/subscribe` for the client of Prisma Pulse.

    *Durations* are written `30s` or `250ms` and read as `30s`, `5m`, `2h`, `1d`, `250ms`, `0.5s`, `PT1H` or a number of seconds. *Offsets* are 16 digits, and
    read unpadded and as numbers too. Unknown members of a body and unknown parameters of a query are errors. New versions may add members to
    responses.

    Every answer to a group operation has the header `penstock-log-index`: the index in the cluster's log at which it was decided. Every 503 and 429 has
    `Retry-After`. A request that got a 503, or no answer, may have been applied: repeat it.

    Every answer to a request with an API key has the header `penstock-node`, the id of the node that answers, and `penstock-leader`, that of the leader,
    unless the node knows none. A client with the URLs of several nodes can send requests about groups to the leader's, which saves a hop.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
- url: /
  description: Any node
tags:
- name: groups
  description: "Consumer groups, each with its own position in a stream."
- name: sources
  description: "The databases that are read, and their existing rows."
- name: messages
  description: "Receive the messages of a group, and acknowledge them."
- name: streams
  description: "The stored events of each source, to read, search and follow."
- name: dead letters
  description: Messages that have failed too often.
- name: documents
  description: "Derived tables, whose rows are joined from several tables."
- name: timers
  description: Timers send a row when its time has come.
- name: tables
  description: "The columns of tables, their changes, and types for their rows."
- name: node
  description: "The cluster, its health and its metrics."
- name: keys
  description: API keys and their scopes.
- name: webhooks
  description: Sinks that send signed requests to an HTTP endpoint.
- name: resources
  description: "Everything that a cluster is set up with, as one document."
- name: sinks
  description: Groups whose messages the leader writes to another system.
- name: replays
  description: "A group gets a range of events again, beside its live messages."
- name: sequin
  description: "The pull API of Sequin, for its unchanged clients. Unknown members are ignored. Numbers may be strings."
paths:
  /v1/groups:
    post:
      operationId: createGroup
      tags:
      - groups
      summary: Create a group.
      description: "Repeating the request is no error. It then gets 200 and starts the missing backfills, or `GROUP_EXISTS` if the settings differ. A group that exists keeps its ordering if the request names none."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewGroup"
      responses:
        "201":
          description: The group was created.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Group"
        "200":
          description: "The group exists already, with the same settings."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Group"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED.OFFSET_OUT_OF_RANGE"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.GROUP_EXISTS.GROUP_LIMIT.UPGRADE_UNFINISHED"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
    get:
      operationId: listGroups
      tags:
      - groups
      summary: List the groups that the API key may consume.
      security:
      - bearer:
        - view
      - bearer:
        - consume
      parameters:
      - name: limit
        in: query
        description: The default is `50`.
        schema:
          type: integer
          format: int32
          minimum: 1
          maximum: 200
        required: false
      - name: skip
        in: query
        description: The member `next` of the previous page. The default is `0`.
        schema:
          type: integer
          format: int32
          minimum: 0
          maximum: 100000000
        required: false
      - name: search
        in: query
        description: "A part of the name, in any case."
        schema:
          type: string
        required: false
      - name: stream
        in: query
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: false
      - name: delivery
        in: query
        schema:
          type: string
          enum:
          - pull
          - webhook
          - sink
          - pulse
        required: false
      - name: sort
        in: query
        description: "`backlog` puts the largest first. With thousands of groups, that order is some seconds old. The default is `name`."
        schema:
          type: string
          enum:
          - name
          - backlog
        required: false
      responses:
        "200":
          description: "All groups, or one page if the request has any parameter."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/GroupList"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/backfills/preview:
    post:
      operationId: previewBackfill
      tags:
      - sources
      summary: "Show which tables a backfill would copy, and which consumers select their rows."
      security:
      - bearer:
        - admin
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PreviewBackfillRequest"
      responses:
        "200":
          description: The tables and the recipients.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BackfillPreview"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/groups/{group}:
    get:
      operationId: describeGroup
      tags:
      - groups
      summary: "Get the settings, progress and message counts of a group."
      security:
      - bearer:
        - view
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      responses:
        "200":
          description: The group.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedGroup"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    patch:
      operationId: updateGroup
      tags:
      - groups
      summary: Change the given settings.
      description: "A new filter or mode applies from `scan` on, and the group drops the unacknowledged messages that it excludes. `stream` and `key_columns` cannot be changed. A `transform` keeps the parts that the request does not name, and `{}` removes all. An empty `dead_letter_group` removes it."
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/GroupChange"
      responses:
        "200":
          description: The changed group.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Group"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.UPGRADE_UNFINISHED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
    delete:
      operationId: deleteGroup
      tags:
      - groups
      summary: Delete a group with its receipts and dead letters.
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      responses:
        "204":
          description: The group was deleted.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/pause:
    post:
      operationId: pauseGroup
      tags:
      - groups
      summary: Pause a group.
      description: "Its leases continue. Consumers can still acknowledge, and a receive waits as usual and returns no messages."
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: The group.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Group"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/resume:
    post:
      operationId: resumeGroup
      tags:
      - groups
      summary: Resume a paused group.
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: The group.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Group"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/seek:
    post:
      operationId: seekGroup
      tags:
      - groups
      summary: Move a group to another position.
      description: "Earlier receipts become invalid. Redriven messages that are not acknowledged are dropped. A dry run estimates `matching` if counting takes more than half a second, and a group with the mode `rows` may get fewer events. A repeated request moves the group again."
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SeekGroupRequest"
      responses:
        "200":
          description: The old and the new position.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sought"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.OFFSET_OUT_OF_RANGE"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/groups/{group}/retry-now:
    post:
      operationId: retryGroupNow
      tags:
      - groups
      summary: End the delays of the messages that wait after a failed delivery.
      description: That includes the delays of `retry-later`. A repeated request retries the messages that have failed again.
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RetryRequest"
      responses:
        "200":
          description: The messages can be delivered.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RetriedMessages"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/discard:
    post:
      operationId: discardMessage
      tags:
      - groups
      summary: "Remove one message from a group without a receipt, or all that a filter and a range select."
      description: "The events stay in the stream. A repeated request gets 404 for an `offset`, and is safe if its `until` is an offset."
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DiscardMessageRequest"
      responses:
        "200":
          description: Only a seek or a replay makes the group deliver the messages again.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Discarded"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.OFFSET_OUT_OF_RANGE"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.UPGRADE_UNFINISHED"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/groups/{group}/accept-loss:
    post:
      operationId: acceptLoss
      tags:
      - groups
      summary: "End the alert `messages_lost` of a group, until it loses another message."
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: The loss is accepted.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AcceptedLosses"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/receive:
    post:
      operationId: receiveMessages
      tags:
      - messages
      summary: Receive messages.
      description: |-
        No other consumer gets them before their visibility timeout ends. If the client
        disconnects, nothing is leased. A WebSocket at this path carries the same requests and responses. A
        request that repeats the header field `Penstock-Attempt-Id` of an earlier one gets the messages of that
        one's response, and `Penstock-Attempt-Number` counts the tries.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReceiveMessagesRequest"
      responses:
        "200":
          description: "The messages, or none if none came in time."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReceivedMessages"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "413":
          $ref: "#/components/responses/Problem.BODY_TOO_LARGE"
        "429":
          $ref: "#/components/responses/Problem.IN_FLIGHT_LIMIT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/ack:
    post:
      operationId: ackMessages
      tags:
      - messages
      summary: Acknowledge messages.
      description: Acknowledging one again is no error.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AckMessagesRequest"
      responses:
        "200":
          description: "One result for each receipt, in the same order."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Results"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "413":
          $ref: "#/components/responses/Problem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/nack:
    post:
      operationId: nackMessages
      tags:
      - messages
      summary: "Release messages that have failed, to be delivered again."
      description: A repeated request starts the delay again.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NackMessagesRequest"
      responses:
        "200":
          description: "One result for each receipt, in the same order."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Results"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "413":
          $ref: "#/components/responses/Problem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/release:
    post:
      operationId: releaseMessages
      tags:
      - messages
      summary: Release unhandled messages.
      description: Their deliveries do not count. A repeated request gets `LEASE_LOST`.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AckMessagesRequest"
      responses:
        "200":
          description: "One result for each receipt, in the same order."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Results"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "413":
          $ref: "#/components/responses/Problem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/reject:
    post:
      operationId: rejectMessages
      tags:
      - messages
      summary: Make dead letters of messages that can never succeed.
      description: "The group needs no `max_deliveries` for that. A repeated request gets `ok`, or `SETTLED` once the dead letter is stored."
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RejectMessagesRequest"
      responses:
        "200":
          description: "One result for each receipt, in the same order."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Results"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "413":
          $ref: "#/components/responses/Problem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/retry-later:
    post:
      operationId: retryMessagesLater
      tags:
      - messages
      summary: Release messages that are to be delivered again after a delay.
      description: Their deliveries do not count. A repeated request gets `LEASE_LOST`.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RetryMessagesLaterRequest"
      responses:
        "200":
          description: "One result for each receipt, in the same order."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Results"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "413":
          $ref: "#/components/responses/Problem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/extend:
    post:
      operationId: extendLeases
      tags:
      - messages
      summary: Change the remaining time of leases.
      description: A repeated request starts that time again.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ExtendLeasesRequest"
      responses:
        "200":
          description: "One result for each receipt, in the same order."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Results"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "413":
          $ref: "#/components/responses/Problem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/messages:
    get:
      operationId: inspectMessages
      tags:
      - groups
      summary: "List the unacknowledged messages of a group, without leasing them."
      security:
      - bearer:
        - view
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      - name: state
        in: query
        description: "By default, all unacknowledged messages. `parked` lists the blocked rows of an ordered group, also those among the 20,000 events from `scan` on."
        schema:
          type: string
          enum:
          - in_flight
          - delayed
          - ready
          - dying
          - parked
          - dead
        required: false
      - name: offset
        in: query
        description: The member `next` of the previous response. The default is `0`.
        schema:
          type: string
        required: false
      - name: limit
        in: query
        description: The default is `100`.
        schema:
          type: integer
          minimum: 1
          maximum: 1000
        required: false
      - name: events
        in: query
        description: "Includes the events, up to 4 MiB in all. Only the scope `admin` gets those that the filter does not select, or on which it fails. The default is `false`."
        schema:
          type: boolean
        required: false
      - name: preview
        in: query
        description: Cuts the longest values of an event whose row has more than this many bytes.
        schema:
          type: integer
          format: int32
          minimum: 256
          maximum: 1048576
        required: false
      responses:
        "200":
          description: "A page, which may be short without being the last. The state `dead` gives dead letters. The state `parked` gives rows."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                anyOf:
                - $ref: "#/components/schemas/UnsettledPage"
                - $ref: "#/components/schemas/DeadMessagePage"
                - $ref: "#/components/schemas/ParkedPage"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/streams/{stream}/events/{event}/trace:
    get:
      operationId: traceEvent
      tags:
      - streams
      summary: "Get the positions of an event, and its state in each group that the API key may see."
      security:
      - bearer:
        - view
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: event
        in: path
        description: "The id of the event, as ULID or UUID, or its offset."
        schema:
          type: string
        required: true
      - name: group
        in: query
        description: Only the group with this name.
        schema:
          type: string
        required: false
      - name: search
        in: query
        description: "Only the groups whose names contain this text, in any case."
        schema:
          type: string
        required: false
      - name: state
        in: query
        description: Only the groups in one of these states.
        explode: false
        schema:
          type: array
          items:
            type: string
            enum:
            - in_flight
            - delayed
            - ready
            - dying
            - parked
            - ahead
            - dead
            - not_matched
            - before_start
            - settled
            - unknown
          minItems: 1
        required: false
      - name: after
        in: query
        description: The member `next` of the previous response.
        schema:
          type: string
        required: false
      - name: limit
        in: query
        description: "The number of groups. By default, all are listed."
        schema:
          type: integer
          minimum: 1
          maximum: 1000
        required: false
      responses:
        "200":
          description: The event and its groups.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trace"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM.UNKNOWN_EVENT"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/dead-letters:
    get:
      operationId: listDeadLetters
      tags:
      - dead letters
      summary: "List the dead letters of a group, sorted by number."
      security:
      - bearer:
        - view
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      - name: offset
        in: query
        description: "The number to start at, such as `next` of the previous response."
        schema:
          type: string
        required: false
      - name: limit
        in: query
        description: The default is `100`.
        schema:
          type: integer
          minimum: 1
          maximum: 1000
        required: false
      - name: events
        in: query
        description: Includes the events. The default is `false`.
        schema:
          type: boolean
        required: false
      - name: search
        in: query
        description: "Lists only those whose last error, table or row contains this text in any case, with their events. One request reads at most 10,000 dead letters. The scope `view` cannot search."
        schema:
          type: string
          minLength: 1
          maxLength: 200
        required: false
      - name: order
        in: query
        description: The default is `asc`.
        schema:
          type: string
          enum:
          - asc
          - desc
        required: false
      - name: total
        in: query
        description: Includes `total` and `last_died_at`. The default is `false`.
        schema:
          type: boolean
        required: false
      - name: preview
        in: query
        description: Cuts the longest values of an event whose row has more than this many bytes.
        schema:
          type: integer
          format: int32
          minimum: 256
          maximum: 1048576
        required: false
      responses:
        "200":
          description: "A page, which may be short without being the last."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetterPage"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    delete:
      operationId: dropDeadLetters
      tags:
      - dead letters
      summary: "Delete dead letters, a limited number in each request."
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      - name: offset
        in: query
        description: "The number to start at, such as `next` of the previous response. The default is `0`."
        schema:
          type: string
        required: false
      - name: max
        in: query
        description: The default is `1000`.
        schema:
          type: integer
          format: int32
          minimum: 1
          maximum: 10000
        required: false
      - name: died_until
        in: query
        description: "Spares the dead letters that have died after this time, such as `last_died_at` of the list."
        schema:
          type: string
          format: date-time
        required: false
      responses:
        "200":
          description: "How many were deleted, and where to continue."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Dropped"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/dead-letters/{dead_letter}:
    get:
      operationId: showDeadLetter
      tags:
      - dead letters
      summary: Get a dead letter with its event.
      security:
      - bearer:
        - view
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      - name: dead_letter
        in: path
        description: The number of the dead letter.
        schema:
          type: string
        required: true
      - name: preview
        in: query
        description: Cuts the longest values of an event whose row has more than this many bytes.
        schema:
          type: integer
          format: int32
          minimum: 256
          maximum: 1048576
        required: false
      responses:
        "200":
          description: The dead letter.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DeadLetter"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    delete:
      operationId: dropDeadLetter
      tags:
      - dead letters
      summary: Delete a dead letter.
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      - name: dead_letter
        in: path
        description: The number of the dead letter.
        schema:
          type: string
        required: true
      responses:
        "200":
          description: The count is 0 if it was not stored any more.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Dropped"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/redrive:
    post:
      operationId: redriveDeadLetters
      tags:
      - dead letters
      summary: "Deliver dead letters again, a limited number in each request."
      description: "An event on which `filter` fails stays a dead letter. A repeated request skips the messages that were redriven already. A request with a truncate that could erase later rows is refused, and redrives nothing."
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RedriveDeadLettersRequest"
      responses:
        "200":
          description: "How many were redriven, and where to continue."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Redriven"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.REDRIVE_REFUSED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/streams:
    get:
      operationId: listStreams
      tags:
      - streams
      summary: List the streams that the API key may read.
      security:
      - bearer:
        - view
      - bearer:
        - read
      responses:
        "200":
          description: "The streams, as this node has them."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StreamList"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /v1/streams/{stream}:
    get:
      operationId: describeStream
      tags:
      - streams
      summary: "Describe a stream, or with any parameter read its events."
      description: |-
        Without `live`, the response is one array of
        up to 256 KiB or one event. The header `Accept` can also select server-sent events or NDJSON. Messages
        to queues are left out unless `actions`, and the filter of a token, name `message`.
      security:
      - bearer:
        - view
      - bearer:
        - read
      - streamToken: []
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: offset
        in: query
        description: "The name that Durable Streams has for `after`. The default `-1` is the start of the stream, and `now` is its end."
        schema:
          type: string
        required: false
      - name: live
        in: query
        description: With `sse` and `ndjson` the response does not end. With `long-poll` it waits for the first event.
        schema:
          type: string
          enum:
          - sse
          - ndjson
          - long-poll
        required: false
      - name: wait
        in: query
        description: "The longest wait with `live=long-poll`, at most 60s. The default is 15s."
        schema:
          type: string
        required: false
      - name: tables
        in: query
        description: "Tables or patterns, separated by commas."
        schema:
          type: string
        required: false
      - name: actions
        in: query
        description: "Actions, separated by commas."
        schema:
          type: string
        required: false
      - name: where
        in: query
        description: "An expression, as in the filter of a group."
        schema:
          type: string
        required: false
      - name: transform
        in: query
        description: "A transform as JSON. With a token it applies to what the token shows. If it fails on an event, an item with the action `error` takes its place."
        schema:
          type: string
        required: false
      - name: cursor
        in: query
        description: "The last `Stream-Cursor`, which clients of Durable Streams send for caches."
        schema:
          type: string
        required: false
      - name: token
        in: query
        description: "A token of `createStreamToken`, in place of an API key."
        schema:
          type: string
        required: false
      - name: accept
        in: query
        description: "The limitations to accept, with commas between them. The request is otherwise refused for them, unless it continues after an offset."
        schema:
          type: string
        required: false
      - name: at
        in: query
        description: "Begins with the event at this offset, LSN, or time with its zone. `earliest` is the oldest event, and `latest` the end of the stream."
        schema:
          type: string
        required: false
      - name: after
        in: query
        description: "Begins with the event after this offset, which is that of the last event that you have."
        schema:
          type: string
        required: false
      - name: Last-Event-ID
        in: header
        schema:
          type: string
        description: Replaces `offset`. Browsers send it when they reconnect.
      responses:
        "200":
          description: "The stream, or its events, as this node has them. The server-sent event `data` has an array of events, and `control` has `streamNextOffset`. NDJSON has an event in each line that is not empty."
          headers:
            Stream-Next-Offset:
              description: The `offset` with which to continue after these events.
              schema:
                type: string
            Stream-Up-To-Date:
              description: Present if the response has all events that this node has.
              schema:
                type: string
            ETag:
              description: "The tag of an array for `If-None-Match`, unless `offset` is `now`."
              schema:
                type: string
          content:
            application/json:
              schema:
                anyOf:
                - $ref: "#/components/schemas/Stream"
                - $ref: "#/components/schemas/Events"
                - type: string
                  enum: []
                - type: number
                  enum: []
                - type: integer
                  enum: []
                - type: boolean
                  enum: []
            text/event-stream:
              schema:
                type: string
            application/x-ndjson:
              schema:
                type: string
        "204":
          description: "No event came in time, with `live=long-poll`."
          headers:
            Stream-Next-Offset:
              description: The `offset` with which to continue after these events.
              schema:
                type: string
            Stream-Up-To-Date:
              description: Present if the response has all events that this node has.
              schema:
                type: string
            ETag:
              description: "The tag of an array for `If-None-Match`, unless `offset` is `now`."
              schema:
                type: string
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED.OFFSET_OUT_OF_RANGE"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OVERLOADED.SOURCE_UNAVAILABLE"
    patch:
      operationId: updateStream
      tags:
      - streams
      summary: Set the retention of a stream.
      description: "It replaces all limits. With a `retention` of null, the stream keeps all events."
      security:
      - bearer:
        - admin
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateStreamRequest"
      responses:
        "200":
          description: The stream.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Stream"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    delete:
      operationId: deleteStream
      tags:
      - streams
      summary: Delete a stream with its events.
      description: "It must have no source and no groups. A new source can then have its name, and its offsets begin above the former ones. A repeated request continues the deletion, and gets 404 when that is done."
      security:
      - bearer:
        - admin
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      responses:
        "204":
          description: The stream was deleted.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/streams/{stream}/tokens:
    post:
      operationId: createStreamToken
      tags:
      - streams
      summary: Create a token with which a browser can read the stream.
      description: Only `describeStream` accepts it.
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateStreamTokenRequest"
      responses:
        "201":
          description: The token. It is not stored.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IssuedToken"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/streams/{stream}/events:
    get:
      operationId: readEvents
      tags:
      - streams
      summary: "Read or search events, in either direction."
      description: |-
        A request with a time, an LSN, or a parameter other than `at`,
        `after`, `offset`, `limit`, `wait` and `transform` is a search: it stops after about half a second, and
        `scan` says what it has covered. Messages to a queue are left out unless the API key may receive from it.
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: at
        in: query
        description: "Begins with the event at this offset, LSN, or time with its zone. `earliest` is the oldest event, and `latest` the end of the stream."
        schema:
          type: string
        required: false
      - name: after
        in: query
        description: "Begins with the event after this offset, which is that of the last event that you have."
        schema:
          type: string
        required: false
      - name: offset
        in: query
        description: "Another name for `at`. By default the first event is the oldest, or the newest with `order=desc`."
        schema:
          type: string
        required: false
      - name: limit
        in: query
        description: The default is `100`.
        schema:
          type: integer
          minimum: 1
          maximum: 10000
        required: false
      - name: wait
        in: query
        description: "The longest wait for the first event, at most 60s. A search waits only until the stream grows."
        schema:
          type: string
        required: false
      - name: order
        in: query
        description: The default is `asc`.
        schema:
          type: string
          enum:
          - asc
          - desc
        required: false
      - name: time
        in: query
        description: "Starts at the first commit from this time on, or with `order=desc` at the last one up to it."
        schema:
          type: string
          format: date-time
        required: false
      - name: lsn
        in: query
        description: "Like `time`, for a commit LSN."
        schema:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
        required: false
      - name: until
        in: query
        description: "Lists only the stored events before this offset, LSN, or time with its zone. It excludes `wait`."
        schema:
          type: string
        required: false
      - name: tables
        in: query
        description: "Tables or patterns, separated by commas."
        schema:
          type: string
        required: false
      - name: actions
        in: query
        description: "Actions, separated by commas."
        schema:
          type: string
        required: false
      - name: where
        in: query
        description: "An expression, as in the filter of a group."
        schema:
          type: string
        required: false
      - name: preview
        in: query
        description: Cuts the longest values of an event whose row has more than this many bytes.
        schema:
          type: integer
          format: int32
          minimum: 256
          maximum: 1048576
        required: false
      - name: transform
        in: query
        description: "A transform as JSON. With a token it applies to what the token shows. If it fails on an event, an item with the action `error` takes its place."
        schema:
          type: string
        required: false
      responses:
        "200":
          description: Up to 4 MiB of events.
          headers:
            Penstock-May-Be-Behind:
              description: "Present if the node could not catch up with a leader, so that the newest changes may be missing."
              schema:
                type: string
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EventPage"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.OFFSET_OUT_OF_RANGE"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OVERLOADED"
  /v1/streams/{stream}/events/{event}:
    get:
      operationId: showEvent
      tags:
      - streams
      summary: Get one event.
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: event
        in: path
        description: "The id of the event, as ULID or UUID, or its offset."
        schema:
          type: string
        required: true
      - name: preview
        in: query
        description: Cuts the longest values of an event whose row has more than this many bytes.
        schema:
          type: integer
          format: int32
          minimum: 256
          maximum: 1048576
        required: false
      - name: transform
        in: query
        description: "A transform as JSON. With a token it applies to what the token shows. If it fails on an event, an item with the action `error` takes its place."
        schema:
          type: string
        required: false
      responses:
        "200":
          description: The event.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/EventOrMessage"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM.UNKNOWN_EVENT"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OVERLOADED"
  /v1/streams/{stream}/events/{event}/transaction:
    get:
      operationId: readTransaction
      tags:
      - streams
      summary: "List the events that were committed with an event, oldest first."
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: event
        in: path
        description: "The id of the event, as ULID or UUID, or its offset."
        schema:
          type: string
        required: true
      - name: at
        in: query
        description: "Begins with the event at this offset, LSN, or time with its zone. `earliest` is the oldest event, and `latest` the end of the stream."
        schema:
          type: string
        required: false
      - name: after
        in: query
        description: "Begins with the event after this offset, which is that of the last event that you have."
        schema:
          type: string
        required: false
      - name: offset
        in: query
        description: Another name for `at`.
        schema:
          type: string
        required: false
      - name: limit
        in: query
        description: The default is `100`.
        schema:
          type: integer
          minimum: 1
          maximum: 1000
        required: false
      - name: wait
        in: query
        description: "The longest wait for events of the transaction that are not stored yet, at most 20s. The default is 5s."
        schema:
          type: string
        required: false
      - name: preview
        in: query
        description: Cuts the longest values of an event whose row has more than this many bytes.
        schema:
          type: integer
          format: int32
          minimum: 256
          maximum: 1048576
        required: false
      - name: transform
        in: query
        description: "A transform as JSON. With a token it applies to what the token shows. If it fails on an event, an item with the action `error` takes its place."
        schema:
          type: string
        required: false
      responses:
        "200":
          description: Up to 4 MiB of the events.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TransactionPage"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM.UNKNOWN_EVENT"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/streams/{stream}/end:
    get:
      operationId: findEnd
      tags:
      - streams
      summary: Find the offset before which a replay up to a position ends.
      description: |-
        It waits some seconds until the stream has
        all changes from before that position, and refuses the request otherwise.
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: until
        in: query
        description: "An offset, an LSN, a time with its zone, or `latest`."
        schema:
          type: string
        required: true
      responses:
        "200":
          description: The end.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ReplayEnd"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.OFFSET_OUT_OF_RANGE"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/streams/{stream}/clock:
    get:
      operationId: getClock
      tags:
      - streams
      summary: Get the present time by the clock that gives the events of a stream their commit times.
      description: |-
        Count back from
        it for a position such as 15 minutes ago.
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      responses:
        "200":
          description: The time.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StreamClock"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/streams/{stream}/position:
    get:
      operationId: resolvePosition
      tags:
      - streams
      summary: Turn a position that a person has typed into the form that other requests take.
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: text
        in: query
        description: "An offset, an LSN, a time, a time of today such as `10:00`, an age such as `15m`, `earliest` or `latest`."
        schema:
          type: string
          maxLength: 200
        required: true
      - name: zone
        in: query
        description: "The zone of a time that names none, such as `Europe/Berlin`."
        schema:
          type: string
          maxLength: 100
        required: true
      responses:
        "200":
          description: The position.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResolvedPosition"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/filters/test:
    post:
      operationId: testFilter
      tags:
      - streams
      summary: Test a filter on the newest events.
      description: '`transform` and `key_columns` only add warnings. The leader runs the test if there is one.'
      security:
      - bearer:
        - read
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TestFilterRequest"
      responses:
        "200":
          description: What the filter selects.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TestedFilter"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/transforms/test:
    post:
      operationId: testTransform
      tags:
      - streams
      summary: Show stored events beside what a transform makes of them.
      security:
      - bearer:
        - read
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TestTransformRequest"
      responses:
        "200":
          description: "The events that were found in about half a second, oldest first."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TestedTransform"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/streams/{stream}/rows:
    get:
      operationId: readRowHistory
      tags:
      - streams
      summary: "List the events of one row, newest first, with what each update has changed."
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: table
        in: query
        description: "The table, as in `?table=orders&key=42`. Without a schema it is the one in `public`, or else the only one."
        schema:
          type: string
          maxLength: 260
        required: true
      - name: key
        in: query
        description: "The value of the primary key. For several columns it is `7,42`, `tenant=7,id=42`, or the JSON of `metadata.key`."
        schema:
          type: string
          maxLength: 4096
        required: true
      - name: cursor
        in: query
        description: The member `next` of the previous response. Any node accepts it.
        schema:
          type: string
        required: false
      - name: limit
        in: query
        description: The default is `100`.
        schema:
          type: integer
          minimum: 1
          maximum: 1000
        required: false
      - name: preview
        in: query
        description: Cuts the longest values of an event whose row has more than this many bytes.
        schema:
          type: integer
          format: int32
          minimum: 256
          maximum: 1048576
        required: false
      responses:
        "200":
          description: What was found in about half a second. Continue until `next` is null.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RowHistory"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OVERLOADED"
  /v1/streams/{stream}/table-names:
    get:
      operationId: resolveTables
      tags:
      - streams
      summary: Complete the names of tables that a person has typed.
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: text
        in: query
        description: "Tables or patterns, separated by commas. Without a schema a table is the one in `public`, or else the only one."
        schema:
          type: string
          maxLength: 4096
        required: true
      responses:
        "200":
          description: The names with their schemas.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResolvedTables"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OVERLOADED"
  /v1/groups/{group}/wait:
    post:
      operationId: waitForGroup
      tags:
      - groups
      summary: "Wait until a group, a webhook or a sink has acknowledged everything that was committed before this request."
      description: "A repeated request also waits for the commits in between, unless it has a `cursor`."
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WaitRequest"
      responses:
        "200":
          description: The group has acknowledged everything.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Waited"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.WAIT_TIMEOUT.WAIT_FAILED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/documents:
    get:
      operationId: listDocuments
      tags:
      - documents
      summary: List the definitions of documents with their progress.
      security:
      - bearer:
        - view
      - bearer:
        - admin
      responses:
        "200":
          description: "All definitions, by name."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DocumentsList"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    post:
      operationId: createDocuments
      tags:
      - documents
      summary: "Define documents, and begin to build the existing ones."
      description: "A repeated request gets 200, or `DOCUMENTS_CONFLICT` for another definition. A tree that cannot be resolved gets `INVALID_REQUEST`, and a check that fails gets `SOURCE_CONFLICT` with its SQL."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewDocuments"
      responses:
        "201":
          description: The new definition.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedDocuments"
        "200":
          description: The same definition exists already.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedDocuments"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.DOCUMENTS_CONFLICT.UPGRADE_UNFINISHED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/documents/{documents}:
    get:
      operationId: describeDocuments
      tags:
      - documents
      summary: Describe a definition of documents with its progress.
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: documents
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "200":
          description: The definition.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedDocuments"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    delete:
      operationId: deleteDocuments
      tags:
      - documents
      summary: Delete a definition.
      description: The stored documents stay in the stream.
      security:
      - bearer:
        - admin
      parameters:
      - name: documents
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "204":
          description: The definition is deleted.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "409":
          $ref: "#/components/responses/Problem.DOCUMENTS_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    patch:
      operationId: updateDocuments
      tags:
      - documents
      summary: Change a definition.
      description: Other tables or columns build all documents again.
      security:
      - bearer:
        - admin
      parameters:
      - name: documents
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DocumentsChange"
      responses:
        "200":
          description: The changed definition.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedDocuments"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.DOCUMENTS_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/documents/{documents}/rebuild:
    post:
      operationId: rebuildDocuments
      tags:
      - documents
      summary: "Read the foreign keys again, and build all documents again."
      security:
      - bearer:
        - admin
      parameters:
      - name: documents
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "200":
          description: The definition.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedDocuments"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.DOCUMENTS_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/documents/preview:
    post:
      operationId: previewNewDocuments
      tags:
      - documents
      summary: "Check a tree of tables and read one document, without storing anything."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PreviewDocumentRequest"
      responses:
        "200":
          description: The findings and the document.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DocumentPreview"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/documents/{documents}/preview:
    post:
      operationId: previewDocuments
      tags:
      - documents
      summary: "Check a stored definition, and read one document from Postgres."
      security:
      - bearer:
        - admin
      parameters:
      - name: documents
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DocumentKey"
      responses:
        "200":
          description: The findings and the document.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DocumentPreview"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/timers:
    get:
      operationId: listTimers
      tags:
      - timers
      summary: List the timers.
      security:
      - bearer:
        - view
      - bearer:
        - admin
      responses:
        "200":
          description: "All timers, by name."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TimerList"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    post:
      operationId: createTimer
      tags:
      - timers
      summary: "Add a timer, and wait up to 20 seconds until it has started."
      description: "A repeated request gets 200, or `DOCUMENTS_CONFLICT` for another definition."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewTimer"
      responses:
        "201":
          description: The new timer.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedTimer"
        "200":
          description: The same timer exists already.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedTimer"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.DOCUMENTS_CONFLICT.UPGRADE_UNFINISHED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/timers/{timer}:
    get:
      operationId: describeTimer
      tags:
      - timers
      summary: Describe a timer.
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: timer
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "200":
          description: The timer.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedTimer"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    delete:
      operationId: deleteTimer
      tags:
      - timers
      summary: Delete a timer.
      description: Its firings stay in the stream.
      security:
      - bearer:
        - admin
      parameters:
      - name: timer
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "204":
          description: The timer is deleted.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "409":
          $ref: "#/components/responses/Problem.DOCUMENTS_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    patch:
      operationId: updateTimer
      tags:
      - timers
      summary: Change a timer.
      description: It remembers which rows have fired.
      security:
      - bearer:
        - admin
      parameters:
      - name: timer
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TimerChange"
      responses:
        "200":
          description: The changed timer.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedTimer"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.DOCUMENTS_CONFLICT.UPGRADE_UNFINISHED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/timers/check:
    post:
      operationId: checkNewTimer
      tags:
      - timers
      summary: "Check a timer and read its next rows, without storing anything."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TimerRule"
      responses:
        "200":
          description: The findings and the rows.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TimerCheck"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/timers/{timer}/check:
    get:
      operationId: checkTimer
      tags:
      - timers
      summary: "Check a stored timer, and read its next rows from Postgres."
      security:
      - bearer:
        - admin
      parameters:
      - name: timer
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "200":
          description: The findings and the rows.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TimerCheck"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/timers/{timer}/pause:
    post:
      operationId: pauseTimer
      tags:
      - timers
      summary: Pause a timer.
      security:
      - bearer:
        - admin
      parameters:
      - name: timer
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "200":
          description: The timer.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedTimer"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "409":
          $ref: "#/components/responses/Problem.DOCUMENTS_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/timers/{timer}/resume:
    post:
      operationId: resumeTimer
      tags:
      - timers
      summary: Resume a timer.
      description: The rows that have become due meanwhile fire.
      security:
      - bearer:
        - admin
      parameters:
      - name: timer
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "200":
          description: The timer.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedTimer"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "409":
          $ref: "#/components/responses/Problem.DOCUMENTS_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/timers/{timer}/fire:
    post:
      operationId: fireHeldRows
      tags:
      - timers
      summary: Fire the late rows of a timer.
      security:
      - bearer:
        - admin
      parameters:
      - name: timer
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "200":
          description: The timer.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedTimer"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "409":
          $ref: "#/components/responses/Problem.DOCUMENTS_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/timers/{timer}/dismiss:
    post:
      operationId: dismissHeldRows
      tags:
      - timers
      summary: "Dismiss the late rows of a timer, so that they never fire for their present times."
      security:
      - bearer:
        - admin
      parameters:
      - name: timer
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
        required: true
      responses:
        "200":
          description: The timer.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DescribedTimer"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "409":
          $ref: "#/components/responses/Problem.DOCUMENTS_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/streams/{stream}/tables:
    get:
      operationId: listStreamTables
      tags:
      - tables
      summary: "List the newest version of each table, by name."
      security:
      - bearer:
        - view
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: search
        in: query
        description: Selects the tables whose name contains this text.
        schema:
          type: string
        required: false
      - name: cursor
        in: query
        description: The `next` of the page before.
        schema:
          type: string
        required: false
      - name: limit
        in: query
        description: The default is `1000`.
        schema:
          type: integer
          format: int32
          minimum: 1
          maximum: 1000
        required: false
      responses:
        "200":
          description: A page of tables.
          headers:
            Penstock-May-Be-Behind:
              description: "Present if the node could not catch up with a leader, so that the newest changes may be missing."
              schema:
                type: string
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TablePage"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OVERLOADED"
  /v1/streams/{stream}/tables/{table}:
    get:
      operationId: describeTable
      tags:
      - tables
      summary: Describe a table and its stored versions.
      security:
      - bearer:
        - view
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: table
        in: path
        description: "Its present name or an earlier one, with or without the schema."
        schema:
          type: string
        required: true
      - name: cursor
        in: query
        description: The `next` of the page before.
        schema:
          type: integer
          format: int32
        required: false
      - name: limit
        in: query
        description: The default is `100`.
        schema:
          type: integer
          format: int32
          minimum: 1
          maximum: 1000
        required: false
      responses:
        "200":
          description: "The table, and a page of its versions."
          headers:
            Penstock-May-Be-Behind:
              description: "Present if the node could not catch up with a leader, so that the newest changes may be missing."
              schema:
                type: string
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TableHistory"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OVERLOADED"
  /v1/streams/{stream}/row-types:
    get:
      operationId: generateRowTypes
      tags:
      - tables
      summary: Generate types for the rows of the published tables.
      description: The leader reads the source's catalog.
      security:
      - bearer:
        - read
      parameters:
      - name: stream
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        required: true
      - name: language
        in: query
        schema:
          type: string
          enum:
          - typescript
          - java
        required: true
      - name: java_package
        in: query
        description: The package of the Java class.
        schema:
          type: string
        required: false
      responses:
        "200":
          description: The content of one source file.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SourceCode"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/sources:
    get:
      operationId: listSources
      tags:
      - sources
      summary: "List the sources, the databases that are read."
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      responses:
        "200":
          description: All sources.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sources"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    post:
      operationId: addSource
      tags:
      - sources
      summary: "Add a source, whose changes go into a stream with the same name."
      description: "A database that cannot be read is not added. If the source exists already, what the request names is changed, and the rest stays. Database, slot and publication have to stay the same once it was reached."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddSourceRequest"
      responses:
        "200":
          description: The source exists already. Its new settings are used.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Source"
        "201":
          description: "The source was added, and is read from now on."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Source"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.MASTER_KEY"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}:
    get:
      operationId: describeSource
      tags:
      - sources
      summary: Get the state of a source.
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      responses:
        "200":
          description: "The source. Without a leader, it has what this node knows."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Source"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    patch:
      operationId: updateSource
      tags:
      - sources
      summary: Change an added source.
      description: "What is not named stays. The database is checked first. The source connects again, and continues at its position."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpdateSourceRequest"
      responses:
        "200":
          description: The source after the change.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Source"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.MASTER_KEY"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    delete:
      operationId: removeSource
      tags:
      - sources
      summary: Remove an added source.
      description: "Its stream stays, and so does its slot unless `drop` is set. If it is added again, it continues where it stopped. If its slot is gone by then, a gap is recorded."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      - name: drop
        in: query
        description: "Also drop slot and publication, unless somebody else may use them. The default is `false`."
        schema:
          type: boolean
        required: false
      responses:
        "200":
          description: The source was removed.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RemovedSource"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/accept-gap:
    post:
      operationId: acceptGap
      tags:
      - sources
      summary: "Accept that changes may be missing, and continue a source that was stopped by a gap."
      description: "It creates a new slot if the old one is gone, invalidated, or belongs to a publication that was dropped, and a publication only if the nodes' configuration names its tables. A source that stopped for another reason is tried again first: what was skipped by hand shows as a gap, and is accepted."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: The source continues.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AcceptedGap"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/resync:
    post:
      operationId: resyncSource
      tags:
      - sources
      summary: "Accept a gap, and send all rows again to the sinks that keep a copy, and to the consumers in `groups`."
      description: "If nobody would get them, the request is refused and the gap stays. A backfill that one of them has starts again. If more than 1,000 would run, the gap is accepted, no backfill starts, and the response is 409 `BACKFILL_EXISTS`: start those of the tables that matter."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ResyncRequest"
      responses:
        "200":
          description: The source continues.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AcceptedGap"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.BACKFILL_EXISTS"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/pause:
    post:
      operationId: pauseSource
      tags:
      - sources
      summary: Pause a source.
      description: "Its slot keeps the WAL, up to `max_slot_wal_keep_size`."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: The source is paused.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Source"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/resume:
    post:
      operationId: resumeSource
      tags:
      - sources
      summary: Resume a paused source where it stopped.
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: The source is read again.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Source"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/take-slot:
    post:
      operationId: takeSlot
      tags:
      - sources
      summary: Let a new or restored source read a slot that another cluster has used.
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: "The source takes the slot, unless another cluster is reading it."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Source"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/cluster/resume:
    post:
      operationId: resumeCluster
      tags:
      - node
      summary: Resume a cluster that was restored from a backup.
      security:
      - bearer:
        - admin
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: "Sources, destinations and scheduled backups run."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResumedCluster"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/forget:
    post:
      operationId: forgetTable
      tags:
      - sources
      summary: "Stop storing a table, or stop reporting one that has left the publication on purpose."
      description: It is refused while a consumer names a table that is stored.
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ForgetTableRequest"
      responses:
        "200":
          description: The table is neither stored nor reported until it is added again.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ForgottenTable"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/databases/check:
    post:
      operationId: checkDatabase
      tags:
      - sources
      summary: Run the doctor's checks on a database that is not added yet.
      description: "With `name`, the check fails whenever `addSource` would refuse the same body."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Database"
      responses:
        "200":
          description: The findings. An unreachable database is one of them.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DoctorReport"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/databases/fix:
    post:
      operationId: fixDatabase
      tags:
      - sources
      summary: Run the doctor's fixes in a database that is not added yet.
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FixDatabaseRequest"
      responses:
        "200":
          description: The findings after the fixes.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DoctorReport"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/databases/tables:
    post:
      operationId: listTablesOfDatabase
      tags:
      - sources
      summary: List the tables of a database that is not added yet.
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/Database"
      responses:
        "200":
          description: The tables with their columns.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Tables"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/check:
    post:
      operationId: checkSource
      tags:
      - sources
      summary: "Run the doctor's checks on a source's database, without the dry run."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CheckSourceRequest"
      responses:
        "200":
          description: The findings.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DoctorReport"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/fix:
    post:
      operationId: fixSource
      tags:
      - sources
      summary: Run the doctor's fixes in the database of a source.
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FixSourceRequest"
      responses:
        "200":
          description: The findings after the fixes.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DoctorReport"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/tables:
    get:
      operationId: listTablesOfSource
      tags:
      - sources
      summary: "List the tables of a source's database, published or not."
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      responses:
        "200":
          description: The tables with their columns.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Tables"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    post:
      operationId: addTables
      tags:
      - sources
      summary: "Add tables to a source and to its publication, all or none."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddTablesRequest"
      responses:
        "200":
          description: The tables are published. Existing rows need a backfill.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AddedTables"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/exclude-columns:
    post:
      operationId: excludeColumns
      tags:
      - sources
      summary: "Exclude columns from a source, so that it stores none of their values."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ExcludeColumnsRequest"
      responses:
        "200":
          description: The effect.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ExcludedColumns"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/include-columns:
    post:
      operationId: includeColumns
      tags:
      - sources
      summary: Store columns that the source or its publication leaves out.
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/IncludeColumnsRequest"
      responses:
        "200":
          description: The statements and their effect.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IncludedColumns"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/replica-identity:
    post:
      operationId: setFullIdentity
      tags:
      - sources
      summary: "Give tables and their partitions REPLICA IDENTITY FULL, all or none."
      description: "Their updates and deletes then have all old values, for which Postgres writes the whole old row to the WAL. The source adds them to its `old_values`, and so does the same for their later partitions."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SetFullIdentityRequest"
      responses:
        "200":
          description: The statements and their cost.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FullIdentity"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/backfills:
    post:
      operationId: startBackfill
      tags:
      - sources
      summary: "Copy a table's existing rows into the stream, between its changes."
      description: "A repeated request gets 200 with the running backfill, whose rate it changes, or starts another one if that has ended."
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/StartBackfillRequest"
      responses:
        "200":
          description: The same backfill already runs.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Backfill"
        "201":
          description: The backfill is queued.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Backfill"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.BACKFILL_EXISTS"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
    get:
      operationId: listBackfills
      tags:
      - sources
      summary: "List the backfills of a source, sorted by number."
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      responses:
        "200":
          description: "The backfills, with at least the last 128 that have ended."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Backfills"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/backfills/{backfill}:
    get:
      operationId: describeBackfill
      tags:
      - sources
      summary: Get the progress of a backfill.
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      - name: backfill
        in: path
        schema:
          type: integer
          format: int64
        required: true
      responses:
        "200":
          description: The backfill.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Backfill"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM.UNKNOWN_BACKFILL"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/backfills/{backfill}/pause:
    post:
      operationId: pauseBackfill
      tags:
      - sources
      summary: Pause a backfill.
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      - name: backfill
        in: path
        schema:
          type: integer
          format: int64
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: The backfill.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Backfill"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM.UNKNOWN_BACKFILL"
        "409":
          $ref: "#/components/responses/Problem.BACKFILL_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/backfills/{backfill}/resume:
    post:
      operationId: resumeBackfill
      tags:
      - sources
      summary: Resume a paused backfill where it stopped.
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      - name: backfill
        in: path
        schema:
          type: integer
          format: int64
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: The backfill.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Backfill"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM.UNKNOWN_BACKFILL"
        "409":
          $ref: "#/components/responses/Problem.BACKFILL_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sources/{source}/backfills/{backfill}/cancel:
    post:
      operationId: cancelBackfill
      tags:
      - sources
      summary: Cancel a backfill.
      description: The rows that it has copied stay.
      security:
      - bearer:
        - admin
      parameters:
      - name: source
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        required: true
      - name: backfill
        in: path
        schema:
          type: integer
          format: int64
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: The backfill.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Backfill"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM.UNKNOWN_BACKFILL"
        "409":
          $ref: "#/components/responses/Problem.BACKFILL_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /:
    get:
      operationId: frontPage
      tags:
      - node
      summary: Get a page for people who open the address in a browser.
      security: []
      responses:
        "200":
          description: A page without secrets.
          content:
            text/html:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /console/:
    get:
      operationId: console
      tags:
      - node
      summary: "Get the console, a page that uses this API with the API key that you give it."
      security: []
      responses:
        "200":
          description: A page without secrets.
          content:
            text/html:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /v1/audit:
    get:
      operationId: listAudit
      tags:
      - keys
      summary: "List administrative changes and denied requests of all nodes, newest first."
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: limit
        in: query
        description: The default is `100`.
        schema:
          type: integer
          format: int32
          minimum: 1
          maximum: 1000
        required: false
      - name: key
        in: query
        description: Return only entries of this API key.
        schema:
          type: string
        required: false
      - name: outcome
        in: query
        schema:
          type: string
          enum:
          - allowed
          - denied
        required: false
      - name: administrative
        in: query
        description: "Return only changes by API keys with the scope `admin`, without new tokens. The default is `false`."
        schema:
          type: boolean
        required: false
      - name: since
        in: query
        description: Return only entries from this time on.
        schema:
          type: string
          format: date-time
        required: false
      - name: until
        in: query
        description: Return only entries before this time.
        schema:
          type: string
          format: date-time
        required: false
      - name: cursor
        in: query
        description: The member `next` of the previous page.
        schema:
          type: string
        required: false
      responses:
        "200":
          description: The entries of the nodes that have responded.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditPage"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /v1/cluster/nodes:
    get:
      operationId: listMembers
      tags:
      - node
      summary: "List the members with their addresses, also without a leader."
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      responses:
        "200":
          description: The members.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Members"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    post:
      operationId: addNode
      tags:
      - node
      summary: "Add a node that runs with `node.join: true` and without data."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddNodeRequest"
      responses:
        "200":
          description: The change is done.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Members"
        "202":
          description: The change goes on after 12 seconds. Repeat the request to wait for it.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Members"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_NODE"
        "409":
          $ref: "#/components/responses/Problem.MEMBER_CHANGE_REFUSED.MEMBER_CHANGE_RUNNING"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/cluster/nodes/{node}:
    delete:
      operationId: removeNode
      tags:
      - node
      summary: "Remove and stop a member, if the others keep a majority."
      security:
      - bearer:
        - admin
      parameters:
      - name: node
        in: path
        schema:
          type: string
        required: true
      responses:
        "200":
          description: The change is done.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Members"
        "202":
          description: The change goes on after 12 seconds. Repeat the request to wait for it.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Members"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_NODE"
        "409":
          $ref: "#/components/responses/Problem.MEMBER_CHANGE_REFUSED.MEMBER_CHANGE_RUNNING"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/cluster/nodes/{node}/replace:
    post:
      operationId: replaceNode
      tags:
      - node
      summary: Replace one of at least three members with a new node.
      security:
      - bearer:
        - admin
      parameters:
      - name: node
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReplaceNodeRequest"
      responses:
        "200":
          description: The change is done.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Members"
        "202":
          description: The change goes on after 12 seconds. Repeat the request to wait for it.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Members"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_NODE"
        "409":
          $ref: "#/components/responses/Problem.MEMBER_CHANGE_REFUSED.MEMBER_CHANGE_RUNNING"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/cluster/transfer-leader:
    post:
      operationId: transferLeader
      tags:
      - node
      summary: "Make a member the leader, unless it leads already."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TransferLeaderRequest"
      responses:
        "200":
          description: The change is done.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Members"
        "202":
          description: The change goes on after 12 seconds. Repeat the request to wait for it.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Members"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_NODE"
        "409":
          $ref: "#/components/responses/Problem.MEMBER_CHANGE_REFUSED.MEMBER_CHANGE_RUNNING"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/cluster/finalize-upgrade:
    post:
      operationId: finalizeUpgrade
      tags:
      - node
      summary: Finalize an upgrade.
      description: No node can then return to the old version.
      security:
      - bearer:
        - admin
      responses:
        "200":
          description: "The upgrade is finalized, or was finalized before."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FinishedUpgrade"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "409":
          $ref: "#/components/responses/Problem.UPGRADE_UNFINISHED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/alerts:
    get:
      operationId: listAlerts
      tags:
      - node
      summary: "List the alerts, the most urgent ones first, also without a leader."
      description: "The scopes `monitor` and `view` see all alerts, `consume` those of its groups, and `read` those of its streams and sources."
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      - bearer:
        - consume
      - bearer:
        - read
      responses:
        "200":
          description: The alerts.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Alerts"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /v1/cluster:
    get:
      operationId: describeCluster
      tags:
      - node
      summary: "Get the state of nodes and sources, also without a leader."
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      responses:
        "200":
          description: "The cluster, as this node knows it."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Cluster"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /health/live:
    get:
      operationId: live
      tags:
      - node
      summary: Check that the process responds.
      security: []
      responses:
        "200":
          description: It responds.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Liveness"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /health/ready:
    get:
      operationId: ready
      tags:
      - node
      summary: Check that the node can serve requests.
      description: "With a query such as `grace=2s`, a node that has known no leader for less than that time counts as ready, because its requests wait for the end of an election."
      security: []
      responses:
        "200":
          description: The node is ready.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readiness"
        "503":
          description: The node is not ready. The failed checks say why.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Readiness"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
  /health/sources:
    get:
      operationId: sources
      tags:
      - node
      summary: Check that changes arrive from all sources.
      description: "This is separate from the readiness of the node. `detail` is empty and `coverage` is missing unless the API key has `monitor`, `view`, or `read` for the stream."
      security: []
      responses:
        "200":
          description: Changes arrive.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SourcesHealth"
        "503":
          description: Changes do not arrive. The failed checks say why.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SourcesHealth"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
  /metrics:
    get:
      operationId: metrics
      tags:
      - node
      summary: Get the metrics for Prometheus.
      description: With `metrics.public` no API key is needed.
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      responses:
        "200":
          description: Metrics in the text format of Prometheus.
          content:
            text/plain:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /v1/backup:
    get:
      operationId: backupStatus
      tags:
      - node
      summary: "Show the scheduled backups, and the WAL that waits for one."
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      responses:
        "200":
          description: What the leader knows.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Backups"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/backup/start-over:
    post:
      operationId: startBackupsOver
      tags:
      - node
      summary: "Let backups and new sources continue although the target has another history ID, or has lost backups."
      security:
      - bearer:
        - admin
      responses:
        "200":
          description: "The leader continues, and keeps the backups with other history IDs."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StartedOver"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/backup/snapshots:
    post:
      operationId: openSnapshot
      tags:
      - node
      summary: Take a snapshot for a backup.
      description: "The leader keeps four, each until it has not been read for ten minutes."
      security:
      - bearer:
        - admin
      responses:
        "201":
          description: The snapshot has all that was committed before the request.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Snapshot"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/backup/snapshots/{snapshot}/rows:
    get:
      operationId: readSnapshot
      tags:
      - node
      summary: Read about 4 MiB of the stored rows of a snapshot.
      security:
      - bearer:
        - admin
      parameters:
      - name: snapshot
        in: path
        schema:
          type: string
        required: true
      - name: family
        in: query
        description: The default is `state`.
        schema:
          type: string
          enum:
          - state
          - log
        required: false
      - name: from
        in: query
        description: The first storage key in hexadecimal. The default is `00`.
        schema:
          type: string
        required: false
      - name: to
        in: query
        description: The storage key before which the range ends. The default is `ff`.
        schema:
          type: string
        required: false
      responses:
        "200":
          description: A page of rows in the stored format.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/backup/snapshots/{snapshot}:
    delete:
      operationId: closeSnapshot
      tags:
      - node
      summary: Close a snapshot.
      security:
      - bearer:
        - admin
      parameters:
      - name: snapshot
        in: path
        schema:
          type: string
        required: true
      responses:
        "204":
          description: The snapshot is closed. Repeating the request is no error.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/stats:
    get:
      operationId: stats
      tags:
      - node
      summary: "Get rates, backlogs and latencies, of up to an hour."
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      parameters:
      - name: range
        in: query
        description: "From `1m` to `1h`. A step has 5 seconds up to `10m`, and else 30. The default is `10m`."
        schema:
          type: string
        required: false
      - name: group
        in: query
        description: "Returns the series of this group, without `events`, `sources`, `tables` and `groups`."
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: false
      responses:
        "200":
          description: "The samples, oldest first."
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Stats"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /v1/me:
    get:
      operationId: describeOwnKey
      tags:
      - keys
      summary: Describe the API key of the request.
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      - bearer:
        - consume
      - bearer:
        - read
      - bearer:
        - send
      - bearer:
        - admin
      responses:
        "200":
          description: The API key.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnKey"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /v1/keys:
    get:
      operationId: listKeys
      tags:
      - keys
      summary: "List all API keys of the configuration and of the cluster, without secrets."
      security:
      - bearer:
        - view
      - bearer:
        - admin
      responses:
        "200":
          description: All API keys.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Keys"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    post:
      operationId: createKey
      tags:
      - keys
      summary: Create an API key.
      description: "Only this response has its secret. A repeated request gets `KEY_EXISTS`, or creates another key if it has no `id`."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateKeyRequest"
      responses:
        "201":
          description: The key with its secret.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IssuedKey"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "409":
          $ref: "#/components/responses/Problem.KEY_EXISTS.KEY_LIMIT.MASTER_KEY"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/keys/{key}/rotate:
    post:
      operationId: rotateKey
      tags:
      - keys
      summary: Create a new secret for an API key.
      description: "The old one stays valid for a while. During that time, another rotation gets `KEY_CHANGED`. An overlap of 0 is never refused, and ends all earlier secrets."
      security:
      - bearer:
        - admin
      parameters:
      - name: key
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,64}$"
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RotateKeyRequest"
      responses:
        "200":
          description: The key with its new secret.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IssuedKey"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_KEY"
        "409":
          $ref: "#/components/responses/Problem.KEY_REVOKED.KEY_CHANGED.MASTER_KEY"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/keys/{key}:
    delete:
      operationId: revokeKey
      tags:
      - keys
      summary: "Revoke an API key, or only its secret before the last rotation."
      description: Repeating the request is no error.
      security:
      - bearer:
        - admin
      parameters:
      - name: key
        in: path
        schema:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,64}$"
        required: true
      - name: secret
        in: query
        description: Revokes only the secret before the last rotation.
        schema:
          type: string
          enum:
          - previous
        required: false
      responses:
        "204":
          description: The key or secret is revoked. Repeating the request is no error.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_KEY"
        "409":
          $ref: "#/components/responses/Problem.KEY_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/webhooks:
    get:
      operationId: listWebhooks
      tags:
      - webhooks
      summary: "List all webhooks, sorted by name."
      security:
      - bearer:
        - view
      - bearer:
        - admin
      responses:
        "200":
          description: All webhooks.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhooks"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    post:
      operationId: createWebhook
      tags:
      - webhooks
      summary: Create a webhook.
      description: "Only this response has the signing secret. A repeated request gets `GROUP_EXISTS`, so rotate the secret if the response was lost."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewWebhook"
      responses:
        "201":
          description: The webhook with its new signing secret. An overloaded node returns only `name` and `secret`.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhook"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.GROUP_EXISTS.GROUP_LIMIT.MASTER_KEY.UPGRADE_UNFINISHED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/webhooks/test:
    post:
      operationId: testEndpoint
      tags:
      - webhooks
      summary: Send a sample event to an endpoint that is not saved.
      description: "It takes a minute at most. Without `secret`, an endpoint that checks signatures rejects the request."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UnsavedEndpoint"
      responses:
        "200":
          description: "The response of the endpoint, if there was one."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TestResult"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/webhooks/{webhook}:
    get:
      operationId: showWebhook
      tags:
      - webhooks
      summary: Get a webhook.
      description: Secrets are never returned.
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      responses:
        "200":
          description: Its settings and state.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhook"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    delete:
      operationId: deleteWebhook
      tags:
      - webhooks
      summary: Delete a webhook with its group.
      description: The destination keeps what it has.
      security:
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      responses:
        "204":
          description: It is deleted.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    patch:
      operationId: updateWebhook
      tags:
      - webhooks
      summary: Change the settings or the filter of a webhook.
      description: A disabled one stays so until it is resumed.
      security:
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WebhookChange"
      responses:
        "200":
          description: Its settings and state.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhook"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.MASTER_KEY.UPGRADE_UNFINISHED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/webhooks/{webhook}/pause:
    post:
      operationId: pauseWebhook
      tags:
      - webhooks
      summary: Pause a webhook.
      description: Nothing is sent until it is resumed.
      security:
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: Its settings and state.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhook"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/webhooks/{webhook}/resume:
    post:
      operationId: resumeWebhook
      tags:
      - webhooks
      summary: "Resume a paused or disabled webhook, and retry its events at once."
      security:
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: Its settings and state.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhook"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/webhooks/{webhook}/retry-now:
    post:
      operationId: retryWebhookNow
      tags:
      - webhooks
      summary: Send the events that wait after a failed attempt at once.
      security:
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RetryRequest"
      responses:
        "200":
          description: Their delay has ended.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RetriedMessages"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.UPGRADE_UNFINISHED"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/webhooks/{webhook}/recover:
    post:
      operationId: recoverWebhook
      tags:
      - webhooks
      summary: "Redrive the dead letters since a time, a limited number in each request."
      security:
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RecoverRequest"
      responses:
        "200":
          description: "How many were redriven, and where to continue."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Redriven"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.REDRIVE_REFUSED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/webhooks/{webhook}/test:
    post:
      operationId: testWebhook
      tags:
      - webhooks
      summary: Send a sample event now.
      description: The test of a sink can also try changes.
      security:
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: "The response of the endpoint, if there was one."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TestResult"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/webhooks/{webhook}/attempts:
    get:
      operationId: listWebhookAttempts
      tags:
      - webhooks
      summary: List the last requests that the present leader has sent.
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      - name: event
        in: query
        description: "Lists only the attempts with this event, given by its id or offset."
        schema:
          type: string
        required: false
      responses:
        "200":
          description: "Up to 200 requests, newest first."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookAttempts"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/webhooks/{webhook}/rotate-secret:
    post:
      operationId: rotateWebhookSecret
      tags:
      - webhooks
      summary: Create a new signing secret.
      description: "The old one signs too for a while. During that time, another rotation gets `GROUP_CHANGED`. An overlap of 0 is never refused, and ends all earlier secrets."
      security:
      - bearer:
        - admin
      parameters:
      - name: webhook
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RotateSecretRequest"
      responses:
        "200":
          description: The webhook with its new signing secret. An overloaded node returns only `name` and `secret`.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhook"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.MASTER_KEY"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/resources:
    get:
      operationId: exportResources
      tags:
      - resources
      summary: "Export all resources, without defaults and with `true` for each secret."
      security:
      - bearer:
        - admin
      responses:
        "200":
          description: The sections of a resource file.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                type: object
                additionalProperties:
                  type: array
                  items:
                    type: object
                    additionalProperties: true
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/resources/plan:
    post:
      operationId: planResources
      tags:
      - resources
      summary: "Compare a document with the cluster, and change nothing."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PlanResourcesRequest"
      responses:
        "200":
          description: "The changes, or else the problems of the document."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResourcePlan"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "409":
          $ref: "#/components/responses/Problem.UPGRADE_UNFINISHED"
        "413":
          $ref: "#/components/responses/Problem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/resources/apply:
    post:
      operationId: applyResources
      tags:
      - resources
      summary: Give the cluster the resources of a document.
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ApplyResourcesRequest"
      responses:
        "200":
          description: The changes that were made.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResourcePlan"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "409":
          $ref: "#/components/responses/Problem.GROUP_EXISTS.SOURCE_CONFLICT.UPGRADE_UNFINISHED"
        "413":
          $ref: "#/components/responses/Problem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/sink-types:
    get:
      operationId: listSinkTypes
      tags:
      - sinks
      summary: "Describe the types of sinks and their settings, for example to build a form."
      security:
      - bearer:
        - view
      - bearer:
        - admin
      responses:
        "200":
          description: The types.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SinkTypes"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /v1/sinks:
    get:
      operationId: listSinks
      tags:
      - sinks
      summary: "List the sinks, sorted by name."
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: all
        in: query
        description: Also lists the sinks of the type `webhook`. The default is `false`.
        schema:
          type: boolean
        required: false
      responses:
        "200":
          description: The sinks.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sinks"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    post:
      operationId: createSink
      tags:
      - sinks
      summary: Create a sink.
      description: "A destination that would silently lose or change events is refused, but one that is away is not. A repeated request gets 200. It gets `GROUP_EXISTS` if the settings differ, and always for a webhook."
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewSink"
      responses:
        "201":
          description: The new sink. Only this response has the signing secret of a webhook.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sink"
        "200":
          description: "A sink with the same settings exists, and is no webhook."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sink"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_STREAM"
        "409":
          $ref: "#/components/responses/Problem.GROUP_EXISTS.GROUP_LIMIT.MASTER_KEY.UPGRADE_UNFINISHED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/sinks/test:
    post:
      operationId: testDestination
      tags:
      - sinks
      summary: Test the destination of a sink that is not saved.
      description: It takes a minute at most.
      security:
      - bearer:
        - admin
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewSink"
      responses:
        "200":
          description: The result of the test.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TestResult"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/sinks/{sink}:
    get:
      operationId: showSink
      tags:
      - sinks
      summary: Get a sink.
      description: Secrets are never returned.
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      responses:
        "200":
          description: Its settings and state.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sink"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    delete:
      operationId: deleteSink
      tags:
      - sinks
      summary: Delete a sink with its group.
      description: The destination keeps what it has.
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      responses:
        "204":
          description: It is deleted.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    patch:
      operationId: updateSink
      tags:
      - sinks
      summary: Change the settings or the filter of a sink.
      description: A disabled one stays so until it is resumed.
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SinkChange"
      responses:
        "200":
          description: Its settings and state.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sink"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.MASTER_KEY.UPGRADE_UNFINISHED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/sinks/{sink}/pause:
    post:
      operationId: pauseSink
      tags:
      - sinks
      summary: Pause a sink.
      description: Nothing is sent until it is resumed.
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: Its settings and state.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sink"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/resume:
    post:
      operationId: resumeSink
      tags:
      - sinks
      summary: "Resume a paused or disabled sink, and retry its events at once."
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: Its settings and state.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sink"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/retry-now:
    post:
      operationId: retrySinkNow
      tags:
      - sinks
      summary: Send the events that wait after a failed attempt at once.
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RetryRequest"
      responses:
        "200":
          description: Their delay has ended.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RetriedMessages"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.UPGRADE_UNFINISHED"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/recover:
    post:
      operationId: recoverSink
      tags:
      - sinks
      summary: "Redrive the dead letters since a time, a limited number in each request."
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RecoverRequest"
      responses:
        "200":
          description: "How many were redriven, and where to continue."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Redriven"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.REDRIVE_REFUSED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/accept-gap:
    post:
      operationId: acceptSinkGap
      tags:
      - sinks
      summary: End the alerts `sink_gap` and `sink_stale` until they have a new cause.
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: Its settings and state.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sink"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/test:
    post:
      operationId: testSink
      tags:
      - sinks
      summary: Test the destination.
      description: "The changes in the body are tried, and not saved."
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SinkChange"
      responses:
        "200":
          description: The result of the test.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TestResult"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
  /v1/sinks/{sink}/attempts:
    get:
      operationId: listSinkAttempts
      tags:
      - sinks
      summary: List the last batches that the present leader has sent.
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      - name: event
        in: query
        description: "Lists only the attempts with this event, given by its id or offset."
        schema:
          type: string
        required: false
      responses:
        "200":
          description: "Up to 200 attempts, newest first."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SinkAttempts"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/skip:
    post:
      operationId: skipSinkEvent
      tags:
      - sinks
      summary: Leave out the event at which a sink has stopped.
      description: "The destination then lacks it. A repeated request with an `offset` gets `GROUP_CHANGED`. Without one, it may skip the next refused event."
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SkipRequest"
      responses:
        "200":
          description: The event that is left out.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Skipped"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/verify:
    post:
      operationId: verifySink
      tags:
      - sinks
      summary: Begin to compare a copy with its source.
      description: "A running verification is joined if it does the same, and else replaced."
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/VerifyRequest"
      responses:
        "200":
          description: The verification has begun.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SinkVerification"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.MASTER_KEY"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/verification:
    get:
      operationId: showSinkVerification
      tags:
      - sinks
      summary: "Get the progress of a verification, and the result of the last one."
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      responses:
        "200":
          description: The verifications.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SinkVerification"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.MASTER_KEY"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/verification/cancel:
    post:
      operationId: cancelSinkVerification
      tags:
      - sinks
      summary: End the running verification.
      description: What it has repaired stays.
      security:
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              maxProperties: 0
      responses:
        "200":
          description: No verification is running.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SinkVerification"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.MASTER_KEY"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/sinks/{sink}/tables:
    get:
      operationId: listArchiveTables
      tags:
      - sinks
      summary: "Get from when an archive can show each table as it was, or why it cannot."
      security:
      - bearer:
        - view
      - bearer:
        - admin
      parameters:
      - name: sink
        in: path
        schema:
          type: string
        required: true
      responses:
        "200":
          description: The tables.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ArchiveTables"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/fills:
    post:
      operationId: fillStream
      tags:
      - streams
      summary: "Create a stream, and fill it with a range of an archive."
      security:
      - bearer:
        - admin
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewFill"
      responses:
        "202":
          description: "The fill has begun, or a stream of this name has the same range."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StreamFill"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.OFFSET_OUT_OF_RANGE"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.SOURCE_CONFLICT.FILL_REFUSED.MASTER_KEY"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    get:
      operationId: listFills
      tags:
      - streams
      summary: "List the streams that are filled from archives, with their progress."
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      responses:
        "200":
          description: "The fills, complete ones included."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Fills"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/replays:
    post:
      operationId: replayRange
      tags:
      - replays
      summary: Give a group or a webhook a range of events again.
      description: "It does not move. A repeated request returns the replay while it runs, and begins another one after its end."
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NewReplay"
      responses:
        "202":
          description: "The replay has begun, or the same one is running."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Replay"
        "200":
          description: The result of a dry run.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Replay"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST.OFFSET_OUT_OF_RANGE"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "409":
          $ref: "#/components/responses/Problem.GROUP_CHANGED.FILL_REFUSED.REPLAY_REFUSED.ROWS_CHANGED.MASTER_KEY.UPGRADE_UNFINISHED"
        "410":
          $ref: "#/components/responses/Problem.OFFSET_ABANDONED.OFFSET_TRIMMED"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE"
    get:
      operationId: listReplays
      tags:
      - replays
      summary: "List the last replays of a group, with their progress."
      security:
      - bearer:
        - view
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      responses:
        "200":
          description: "The replays, the newest first."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Replays"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /v1/groups/{group}/replays/{replay}:
    delete:
      operationId: cancelReplay
      tags:
      - replays
      summary: Cancel a replay.
      security:
      - bearer:
        - admin
      parameters:
      - name: group
        in: path
        schema:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        required: true
      - name: replay
        in: path
        description: The `id` of the replay.
        schema:
          type: integer
          format: int64
        required: true
      responses:
        "200":
          description: The replay. One that had ended stays as it was.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Replay"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/Problem.NOT_FOUND.UNKNOWN_GROUP"
        "503":
          $ref: "#/components/responses/Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /api/http_pull_consumers/{group}/receive:
    post:
      operationId: sequinConsumerReceive
      tags:
      - sequin
      summary: Receive messages.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SequinReceiveRequest"
      responses:
        "200":
          description: "The messages that came in time, if any."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SequinReceived"
        "400":
          $ref: "#/components/responses/SequinProblem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/SequinProblem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/SequinProblem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/SequinProblem.UNKNOWN_GROUP"
        "429":
          $ref: "#/components/responses/SequinProblem.IN_FLIGHT_LIMIT"
        "503":
          $ref: "#/components/responses/SequinProblem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    get:
      operationId: sequinConsumerReceiveByQuery
      tags:
      - sequin
      summary: Receive messages.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
        required: true
      - name: max_batch_size
        in: query
        description: "The most messages, from 1 (the default) to 1000. A response has at most 4 MiB of events, or a single larger one."
        schema:
          type: integer
          format: int32
        required: false
      - name: batch_size
        in: query
        description: "The old name of `max_batch_size`. If both are given, this one is used."
        schema:
          type: integer
          format: int32
        required: false
      - name: wait_for
        in: query
        description: "The longest wait for a message, from 0 (the default) to 5 minutes, in milliseconds or as `500ms`, `60s`, `5m`."
        schema:
          type: string
        required: false
      responses:
        "200":
          description: "The messages that came in time, if any."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SequinReceived"
        "400":
          $ref: "#/components/responses/SequinProblem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/SequinProblem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/SequinProblem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/SequinProblem.UNKNOWN_GROUP"
        "429":
          $ref: "#/components/responses/SequinProblem.IN_FLIGHT_LIMIT"
        "503":
          $ref: "#/components/responses/SequinProblem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /api/http_pull_consumers/{group}/ack:
    post:
      operationId: sequinConsumerAck
      tags:
      - sequin
      summary: Acknowledge messages.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SequinAckIds"
      responses:
        "200":
          description: Unknown and acknowledged ids are no error.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SequinSettled"
        "400":
          $ref: "#/components/responses/SequinProblem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/SequinProblem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/SequinProblem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/SequinProblem.UNKNOWN_GROUP"
        "413":
          $ref: "#/components/responses/SequinProblem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/SequinProblem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /api/http_pull_consumers/{group}/nack:
    post:
      operationId: sequinConsumerNack
      tags:
      - sequin
      summary: Release messages.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SequinAckIds"
      responses:
        "200":
          description: Unknown and acknowledged ids are no error.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SequinSettled"
        "400":
          $ref: "#/components/responses/SequinProblem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/SequinProblem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/SequinProblem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/SequinProblem.UNKNOWN_GROUP"
        "413":
          $ref: "#/components/responses/SequinProblem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/SequinProblem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /api/sequin_streams/{group}/receive:
    post:
      operationId: sequinStreamReceive
      tags:
      - sequin
      summary: Receive messages.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: false
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SequinReceiveRequest"
      responses:
        "200":
          description: "The messages that came in time, if any."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SequinReceived"
        "400":
          $ref: "#/components/responses/SequinProblem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/SequinProblem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/SequinProblem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/SequinProblem.UNKNOWN_GROUP"
        "429":
          $ref: "#/components/responses/SequinProblem.IN_FLIGHT_LIMIT"
        "503":
          $ref: "#/components/responses/SequinProblem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
    get:
      operationId: sequinStreamReceiveByQuery
      tags:
      - sequin
      summary: Receive messages.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
        required: true
      - name: max_batch_size
        in: query
        description: "The most messages, from 1 (the default) to 1000. A response has at most 4 MiB of events, or a single larger one."
        schema:
          type: integer
          format: int32
        required: false
      - name: batch_size
        in: query
        description: "The old name of `max_batch_size`. If both are given, this one is used."
        schema:
          type: integer
          format: int32
        required: false
      - name: wait_for
        in: query
        description: "The longest wait for a message, from 0 (the default) to 5 minutes, in milliseconds or as `500ms`, `60s`, `5m`."
        schema:
          type: string
        required: false
      responses:
        "200":
          description: "The messages that came in time, if any."
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SequinReceived"
        "400":
          $ref: "#/components/responses/SequinProblem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/SequinProblem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/SequinProblem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/SequinProblem.UNKNOWN_GROUP"
        "429":
          $ref: "#/components/responses/SequinProblem.IN_FLIGHT_LIMIT"
        "503":
          $ref: "#/components/responses/SequinProblem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /api/sequin_streams/{group}/ack:
    post:
      operationId: sequinStreamAck
      tags:
      - sequin
      summary: Acknowledge messages.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SequinAckIds"
      responses:
        "200":
          description: Unknown and acknowledged ids are no error.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SequinSettled"
        "400":
          $ref: "#/components/responses/SequinProblem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/SequinProblem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/SequinProblem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/SequinProblem.UNKNOWN_GROUP"
        "413":
          $ref: "#/components/responses/SequinProblem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/SequinProblem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /api/sequin_streams/{group}/nack:
    post:
      operationId: sequinStreamNack
      tags:
      - sequin
      summary: Release messages.
      security:
      - bearer:
        - consume
      parameters:
      - name: group
        in: path
        schema:
          type: string
        required: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SequinAckIds"
      responses:
        "200":
          description: Unknown and acknowledged ids are no error.
          headers:
            penstock-log-index:
              $ref: "#/components/headers/LogIndex"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SequinSettled"
        "400":
          $ref: "#/components/responses/SequinProblem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/SequinProblem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/SequinProblem.FORBIDDEN"
        "404":
          $ref: "#/components/responses/SequinProblem.UNKNOWN_GROUP"
        "413":
          $ref: "#/components/responses/SequinProblem.BODY_TOO_LARGE"
        "503":
          $ref: "#/components/responses/SequinProblem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED"
  /openapi.yaml:
    get:
      operationId: document
      tags:
      - node
      summary: Get this document.
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      - bearer:
        - consume
      - bearer:
        - read
      - bearer:
        - send
      - bearer:
        - admin
      responses:
        "200":
          description: The document.
          content:
            application/yaml:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
  /openapi.json:
    get:
      operationId: documentAsJson
      tags:
      - node
      summary: Get this document.
      security:
      - bearer:
        - monitor
      - bearer:
        - view
      - bearer:
        - consume
      - bearer:
        - read
      - bearer:
        - send
      - bearer:
        - admin
      responses:
        "200":
          description: The document.
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OpenApiDocument"
        "400":
          $ref: "#/components/responses/Problem.INVALID_REQUEST"
        "401":
          $ref: "#/components/responses/Problem.UNAUTHENTICATED"
        "403":
          $ref: "#/components/responses/Problem.FORBIDDEN"
        "503":
          $ref: "#/components/responses/Problem.OVERLOADED"
components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      description: |
        `<id>.<secret>` of an API key. The names beside it are the scopes of which the key must have one: `consume` for the group of the
        path, `read` for the stream, `admin` for everything. An AWS signature, version 4, with the same id and secret does as well.
    streamToken:
      type: apiKey
      in: query
      name: token
      description: "Token from `POST /v1/streams/{stream}/tokens`, for browsers, because `EventSource` cannot send headers."
  headers:
    LogIndex:
      description: "The index in the cluster's log at which the request was decided, if it has one."
      schema:
        type: string
  responses:
    Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED.OFFSET_OUT_OF_RANGE:
      description: The request is not valid (`INVALID_REQUEST`). The reader would get a wrong result (`RISK_NOT_ACCEPTED`). The offset is outside the stream (`OFFSET_OUT_OF_RANGE`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.UNAUTHENTICATED:
      description: A valid API key is needed (`UNAUTHENTICATED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.FORBIDDEN:
      description: The API key lacks the scope (`FORBIDDEN`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.UNKNOWN_STREAM:
      description: No such stream (`UNKNOWN_STREAM`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.GROUP_EXISTS.GROUP_LIMIT.UPGRADE_UNFINISHED:
      description: A different group has this name (`GROUP_EXISTS`). There are too many groups or webhooks (`GROUP_LIMIT`). The cluster's upgrade is not finalized (`UPGRADE_UNFINISHED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.OFFSET_TRIMMED:
      description: The offset is no longer stored (`OFFSET_TRIMMED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED.SOURCE_UNAVAILABLE:
      description: The cluster has no leader at the moment (`NO_LEADER`). The request may or may not have been applied (`OUTCOME_UNKNOWN`). The node is overloaded (`OVERLOADED`). The source database does not answer (`SOURCE_UNAVAILABLE`).
      headers:
        Retry-After:
          description: The seconds to wait before the request is repeated.
          schema:
            type: string
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.INVALID_REQUEST:
      description: The request is not valid (`INVALID_REQUEST`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.SOURCE_CONFLICT:
      description: The state of the source does not allow this (`SOURCE_CONFLICT`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED:
      description: The cluster has no leader at the moment (`NO_LEADER`). The request may or may not have been applied (`OUTCOME_UNKNOWN`). The node is overloaded (`OVERLOADED`).
      headers:
        Retry-After:
          description: The seconds to wait before the request is repeated.
          schema:
            type: string
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.UNKNOWN_GROUP:
      description: No such group (`UNKNOWN_GROUP`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.INVALID_REQUEST.RISK_NOT_ACCEPTED:
      description: The request is not valid (`INVALID_REQUEST`). The reader would get a wrong result (`RISK_NOT_ACCEPTED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.GROUP_CHANGED.UPGRADE_UNFINISHED:
      description: The group was changed meanwhile (`GROUP_CHANGED`). The cluster's upgrade is not finalized (`UPGRADE_UNFINISHED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.GROUP_CHANGED:
      description: The group was changed meanwhile (`GROUP_CHANGED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.INVALID_REQUEST.OFFSET_OUT_OF_RANGE:
      description: The request is not valid (`INVALID_REQUEST`). The offset is outside the stream (`OFFSET_OUT_OF_RANGE`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.OFFSET_ABANDONED.OFFSET_TRIMMED:
      description: "The offset is of a deleted stream, or of events that a restore has abandoned (`OFFSET_ABANDONED`). The offset is no longer stored (`OFFSET_TRIMMED`)."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.OFFSET_ABANDONED:
      description: "The offset is of a deleted stream, or of events that a restore has abandoned (`OFFSET_ABANDONED`)."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.NOT_FOUND.UNKNOWN_GROUP:
      description: Not found (`NOT_FOUND`). No such group (`UNKNOWN_GROUP`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.BODY_TOO_LARGE:
      description: The body is too large (`BODY_TOO_LARGE`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.IN_FLIGHT_LIMIT:
      description: Too many messages are in flight (`IN_FLIGHT_LIMIT`).
      headers:
        Retry-After:
          description: The seconds to wait before the request is repeated.
          schema:
            type: string
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.UNKNOWN_STREAM.UNKNOWN_EVENT:
      description: No such stream (`UNKNOWN_STREAM`). No such event (`UNKNOWN_EVENT`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.GROUP_CHANGED.REDRIVE_REFUSED:
      description: The group was changed meanwhile (`GROUP_CHANGED`). A truncate among the dead letters would erase later rows (`REDRIVE_REFUSED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.OVERLOADED:
      description: The node is overloaded (`OVERLOADED`).
      headers:
        Retry-After:
          description: The seconds to wait before the request is repeated.
          schema:
            type: string
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.NO_LEADER.OVERLOADED.SOURCE_UNAVAILABLE:
      description: The cluster has no leader at the moment (`NO_LEADER`). The node is overloaded (`OVERLOADED`). The source database does not answer (`SOURCE_UNAVAILABLE`).
      headers:
        Retry-After:
          description: The seconds to wait before the request is repeated.
          schema:
            type: string
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.NO_LEADER.OVERLOADED:
      description: The cluster has no leader at the moment (`NO_LEADER`). The node is overloaded (`OVERLOADED`).
      headers:
        Retry-After:
          description: The seconds to wait before the request is repeated.
          schema:
            type: string
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.NOT_FOUND.UNKNOWN_STREAM:
      description: Not found (`NOT_FOUND`). No such stream (`UNKNOWN_STREAM`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.WAIT_TIMEOUT.WAIT_FAILED:
      description: The group has not acknowledged everything in time (`WAIT_TIMEOUT`). The group has given up or lost a message (`WAIT_FAILED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.NOT_FOUND:
      description: Not found (`NOT_FOUND`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.DOCUMENTS_CONFLICT:
      description: Different documents or another timer have this name (`DOCUMENTS_CONFLICT`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.SOURCE_CONFLICT.DOCUMENTS_CONFLICT.UPGRADE_UNFINISHED:
      description: The state of the source does not allow this (`SOURCE_CONFLICT`). Different documents or another timer have this name (`DOCUMENTS_CONFLICT`). The cluster's upgrade is not finalized (`UPGRADE_UNFINISHED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.SOURCE_CONFLICT.DOCUMENTS_CONFLICT:
      description: The state of the source does not allow this (`SOURCE_CONFLICT`). Different documents or another timer have this name (`DOCUMENTS_CONFLICT`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.UNKNOWN_GROUP.UNKNOWN_STREAM:
      description: No such group (`UNKNOWN_GROUP`). No such stream (`UNKNOWN_STREAM`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.SOURCE_CONFLICT.BACKFILL_EXISTS:
      description: The state of the source does not allow this (`SOURCE_CONFLICT`). Another backfill prevents this (`BACKFILL_EXISTS`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.SOURCE_CONFLICT.MASTER_KEY:
      description: The state of the source does not allow this (`SOURCE_CONFLICT`). The master key is missing or not the same on all nodes (`MASTER_KEY`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.UNKNOWN_STREAM.UNKNOWN_BACKFILL:
      description: No such stream (`UNKNOWN_STREAM`). No such backfill (`UNKNOWN_BACKFILL`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.BACKFILL_CHANGED:
      description: "The backfill has ended, or was changed meanwhile (`BACKFILL_CHANGED`)."
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.UNKNOWN_NODE:
      description: No such member of the cluster (`UNKNOWN_NODE`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.MEMBER_CHANGE_REFUSED.MEMBER_CHANGE_RUNNING:
      description: The members cannot be changed in this way (`MEMBER_CHANGE_REFUSED`). Another change of members is running (`MEMBER_CHANGE_RUNNING`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.UPGRADE_UNFINISHED:
      description: The cluster's upgrade is not finalized (`UPGRADE_UNFINISHED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.KEY_EXISTS.KEY_LIMIT.MASTER_KEY:
      description: A key has this id (`KEY_EXISTS`). There are too many keys (`KEY_LIMIT`). The master key is missing or not the same on all nodes (`MASTER_KEY`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.UNKNOWN_KEY:
      description: No such key (`UNKNOWN_KEY`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.KEY_REVOKED.KEY_CHANGED.MASTER_KEY:
      description: The key is revoked (`KEY_REVOKED`). The key was changed meanwhile (`KEY_CHANGED`). The master key is missing or not the same on all nodes (`MASTER_KEY`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.KEY_CHANGED:
      description: The key was changed meanwhile (`KEY_CHANGED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.GROUP_EXISTS.GROUP_LIMIT.MASTER_KEY.UPGRADE_UNFINISHED:
      description: A different group has this name (`GROUP_EXISTS`). There are too many groups or webhooks (`GROUP_LIMIT`). The master key is missing or not the same on all nodes (`MASTER_KEY`). The cluster's upgrade is not finalized (`UPGRADE_UNFINISHED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.GROUP_CHANGED.MASTER_KEY.UPGRADE_UNFINISHED:
      description: The group was changed meanwhile (`GROUP_CHANGED`). The master key is missing or not the same on all nodes (`MASTER_KEY`). The cluster's upgrade is not finalized (`UPGRADE_UNFINISHED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.GROUP_CHANGED.MASTER_KEY:
      description: The group was changed meanwhile (`GROUP_CHANGED`). The master key is missing or not the same on all nodes (`MASTER_KEY`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.GROUP_EXISTS.SOURCE_CONFLICT.UPGRADE_UNFINISHED:
      description: A different group has this name (`GROUP_EXISTS`). The state of the source does not allow this (`SOURCE_CONFLICT`). The cluster's upgrade is not finalized (`UPGRADE_UNFINISHED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.MASTER_KEY:
      description: The master key is missing or not the same on all nodes (`MASTER_KEY`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.SOURCE_CONFLICT.FILL_REFUSED.MASTER_KEY:
      description: The state of the source does not allow this (`SOURCE_CONFLICT`). A stream cannot be filled with this range of the archive (`FILL_REFUSED`). The master key is missing or not the same on all nodes (`MASTER_KEY`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    Problem.GROUP_CHANGED.FILL_REFUSED.REPLAY_REFUSED.ROWS_CHANGED.MASTER_KEY.UPGRADE_UNFINISHED:
      description: The group was changed meanwhile (`GROUP_CHANGED`). A stream cannot be filled with this range of the archive (`FILL_REFUSED`). Another replay of the group prevents this (`REPLAY_REFUSED`). Rows of the range have changed since (`ROWS_CHANGED`). The master key is missing or not the same on all nodes (`MASTER_KEY`). The cluster's upgrade is not finalized (`UPGRADE_UNFINISHED`).
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    SequinProblem.INVALID_REQUEST:
      description: The request is not valid.
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/SequinProblem"
    SequinProblem.UNAUTHENTICATED:
      description: A valid API key is needed.
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/SequinProblem"
    SequinProblem.FORBIDDEN:
      description: The API key lacks the scope.
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/SequinProblem"
    SequinProblem.UNKNOWN_GROUP:
      description: No such group.
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/SequinProblem"
    SequinProblem.IN_FLIGHT_LIMIT:
      description: Too many messages are in flight.
      headers:
        Retry-After:
          description: The seconds to wait before the request is repeated.
          schema:
            type: string
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/SequinProblem"
    SequinProblem.NO_LEADER.OUTCOME_UNKNOWN.OVERLOADED:
      description: The cluster has no leader at the moment. The request may or may not have been applied. The node is overloaded.
      headers:
        Retry-After:
          description: The seconds to wait before the request is repeated.
          schema:
            type: string
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/SequinProblem"
    SequinProblem.BODY_TOO_LARGE:
      description: The body is too large.
      content:
        application/json:
          schema:
            $ref: "#/components/schemas/SequinProblem"
  schemas:
    AcceptedGap:
      type: object
      properties:
        epoch:
          type: integer
          format: int64
          description: The epoch that begins after the gap.
        from_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
          description: The position from which the slot has all changes again.
        slot_created:
          type: boolean
        tables:
          type: array
          items:
            type: string
          description: The tables in the publication.
        backfills:
          type: array
          items:
            type: integer
            format: int64
          description: The numbers of the backfills that a resync has started.
        recipients:
          $ref: "#/components/schemas/BackfillRecipients"
      required:
      - epoch
      - from_lsn
      - slot_created
      - tables
    AcceptedLosses:
      type: object
      properties:
        accepted:
          type: integer
          format: int64
          description: An upper bound of the messages that the group has lost in all.
      required:
      - accepted
    AckMessagesRequest:
      type: object
      properties:
        receipts:
          type: array
          items:
            type: string
          maxItems: 10000
      required:
      - receipts
      additionalProperties: false
    Activity:
      type: object
      description: "What the present leader has counted, from `since` on."
      properties:
        since:
          type: string
          format: date-time
        delivered:
          type: integer
          format: int64
          description: "All deliveries, including the repeated ones."
        acknowledged:
          type: integer
          format: int64
        redelivered:
          type: integer
          format: int64
        dead:
          type: integer
          format: int64
        acknowledged_per_second:
          type:
          - number
          - "null"
          description: In the last step of five seconds. It is null until the leader has measured one.
        last_receive_at:
          type:
          - string
          - "null"
          format: date-time
        waiting_receives:
          type: integer
          format: int64
        limited_by:
          type: string
          enum:
          - max_rate
          - max_in_flight
          description: "The setting that delays messages, if it has made a receive wait in the last half minute."
      required:
      - since
      - delivered
      - acknowledged
      - redelivered
      - dead
      - acknowledged_per_second
      - last_receive_at
      - waiting_receives
    AddNodeRequest:
      type: object
      properties:
        id:
          type: string
        http:
          type: string
          description: The host and HTTP port of the new node.
      required:
      - id
      - http
      additionalProperties: false
    AddSourceRequest:
      type: object
      properties:
        name:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
        url:
          type: string
          description: "`postgresql://user:password@host:port/database?sslmode=require`, or another form that a provider shows."
        password:
          type: string
          description: "Takes precedence over that of the URL. It is stored encrypted, and no response or log has it."
        password_file:
          type: string
          description: "Instead of `password`: the name of a file in `node.secrets_dir` of each node."
        slot:
          type: string
          description: "Is adopted if it exists and is unused. The default is a new slot, `penstock_` and the source's name."
        publication:
          type: string
          description: The default is `penstock`.
        tables:
          type: array
          items:
            type: string
          maxItems: 1000
          description: "The tables that the source stores, each as `schema.table` or as a pattern such as `public.*`. The default is its whole publication."
        numeric:
          type: string
          enum:
          - string
          - number
          description: "Format of numeric values. A string keeps every digit in every parser. Default: string."
        bigint:
          type: string
          enum:
          - number
          - text
          - safe
          description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53. Default: number, but a new source gets safe."
        large_values:
          type: string
          enum:
          - omit
          - stop
          description: "What a change above 16 MiB does: omit leaves out its largest values, and stop stops the source. By default a new source omits them."
        accept_decoding_bugs:
          type: boolean
          description: "Accept an old minor release of Postgres, such as 16.8. It can silently lose changes, or stop sending them, when a publication or a table is altered beside an open transaction. It also accepts partitioned tables on Postgres 14, which can overlook a partition that is attached. Default: false."
        whole_rows:
          type: boolean
          description: "Read from the table the large values that an update has left unchanged, which Postgres does not send. Default: false, but a new source gets true."
      required:
      - name
      - url
      additionalProperties: false
    AddTablesRequest:
      type: object
      properties:
        tables:
          type: array
          items:
            type: string
          minItems: 1
          maxItems: 1000
          description: Each is `schema.table`.
        as:
          $ref: "#/components/schemas/OtherRole"
      required:
      - tables
      additionalProperties: false
    AddedTables:
      type: object
      properties:
        applied:
          type: array
          items:
            type: string
          description: The statements that were run. There are none if all tables were published.
      required:
      - applied
    AddedWal:
      type: object
      description: "The WAL that REPLICA IDENTITY FULL adds for a table, by the statistics of Postgres."
      properties:
        table:
          type: string
        bytes_per_change:
          type: integer
          format: int64
          description: The average size of a row with its large values. It is missing if the table has no statistics.
        bytes_per_day:
          type: integer
          format: int64
          description: It is missing too if Postgres has counted no updates or deletes.
      required:
      - table
    Alert:
      type: object
      properties:
        code:
          type: string
          description: "Stable, for programs. The runbook has a section for each code. Later versions add codes."
        severity:
          type: string
          enum:
          - critical
          - warning
          - info
        subject:
          type: string
          description: The name of what the alert is about.
        subject_kind:
          type: string
          enum:
          - cluster
          - node
          - source
          - stream
          - group
          - webhook
          - sink
          - documents
          - timer
        since:
          type: string
          format: date-time
        summary:
          type: string
          description: One sentence with the cause.
        fix:
          type: string
          description: What to do. Commands and SQL stand between backticks.
      required:
      - code
      - severity
      - subject
      - subject_kind
      - since
      - summary
      - fix
    Alerts:
      type: object
      properties:
        node:
          type: string
          description: The node that has answered.
        evaluated_by:
          type: string
          description: "The leader, or the node that has answered if it gets no alerts from a leader."
        alerts:
          type: array
          items:
            $ref: "#/components/schemas/Alert"
      required:
      - node
      - evaluated_by
      - alerts
    Ancestor:
      type: object
      properties:
        id:
          type:
          - string
          - "null"
          description: Null if the backup had no identity.
        cluster_id:
          type: string
        log_index:
          type: integer
          format: int64
          description: The Raft index of the backup.
      required:
      - id
      - cluster_id
      - log_index
    ApplyResourcesRequest:
      type: object
      properties:
        resources:
          type: object
          additionalProperties:
            type: array
            items:
              type: object
              additionalProperties: true
          description: "The sections of a resource file, with values for its references. A secret that is `true` keeps its stored value."
        prune:
          type: boolean
          description: Deletes the resources that the document does not have. The default is `false`.
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: Accepts the new causes of these limitations for the resources that change and have the word in their `accept` already.
        allow_replace:
          type: boolean
          description: Allows changes by which a group loses its position. The default is `false`.
      required:
      - resources
      additionalProperties: false
    ArchiveReach:
      type: object
      description: What the target has confirmed. It is missing before the first file. A lifecycle rule may have deleted the oldest files since.
      properties:
        start:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The first offset.
        until:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The offset after the last archived event.
        committed_at:
          type: string
          format: date-time
          description: The latest commit time among these events.
      required:
      - start
      - until
    ArchiveTable:
      type: object
      properties:
        table:
          type: string
        from:
          type:
          - string
          - "null"
          format: date-time
          description: "`--as-of` has an answer for each time from this one on, up to the end of the archive."
        reason:
          type:
          - string
          - "null"
          description: Why `--as-of` has no answer for the present.
        backfilled_at:
          type:
          - string
          - "null"
          format: date-time
          description: The end of the newest backfill with which a query can begin.
        backfill:
          type: string
          enum:
          - none
          - due
          - running
          - failed
          - useless
          description: The state of its next backfill.
        obstacle:
          type:
          - string
          - "null"
          description: "Why that backfill has failed, or is useless."
      required:
      - table
      - from
      - reason
      - backfilled_at
      - backfill
      - obstacle
    ArchiveTables:
      type: object
      properties:
        backfill_every:
          type: string
          pattern: "^[0-9]+m?s$"
          description: The period of the archive's own backfills. It is 0 if the archive takes none.
        tables:
          type: array
          items:
            $ref: "#/components/schemas/ArchiveTable"
          description: "The published tables, by name."
        reach:
          $ref: "#/components/schemas/ArchiveReach"
      required:
      - backfill_every
      - tables
    AuditEntry:
      type: object
      properties:
        at:
          type: string
          format: date-time
          description: "The time of the request, by the clock of the node that received it."
        node:
          type: string
        outcome:
          type: string
          enum:
          - allowed
          - denied
        reason:
          type: string
          enum:
          - missing
          - malformed
          - unknown_key
          - bad_signature
          - expired
          - scope
        status:
          type: integer
          format: int32
          description: The status of the response. A change that was allowed can still have failed.
        key:
          type: string
          description: The id of the API key. Empty if there never was such a key.
        key_revoked:
          type: boolean
          description: Present and true if the API key of a denied request had been revoked.
        operation:
          type: string
          description: "The operation, as in the label `route` of the metrics."
        object:
          type: string
          description: "The object of the request, as the client wrote it."
        address:
          type: string
          description: "The address of the client, or of the proxy that forwarded the request."
        request_id:
          type: string
        changes:
          type: object
          additionalProperties:
            type: string
          description: "The members that a change has set, with their values unless these can be secret."
        left_out:
          type: integer
          format: int64
          description: "The number of earlier denials, or tokens, without an entry of their own."
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - at
      - node
      - outcome
      - status
      - key
      - operation
      - object
      - address
      - request_id
    AuditPage:
      type: object
      properties:
        entries:
          type: array
          items:
            $ref: "#/components/schemas/AuditEntry"
        unanswered:
          type: array
          items:
            type: string
          description: The nodes that did not respond.
        next:
          type:
          - string
          - "null"
          description: "The `cursor` of the next older page, which may be empty. Null if this page is not full."
      required:
      - entries
      - unanswered
      - next
    BackedUpSource:
      type: object
      properties:
        name:
          type: string
        covered:
          type: boolean
          description: The slot still has every change that the newest backup lacks.
        held_wal_bytes:
          type: integer
          format: int64
          description: WAL that has been read and is not confirmed.
        retained_wal_bytes:
          type:
          - integer
          - "null"
          format: int64
          description: All WAL that the slot retains.
      required:
      - name
      - covered
      - held_wal_bytes
      - retained_wal_bytes
    Backfill:
      type: object
      properties:
        id:
          type: integer
          format: int64
        source:
          type: string
        table:
          type: string
        group:
          type:
          - string
          - "null"
          description: "Present if only one group gets the rows: its name, or null if it was deleted."
        where:
          type:
          - string
          - "null"
        rows_per_second:
          type:
          - integer
          - "null"
          format: int32
        paced:
          type: boolean
          description: Present and true if it adds rows only as quickly as its group takes them.
        state:
          type: string
          enum:
          - running
          - paused
          - done
          - canceled
          - failed
        rows:
          type: integer
          format: int64
          description: "Rows that were read, including those left out because they changed meanwhile."
        estimated_rows:
          type: integer
          format: int64
          description: "Rows in the table, as Postgres estimates them, or 0 while that is unknown."
        chunks:
          type: integer
          format: int64
        started_at:
          type: string
          format: date-time
        changed_at:
          type: string
          format: date-time
        average_rows_per_second:
          type: integer
          format: int64
        reason:
          type:
          - string
          - "null"
          description: "Why the backfill failed, or what it waits for."
        retrying:
          type: boolean
          description: "Present and true if its last attempt has failed, and it is tried again."
        recipients:
          $ref: "#/components/schemas/BackfillRecipients"
        backfills:
          type: array
          items:
            type: object
            additionalProperties: true
          description: "Only for a pattern, several partitions or several copies: each backfill. The other members describe the first."
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - id
      - source
      - table
      - where
      - rows_per_second
      - state
      - rows
      - estimated_rows
      - chunks
      - started_at
      - changed_at
      - average_rows_per_second
      - reason
    BackfillPreview:
      type: object
      properties:
        tables:
          type: array
          items:
            type: string
        recipients:
          $ref: "#/components/schemas/BackfillRecipients"
      required:
      - tables
      - recipients
    BackfillRecipients:
      type: object
      description: "The groups, sinks and webhooks that get the rows, or in a preview those that could. It is empty for the backfill of a new consumer, which nobody else gets."
      properties:
        groups:
          type: array
          items:
            type: string
        webhooks:
          type: array
          items:
            type: string
      required:
      - groups
      - webhooks
    Backfills:
      type: object
      properties:
        backfills:
          type: array
          items:
            $ref: "#/components/schemas/Backfill"
      required:
      - backfills
    Backup:
      type: object
      properties:
        name:
          type: string
        history:
          type:
          - string
          - "null"
          description: "Its history ID, or null if the cluster had none."
        own:
          type: boolean
          description: It has this cluster's history ID.
        early:
          type: boolean
          description: It was made so that a slot can advance.
        created_at:
          type: string
          format: date-time
        events:
          type: integer
          format: int64
        bytes:
          type: integer
          format: int64
          description: Includes the files that it shares with other backups.
      required:
      - name
      - history
      - own
      - early
      - created_at
      - events
      - bytes
    Backups:
      type: object
      properties:
        target:
          type:
          - string
          - "null"
          description: Null if there is no schedule.
        no_gap:
          type: boolean
        newest:
          type:
          - string
          - "null"
          description: The name of this cluster's newest backup in the target.
        newest_at:
          type:
          - string
          - "null"
          format: date-time
        failure:
          type:
          - string
          - "null"
          description: Why the last attempt failed.
        obstacle:
          type:
          - string
          - "null"
          description: "Why no backups are made until an operator acts: `foreign` if those in the target have another history ID, and `missing` if the newest one has vanished."
        history:
          type:
          - string
          - "null"
          description: This cluster's history ID.
        backups:
          type: array
          items:
            $ref: "#/components/schemas/Backup"
          description: "The backups under this cluster's id, the oldest first."
        sources:
          type: array
          items:
            $ref: "#/components/schemas/BackedUpSource"
          description: The sources that are being read.
      required:
      - target
      - no_gap
      - newest
      - newest_at
      - failure
      - obstacle
      - history
      - backups
      - sources
    CertificateWithKey:
      type: object
      description: The certificate for an endpoint that requires mutual TLS.
      properties:
        certificate:
          type: string
          description: "The certificate and its intermediates, in PEM."
        key:
          type: string
          description: "Its private key in PEM, as PKCS #8 and not encrypted."
      required:
      - certificate
      - key
      additionalProperties: false
    ChangedMember:
      type: object
      properties:
        name:
          type: string
        secret:
          type: boolean
        from: {}
        to: {}
      required:
      - name
      - secret
    Check:
      type: object
      properties:
        name:
          type: string
        ok:
          type: boolean
        code:
          type: string
          description: "`ok`, or the problem, for programs."
        detail:
          type: string
        coverage:
          $ref: "#/components/schemas/Coverage"
      required:
      - name
      - ok
      - code
      - detail
    CheckSourceRequest:
      type: object
      properties:
        tables:
          type: array
          items:
            type: string
          maxItems: 1000
          description: "The tables that are to be published, each as `schema.table`."
      additionalProperties: false
    Cluster:
      type: object
      properties:
        cluster_id:
          type: string
        node:
          type: string
          description: The node that has answered.
        leader:
          type:
          - string
          - "null"
        term:
          type: integer
          format: int64
        feature_level:
          type: integer
          format: int32
          description: "The level that all members support. If a node has a higher one, an upgrade is not finalized."
        may_fail:
          type: integer
          format: int32
          description: The number of further members that can fail while the cluster still serves.
        history:
          $ref: "#/components/schemas/ClusterHistory"
          description: Missing until a leader has stored it.
        nodes:
          type: array
          items:
            $ref: "#/components/schemas/ClusterNode"
        sources:
          type: array
          items:
            $ref: "#/components/schemas/SourceProgress"
        skipped_entries:
          type: array
          items:
            $ref: "#/components/schemas/SkippedEntry"
        workers:
          type: array
          items:
            $ref: "#/components/schemas/WorkerLag"
          description: "At most 200 workers, the highest lag first. It is empty without a leader."
      required:
      - cluster_id
      - node
      - leader
      - term
      - feature_level
      - may_fail
      - nodes
      - sources
      - skipped_entries
      - workers
    ClusterHistory:
      type: object
      description: The identity of the cluster's data.
      properties:
        id:
          type: string
        origin:
          type: string
          enum:
          - founded
          - upgraded
          - restored
        begun_at:
          type: string
          format: date-time
        ancestors:
          type: array
          items:
            $ref: "#/components/schemas/Ancestor"
          description: "The history IDs from which it was restored, its parent first."
      required:
      - id
      - origin
      - ancestors
    ClusterNode:
      type: object
      description: "What a node does not report, because it does not respond, is null or 0."
      properties:
        id:
          type: string
        http:
          type: string
        role:
          type: string
          enum:
          - leader
          - follower
          - candidate
          - down
        term:
          type: integer
          format: int64
        applied_index:
          type: integer
          format: int64
        commit_index:
          type: integer
          format: int64
        log_end_offset:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The offset after the last event of the first stream.
        digest:
          anyOf:
          - $ref: "#/components/schemas/Digest"
          - type: "null"
        feature_level:
          type:
          - integer
          - "null"
          format: int32
          description: The feature level of the node's version.
        version:
          type:
          - string
          - "null"
        commit:
          type:
          - string
          - "null"
          description: "The first eight digits of the program's commit, or `unknown`."
        in_step:
          type: boolean
          description: Whether the node follows the leader closely enough to count for the majority.
        cannot_lead:
          type: string
          description: "Why a transfer of the leadership to this node is refused, although it is in step."
        lag_entries:
          type:
          - integer
          - "null"
          format: int64
          description: Committed entries that the node has not applied.
        uptime_seconds:
          type:
          - integer
          - "null"
          format: int64
        disk:
          anyOf:
          - $ref: "#/components/schemas/Disk"
          - type: "null"
        raft_certificate_expires_at:
          type:
          - string
          - "null"
          format: date-time
        http_certificate_expires_at:
          type:
          - string
          - "null"
          format: date-time
        peers:
          type:
          - array
          - "null"
          items:
            type: string
          description: The nodes in the node's configuration.
        members:
          type:
          - array
          - "null"
          items:
            type: string
          description: "The voters of Raft, as the node knows them."
        streams:
          type: array
          items:
            $ref: "#/components/schemas/StreamDigest"
      required:
      - id
      - http
      - role
      - term
      - applied_index
      - commit_index
      - log_end_offset
      - digest
      - feature_level
      - version
      - commit
      - in_step
      - lag_entries
      - uptime_seconds
      - disk
      - raft_certificate_expires_at
      - http_certificate_expires_at
      - peers
      - members
      - streams
    ColumnDescription:
      type: object
      properties:
        name:
          type: string
        type:
          type: string
        nullable:
          type: boolean
          description: False if the column is known to be NOT NULL.
        labels:
          type: array
          items:
            type: string
          description: The labels of an enum.
        may_be:
          type: array
          items:
            type: string
          description: "Earlier columns that this one may be, because Postgres left open whether they were renamed."
      required:
      - name
      - type
      - nullable
      - labels
      - may_be
    CommitPosition:
      type: object
      properties:
        epoch:
          type: integer
          format: int64
        commit_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
        commit_ordinal:
          type: integer
          format: int64
      required:
      - epoch
      - commit_lsn
      - commit_ordinal
    CopiedTable:
      type: object
      properties:
        table:
          type: string
        state:
          type: string
          enum:
          - stale
          - filling
          - partial
          - current
        reasons:
          type: array
          items:
            type: string
          description: Why it is not current.
        obstacle:
          type: string
          description: Why the last reconciliation has not made it current.
        equal_at:
          type:
          - string
          - "null"
          format: date-time
          description: When it was last found equal to its source.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - table
      - state
      - equal_at
    CopySummary:
      type: object
      properties:
        current:
          type: integer
          format: int64
        filling:
          type: integer
          format: int64
        stale:
          type: integer
          format: int64
        partial:
          type: integer
          format: int64
          description: "These may lack the existing rows, or have differences that were accepted."
      required:
      - current
      - filling
      - stale
      - partial
    Coverage:
      type: object
      properties:
        tables:
          type: integer
          format: int32
          description: The number of tables in the source's publication.
        uncovered:
          type: array
          items:
            type: string
          description: Existing tables that the publication has lost.
        missing:
          type: object
          additionalProperties:
            type: array
            items:
              type: string
          description: "By group, the tables and columns that it needs and the publication lacks."
      required:
      - tables
      - uncovered
    CreateKeyRequest:
      type: object
      properties:
        id:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,64}$"
          description: "Without it, the cluster makes an id."
        scopes:
          type: array
          items:
            type: string
          maxItems: 100
          description: "Each is admin, monitor, view, consume:<group>, read:<stream> or send:<queue>, where * in a name stands for any characters."
      required:
      - scopes
      additionalProperties: false
    CreateStreamTokenRequest:
      type: object
      properties:
        expires_in:
          $ref: "#/components/schemas/DurationInput"
          description: "The lifetime of the token, at most a day. The default is `10m`."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that the token can read. It must have `tables`, unless its only action is `message`."
        transform:
          $ref: "#/components/schemas/Transform"
          description: What the token shows of each event.
        start:
          $ref: "#/components/schemas/Start"
          description: "The first event that the token shows: `earliest`, an offset or a time. By default it begins at its creation, or where the page's earlier token began."
        hide_unmatched:
          type: boolean
          description: "Leaves out the old values of a row that enters the filter, except those that the filter compares. The default is `true`."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "The limitations to accept, for which the token is otherwise refused."
      additionalProperties: false
    Database:
      type: object
      properties:
        name:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
          description: The name of the future source. The default is `main`.
        url:
          type: string
          description: "`postgresql://user:password@host:port/database?sslmode=require`, or another form that a provider shows."
        password:
          type: string
          description: "Takes precedence over that of the URL. It is stored encrypted, and no response or log has it."
        password_file:
          type: string
          description: "Instead of `password`: the name of a file in `node.secrets_dir` of each node."
        slot:
          type: string
          description: "Is adopted if it exists and is unused. The default is a new slot, `penstock_` and the source's name."
        publication:
          type: string
          description: The default is `penstock`.
        tables:
          type: array
          items:
            type: string
          maxItems: 1000
          description: "The tables that the source stores, each as `schema.table` or as a pattern such as `public.*`. The default is its whole publication."
        numeric:
          type: string
          enum:
          - string
          - number
          description: "Format of numeric values. A string keeps every digit in every parser. Default: string."
        bigint:
          type: string
          enum:
          - number
          - text
          - safe
          description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53. Default: number, but a new source gets safe."
        large_values:
          type: string
          enum:
          - omit
          - stop
          description: "What a change above 16 MiB does: omit leaves out its largest values, and stop stops the source. By default a new source omits them."
        accept_decoding_bugs:
          type: boolean
          description: "Accept an old minor release of Postgres, such as 16.8. It can silently lose changes, or stop sending them, when a publication or a table is altered beside an open transaction. It also accepts partitioned tables on Postgres 14, which can overlook a partition that is attached. Default: false."
        whole_rows:
          type: boolean
          description: "Read from the table the large values that an update has left unchanged, which Postgres does not send. Default: false, but a new source gets true."
      required:
      - url
      additionalProperties: false
    DatabaseColumn:
      type: object
      properties:
        name:
          type: string
        type:
          type: string
        nullable:
          type: boolean
        excluded:
          type: boolean
          description: "True if the source excludes it, or if the publication lists the table's columns without this one, which is not generated."
      required:
      - name
      - type
      - nullable
      - excluded
    DatabaseTable:
      type: object
      properties:
        name:
          type: string
        published:
          type: boolean
          description: "True if the source stores its changes, under its own name or that of its root or its partitions."
        partitioned:
          type: boolean
        partition_of:
          type:
          - string
          - "null"
        key:
          type: array
          items:
            type: string
        replica_identity:
          type: string
          enum:
          - default
          - full
          - index
          - nothing
        estimated_rows:
          type:
          - integer
          - "null"
          format: int64
          description: Null if the table was never analyzed.
        problem:
          type:
          - string
          - "null"
          description: Why the table should not be published as it is.
        columns:
          type: array
          items:
            $ref: "#/components/schemas/DatabaseColumn"
      required:
      - name
      - published
      - partitioned
      - partition_of
      - key
      - replica_identity
      - estimated_rows
      - problem
      - columns
    DeadLetter:
      type: object
      properties:
        dead_letter:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: Its number in the group.
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        id:
          type: string
        table:
          type:
          - string
          - "null"
        action:
          type: string
          enum:
          - insert
          - update
          - delete
          - truncate
          - read
          - message
          - gap
          - schema
        state:
          type: string
          enum:
          - dead
        reason:
          type: string
          description: "It is `max_deliveries`, `retention` of a queue, `filter_failed`, `transform_failed`, or `rejected` by a consumer, by a sink, or for a truncate that has blocked its table."
        delivery_count:
          type: integer
          format: int32
          description: "All deliveries, also those before an earlier redrive."
        first_delivered_at:
          type: string
          format: date-time
        last_delivered_at:
          type: string
          format: date-time
        died_at:
          type: string
          format: date-time
        replay:
          type: boolean
          description: "True if a replay has sent the message, and otherwise not present."
        last_error:
          type: string
          description: "The last `error` of a nack, or the last failure at a destination."
        event:
          $ref: "#/components/schemas/EventOrMessage"
          description: "With the reason `filter_failed` only the scope `admin` gets it, because it may be a row that the group must not see."
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - dead_letter
      - offset
      - id
      - table
      - action
      - state
      - reason
      - delivery_count
      - first_delivered_at
      - last_delivered_at
      - died_at
    DeadLetterPage:
      type: object
      properties:
        dead_letters:
          type: array
          items:
            $ref: "#/components/schemas/DeadLetter"
        next:
          type:
          - string
          - "null"
          pattern: "^[0-9]{16,19}$"
          description: "Where the next request starts, or null at the end."
        total:
          type: integer
          format: int64
          description: "The number of all dead letters of the group, whatever the search."
        last_died_at:
          type: string
          format: date-time
          description: When the last of those in `total` died. It is not present if there is none.
      required:
      - dead_letters
      - next
    DeadMessagePage:
      type: object
      properties:
        messages:
          type: array
          items:
            $ref: "#/components/schemas/DeadLetter"
        next:
          type:
          - string
          - "null"
          pattern: "^[0-9]{16,19}$"
          description: "Where the next request starts, or null at the end."
      required:
      - messages
      - next
    DescribedDocuments:
      type: object
      properties:
        name:
          type: string
        stream:
          type: string
        table:
          type: string
          description: "The derived table, which a reader must name."
        root:
          type: string
          description: "Table of which each row is one document, as schema.table."
        columns:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 1600
          description: "Columns of the main table, beside its primary key."
        with:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 32
          description: "Tables to join, each as 'TABLE[.TABLE...] [on COLUMN [= COLUMN], ...] [as NAME] [(COLUMN, ...)] [where CONDITION]'."
        rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "Documents a second for builds and large changes. With 0 a build has no limit, and a change has 10000."
        joins:
          type: array
          items:
            $ref: "#/components/schemas/DocumentJoin"
          description: What the entries of `with` were found to mean.
        state:
          type: string
          enum:
          - building
          - live
          - updating
          - waiting
          - broken
          description: "The documents are `updating` during a large change, and `waiting` while a problem can pass by itself."
        done:
          type: integer
          format: int64
          description: The documents that running builds and large changes have read.
        estimated:
          type: integer
          format: int64
          description: About how many they have to read in all.
        lag_seconds:
          type: number
          description: The age of the oldest change that the builder has not read.
        problem:
          type: string
          description: Why the documents are `waiting` or `broken`.
        oversized:
          type: array
          items:
            type: string
          description: "The primary keys of the first documents that are too large for an event, each as the text of a JSON object."
        warnings:
          type: array
          items:
            type: string
          description: "What the checks have found, in the response to a change."
        readers:
          type: array
          items:
            type: string
          description: "The groups, webhooks and sinks that read it, in the response to a request for it alone."
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - name
      - stream
      - table
      - root
      - columns
      - with
      - rate
      - joins
      - state
      - done
      - estimated
      - lag_seconds
    DescribedGroup:
      type: object
      properties:
        name:
          type: string
        stream:
          type: string
        sqs_queue:
          type: string
          description: The name of the group as an SQS queue. An ordered group of changes also answers to it without `.fifo`.
        start:
          $ref: "#/components/schemas/Start"
        start_offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        until:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: "The offset before which the group ends, if it has an end."
        visibility_timeout:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "Time for which a received message is leased, at most 12h."
        delay:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "Time for which each event is hidden before its first delivery, at most 12h."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: Failed deliveries after which a message becomes a dead letter.
        dead_letter_group:
          type: string
          description: Group of the same stream that receives the dead letters as messages.
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        backoff:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "Time for which a message is hidden after its first failed delivery, at most 12h. It doubles with each further failure."
        max_backoff:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "Time beyond which the setting backoff does not double, at most 12h."
        max_rate:
          type: number
          minimum: 0
          maximum: 1000000
          description: "Messages that are delivered in a second, including retries. 0.5 is one message in two seconds."
        max_in_flight:
          type: integer
          minimum: 0
          maximum: 100000
          description: Messages that may be leased at a time. A receive waits while that many are.
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables."
        filter:
          $ref: "#/components/schemas/Filter"
        ordering:
          type: string
          enum:
          - none
          - key
        lanes:
          type: boolean
          description: "True if the responses to its receives have `lanes`, as in each ordered group."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        queue:
          $ref: "#/components/schemas/QueueSettings"
        created_at:
          type: string
          format: date-time
        delivery:
          type: string
          enum:
          - pull
          - webhook
          - sink
          - pulse
          description: The messages and dead letters of a webhook or a sink need the scope `admin`.
        kind:
          type: string
          enum:
          - group
          - queue
          - pulse
          - webhook
          - sink
          - archive
        abilities:
          type: array
          items:
            type: string
            enum:
            - receive
            - send
            - lease
            - seek
            - replay
            - end
            - filter
            - rows
            - delay
            - dead_letters
            - trim
            - hide_columns
            - reshape
            - backfill
          description: What a consumer of this kind can do. A request that needs another ability is refused.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
        state:
          type: string
          enum:
          - active
          - paused
          - finished
          description: Only a group with an end can be `finished`.
        queue_attributes:
          type: object
          additionalProperties:
            type: string
          description: "The attributes of SQS that are stored as they were set, such as Policy."
        floor:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The low watermark. The group needs no event below it any more.
        scan:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The read position. The group has applied its filter to all events below it.
        backlog:
          type: integer
          format: int64
          description: The events for the group that were never delivered. It is an estimate if there are many.
        backlog_unknown:
          type: boolean
          description: "True while too little of the stream has been counted, and otherwise not present. `backlog` is then a guess of at least 1, and `oldest_unsettled_age` is an upper bound."
        in_flight:
          type: integer
          format: int64
          description: The messages that are leased.
        delayed:
          type: integer
          format: int64
          description: The messages that were released with a delay.
        ready:
          type: integer
          format: int64
          description: The messages that were released or whose lease has ended.
        parked:
          type: integer
          format: int64
          description: "The rows whose messages wait for an earlier one. A table that waits as a whole, as behind a truncate, counts as one."
        dying:
          type: integer
          format: int64
          description: The messages that have failed for the last time and are not yet stored as dead letters.
        redriven:
          type: integer
          format: int64
          description: How many of these messages were dead letters before.
        dead_letters:
          type: integer
          format: int64
        oldest_dead_letter:
          type:
          - string
          - "null"
          format: date-time
          description: When the dead letter with the lowest number failed for the last time.
        lost_at_most:
          type: integer
          format: int64
          description: An upper bound of the messages that retention deleted before the group had acknowledged them.
        last_lost_at:
          type:
          - string
          - "null"
          format: date-time
        filter_failures:
          type: integer
          format: int64
          description: "The events on which the filter has failed under this leader, plus one for each of `missing_columns`."
        oldest_unsettled_age:
          type: number
          description: "The age of the oldest unacknowledged message, in seconds."
        activity:
          $ref: "#/components/schemas/Activity"
        unpublished_tables:
          type: array
          items:
            type: string
          description: The tables of the filter that the source does not publish.
        missing_columns:
          type: array
          items:
            type: string
          description: "The columns of the expression or of `key_columns` that the source does not publish, and `changes.…` for old values that need REPLICA IDENTITY FULL."
        warnings:
          type: array
          items:
            type: string
          description: "Sentences for people about parts of the filter that can never match, and about names that are not published."
        needs_full_identity:
          type: array
          items:
            type: string
          description: The tables that lack the old values which the warnings are about. `setFullIdentity` adds them.
        backfills:
          type: array
          items:
            type: integer
            format: int64
          description: "The numbers of the backfills, if the request asked for them."
        backfill_recipients:
          $ref: "#/components/schemas/BackfillRecipients"
      required:
      - name
      - stream
      - sqs_queue
      - start
      - start_offset
      - visibility_timeout
      - max_deliveries
      - mode
      - retention
      - filter
      - ordering
      - created_at
      - delivery
      - kind
      - abilities
      - state
      - floor
      - scan
      - backlog
      - in_flight
      - delayed
      - ready
      - parked
      - dying
      - redriven
      - dead_letters
      - oldest_dead_letter
      - lost_at_most
      - last_lost_at
      - filter_failures
      - oldest_unsettled_age
      - activity
    DescribedTimer:
      type: object
      properties:
        name:
          type: string
        stream:
          type: string
        firings:
          type: string
          description: "The derived table that has the firings, which a reader must name."
        table:
          type: string
          description: "Table whose rows fire, as schema.table."
        where:
          type: string
          description: Condition that a row must fulfil when it is due.
        due:
          type: string
          description: "Column with a time, and perhaps an offset, such as 'created_at + 30m' or 'ends_at - 3d'."
        time_zone:
          type: string
          description: "Time zone of a column with the type timestamp or date, such as Europe/Berlin."
        fire_overdue:
          type: boolean
          description: "Also fire the rows that are overdue when the timer is added or changed, and have not fired. Each change has to ask for that."
        max_overdue:
          type: string
          description: "A row that is more overdue than this when it is written is late, and does not fire by itself. An empty text means no limit."
        late_rows:
          type: string
          enum:
          - hold
          - skip
          description: "Whether a late row waits until you fire or dismiss it, or is skipped without an alert."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. A timer has time_zone and key_spelling."
        columns:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 1600
          description: "Columns of the main table, beside its primary key."
        with:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 32
          description: "Tables to join, each as 'TABLE[.TABLE...] [on COLUMN [= COLUMN], ...] [as NAME] [(COLUMN, ...)] [where CONDITION]'."
        state:
          type: string
          enum:
          - starting
          - live
          - late
          - broken
          - paused
          description: A timer is `starting` until it has recorded the overdue rows.
        horizon:
          type: string
          format: date-time
          description: The rows that were due by this time of Postgres have been read.
        lag_seconds:
          type: number
          description: How late a firing can be at the moment.
        held:
          type: integer
          format: int64
          description: How many late rows wait because of `max_overdue`.
        held_keys:
          type: array
          items:
            type: string
          description: "The primary keys of up to ten of them, such as `id=42`."
        problem:
          type: string
          description: Why it cannot fire.
        oversized:
          type: array
          items:
            type: string
          description: "The primary keys of the first rows that are too large for an event, each as the text of a JSON object."
        overdue:
          type: integer
          format: int64
          description: "How many rows were overdue, in the response to its creation."
        warnings:
          type: array
          items:
            type: string
          description: "What the checks have found, in the response to a change."
        readers:
          type: array
          items:
            type: string
          description: "The groups, webhooks and sinks that read it, in the response to a request for it alone."
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - name
      - stream
      - firings
      - table
      - where
      - due
      - time_zone
      - fire_overdue
      - max_overdue
      - columns
      - with
      - state
      - horizon
      - lag_seconds
      - held
    Difference:
      type: object
      properties:
        column:
          type: string
        old:
          description: Missing if it is unknown.
        new: {}
        cut:
          type: boolean
          description: True if a preview has cut one of the two values.
      required:
      - column
      - new
    Digest:
      type: object
      properties:
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        value:
          type: string
      required:
      - offset
      - value
    DiscardMessageRequest:
      type: object
      properties:
        offset:
          $ref: "#/components/schemas/OffsetInput"
          description: "The offset of a message that is `in_flight`, `delayed`, `ready` or `dying`. It excludes the other members."
        filter:
          $ref: "#/components/schemas/Filter"
          description: Removes the group's events that this filter selects too.
        start:
          $ref: "#/components/schemas/Start"
          description: Removes only the events from this position on.
        until:
          $ref: "#/components/schemas/Start"
          description: Removes only the events before this position. By default the range ends with what is stored now.
        dry_run:
          type: boolean
          description: "Counts the messages, and changes nothing. The default is `false`."
      additionalProperties: false
    Discarded:
      type: object
      properties:
        discarded:
          type: integer
          format: int32
          description: "The number of messages that were removed, or that a dry run has found."
        in_flight:
          type: integer
          format: int64
          description: The number of further ones that consumers have. They are removed if they are not acknowledged.
        until:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The offset after the range. A request with this end removes no event that has arrived since.
        warnings:
          type: array
          items:
            type: string
          description: Sentences about what the consumer is left with.
      required:
      - discarded
    Disk:
      type: object
      description: The disk of the data directory.
      properties:
        free_bytes:
          type: integer
          format: int64
        total_bytes:
          type: integer
          format: int64
        min_free_bytes:
          type: integer
          format: int64
        full:
          type: boolean
        stalled:
          type: boolean
      required:
      - free_bytes
      - total_bytes
      - min_free_bytes
      - full
      - stalled
    DoctorFinding:
      type: object
      properties:
        number:
          type: integer
          format: int32
        check:
          type: string
          description: A stable id for programs.
        title:
          type: string
        status:
          type: string
          enum:
          - ok
          - warn
          - fail
          - skipped
        found:
          type: string
        why:
          type: string
        fix:
          $ref: "#/components/schemas/Fix"
      required:
      - number
      - check
      - title
      - status
      - found
      - why
      - fix
    DoctorReport:
      type: object
      properties:
        database:
          type: string
        server:
          type: string
          description: Product and version. Empty without a connection.
        see:
          type: string
          description: The page of the manual for this provider.
        notes:
          type: array
          items:
            type: string
        reachable:
          type: boolean
        failed:
          type: integer
          format: int64
        findings:
          type: array
          items:
            $ref: "#/components/schemas/DoctorFinding"
          description: In the order of the checks. A check may have several findings.
        applied:
          type: array
          items:
            type: string
        refused:
          type: array
          items:
            $ref: "#/components/schemas/RefusedStatement"
      required:
      - database
      - server
      - reachable
      - failed
      - findings
      - applied
      - refused
    DocumentFinding:
      type: object
      properties:
        check:
          type: string
          enum:
          - table
          - publication
          - privilege
          - row_security
          - index
          - replica_identity
          - query
          - time_zone
          - local_time
          - key_spelling
        status:
          type: string
          enum:
          - fail
          - warn
          description: A definition with a finding that fails is refused.
        text:
          type: string
          description: "What was found and why it matters, for people."
        sql:
          type: array
          items:
            type: string
          description: "The statements that fix it, if there are any."
      required:
      - check
      - status
      - text
      - sql
    DocumentJoin:
      type: object
      properties:
        member:
          type: string
          description: "The names of the members that lead to the table, with dots between them."
        table:
          type: string
        many:
          type: boolean
          description: "True for an array, and false for an object."
        "on":
          type: string
          description: "The condition, for people."
      required:
      - member
      - table
      - many
      - "on"
    DocumentKey:
      type: object
      properties:
        key:
          type: array
          items:
            type: string
          maxItems: 32
          description: "A text for each column of the root's primary key. By default, the first document is shown."
      additionalProperties: false
    DocumentPreview:
      type: object
      properties:
        tables:
          type: array
          items:
            $ref: "#/components/schemas/TableChoice"
          description: "The tables of the tree, and those that foreign keys offer for it."
        findings:
          type: array
          items:
            $ref: "#/components/schemas/DocumentFinding"
        document:
          description: "It is left out if there is no such row, or if a finding says why."
      required:
      - tables
      - findings
    DocumentsChange:
      type: object
      description: "A member that is left out keeps its value, and a list replaces the present one."
      properties:
        root:
          type: string
          description: "Table of which each row is one document, as schema.table."
        columns:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 1600
          description: "Columns of the main table, beside its primary key."
        with:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 32
          description: "Tables to join, each as 'TABLE[.TABLE...] [on COLUMN [= COLUMN], ...] [as NAME] [(COLUMN, ...)] [where CONDITION]'."
        rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "Documents a second for builds and large changes. With 0 a build has no limit, and a change has 10000."
      additionalProperties: false
    DocumentsList:
      type: object
      properties:
        documents:
          type: array
          items:
            $ref: "#/components/schemas/DescribedDocuments"
      required:
      - documents
    Dropped:
      type: object
      properties:
        dropped:
          type: integer
          format: int32
        next:
          type:
          - string
          - "null"
          pattern: "^[0-9]{16,19}$"
          description: "Where the next request starts, or null at the end."
      required:
      - dropped
      - next
    DurationInput:
      type:
      - string
      - number
      anyOf:
      - type: string
      - minimum: 0
      description: "A duration such as `30s`, `5m` or `PT1H`, or a number of seconds."
    Event:
      type: object
      description: "A change of a row, or another entry of a stream."
      properties:
        id:
          type: string
          description: A ULID. As a UUID it is the MessageId in SQS.
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        action:
          type: string
          enum:
          - insert
          - update
          - delete
          - truncate
          - read
          - message
          - gap
          - schema
        record:
          type:
          - object
          - "null"
          additionalProperties: true
          description: "The published columns of the row. A delete has only those of the replica identity, and a truncate has null. A message has `prefix`, `content` and `transactional`, and `malformed_envelope` or `ignored_delay` if its options have no effect. A gap has `from_lsn`, `to_lsn` and `reason`, and `incomplete` with `first_offset` and `last_offset` if it cuts off a transaction. The action `schema` has `version`, `columns`, `key`, `replica_identity` and `changes`."
        changes:
          type: object
          additionalProperties: true
          description: "The old values of changed columns, where they are known."
        unchanged:
          type: array
          items:
            type: string
          description: "The TOAST columns that did not change. The record has the exact value of such a column, or lacks it."
        metadata:
          $ref: "#/components/schemas/EventMetadata"
        cut:
          $ref: "#/components/schemas/PreviewCut"
        filter_error:
          type: string
          description: "Only in a search, if its expression has failed on the event."
        error:
          $ref: "#/components/schemas/TransformError"
      required:
      - id
      - offset
      - action
      - record
      - changes
      - unchanged
      - metadata
    EventMetadata:
      type: object
      properties:
        stream:
          type: string
        database:
          type: string
        schema:
          type:
          - string
          - "null"
        table:
          type:
          - string
          - "null"
        key:
          type:
          - object
          - "null"
          additionalProperties: true
          description: "The primary key of the new row, or of a deleted row. Unless the replica identity is the default, its columns come from the catalog, so an older change can have those of a newer primary key."
        commit_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
        commit_ordinal:
          type: integer
          format: int64
        commit_timestamp:
          type: string
          format: date-time
        xid:
          type:
          - integer
          - "null"
          format: int64
        unparsed:
          type: array
          items:
            type: string
          description: "The columns whose value is the text of Postgres, because it could not be read as its type."
        changes_omitted:
          type: array
          items:
            type: string
          description: "The changed columns whose old value is not in `changes`, because the event would exceed 16 MiB."
        changes_withheld:
          type: array
          items:
            type: string
          description: "The changed columns whose old value is not in `changes`, because the reader's filter did not select the old row."
        omitted:
          $ref: "#/components/schemas/OmittedValues"
          description: "The values that the event lacks, because it would exceed 16 MiB with them."
        unread:
          type: array
          items:
            type: string
          description: The columns of `unchanged` whose values the source could not read from the table.
        superseded_by:
          $ref: "#/components/schemas/SupersedingChange"
          description: The later change of the row because of which the event lacks the values of `unread`.
        old_row:
          type: string
          enum:
          - full
          - key
          description: "Whether Postgres has sent the whole old row of an update, or only its replica identity. Only an update of a partition that is published under the name of its root has it, and only if the partition or the root has REPLICA IDENTITY FULL."
        context:
          type: object
          additionalProperties: true
          description: What the application has said about the transaction.
        context_error:
          type: string
          description: Why the context of the transaction could not be used.
      required:
      - stream
      - database
      - schema
      - table
      - key
      - commit_lsn
      - commit_ordinal
      - commit_timestamp
      - xid
    EventOrMessage:
      anyOf:
      - anyOf:
        - $ref: "#/components/schemas/Event"
        - type: object
          additionalProperties: true
        type: object
      - type: array
        items: {}
      - type:
        - string
        - "null"
      - type: number
      - type: integer
      - type: boolean
      description: Any JSON value if a transform has a `format` or a `body`.
    EventPage:
      type: object
      properties:
        events:
          type: array
          items:
            $ref: "#/components/schemas/EventOrMessage"
        next:
          type:
          - string
          - "null"
          pattern: "^[0-9]{16,19}$"
          description: "The `at` of the next request. It is null only with `order=desc`, at the oldest event."
        scan:
          $ref: "#/components/schemas/Scan"
        warnings:
          type: array
          items:
            type: string
          description: "Sentences about the gaps that lie ahead, if the request begins at a time or an LSN."
      required:
      - events
      - next
    Events:
      type: array
      items:
        $ref: "#/components/schemas/EventOrMessage"
    ExcludeColumnsRequest:
      type: object
      properties:
        table:
          type: string
          description: As `schema.table`.
        columns:
          type: array
          items:
            type: string
          minItems: 1
          maxItems: 1600
        as:
          $ref: "#/components/schemas/OtherRole"
        dry_run:
          type: boolean
          description: "Return the statements, and run none. The default is `false`."
      required:
      - table
      - columns
      additionalProperties: false
    ExcludedColumns:
      type: object
      properties:
        statements:
          type: array
          items:
            type: string
          description: "Always empty, because nothing changes in Postgres."
        applied:
          type: boolean
          description: False after a dry run.
        cost:
          type: string
          description: Sentences for people.
      required:
      - statements
      - applied
      - cost
    ExtendLeasesRequest:
      type: object
      properties:
        receipts:
          type: array
          items:
            type: string
          maxItems: 10000
        visibility_timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "The new remaining time of the leases, at most 12h."
      required:
      - receipts
      - visibility_timeout
      additionalProperties: false
    Fills:
      type: object
      properties:
        fills:
          type: array
          items:
            $ref: "#/components/schemas/StreamFill"
      required:
      - fills
    Filter:
      type: object
      description: Selects events. A member that is missing does not narrow the selection.
      properties:
        tables:
          type: array
          items:
            type: string
          maxItems: 1000
          description: Each is `schema.table` or a pattern such as `tenant_*.orders`. A name with a dot or a `*` needs double quotes.
        actions:
          type: array
          items:
            type: string
            enum:
            - insert
            - update
            - delete
            - truncate
            - read
            - message
            - gap
            - schema
          maxItems: 1000
        where:
          type: string
          description: "An expression over the values of the event, of at most 4,096 characters."
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
    FilterMatch:
      type: object
      properties:
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        filter_error:
          type: string
        event:
          $ref: "#/components/schemas/Event"
      required:
      - offset
      - event
    FilterMismatch:
      type: object
      description: Why the state is `not_matched`.
      properties:
        kind:
          type: string
          enum:
          - table
          - action
          - where
          - mode
          - queue
          - duplicate
          - backfill
          - end
        detail:
          type: string
        condition:
          type: string
          description: The first condition of the expression that is not true.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - kind
      - detail
    FinishedUpgrade:
      type: object
      properties:
        feature_level:
          type: integer
          format: int32
          description: The feature level that all members support.
      required:
      - feature_level
    Fix:
      type: object
      properties:
        text:
          type: string
        sql:
          type: array
          items:
            type: string
        safe:
          type: boolean
          description: True if the statements only add something.
        runnable:
          type: boolean
          description: True if Penstock runs the statements when a request names them.
      required:
      - text
      - sql
      - safe
      - runnable
    FixDatabaseRequest:
      type: object
      properties:
        name:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}$"
          description: The name of the future source. The default is `main`.
        url:
          type: string
          description: "`postgresql://user:password@host:port/database?sslmode=require`, or another form that a provider shows."
        password:
          type: string
          description: "Takes precedence over that of the URL. It is stored encrypted, and no response or log has it."
        password_file:
          type: string
          description: "Instead of `password`: the name of a file in `node.secrets_dir` of each node."
        slot:
          type: string
          description: "Is adopted if it exists and is unused. The default is a new slot, `penstock_` and the source's name."
        publication:
          type: string
          description: The default is `penstock`.
        tables:
          type: array
          items:
            type: string
          maxItems: 1000
          description: "The tables that the source stores, each as `schema.table` or as a pattern such as `public.*`. The default is its whole publication."
        numeric:
          type: string
          enum:
          - string
          - number
          description: "Format of numeric values. A string keeps every digit in every parser. Default: string."
        bigint:
          type: string
          enum:
          - number
          - text
          - safe
          description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53. Default: number, but a new source gets safe."
        large_values:
          type: string
          enum:
          - omit
          - stop
          description: "What a change above 16 MiB does: omit leaves out its largest values, and stop stops the source. By default a new source omits them."
        accept_decoding_bugs:
          type: boolean
          description: "Accept an old minor release of Postgres, such as 16.8. It can silently lose changes, or stop sending them, when a publication or a table is altered beside an open transaction. It also accepts partitioned tables on Postgres 14, which can overlook a partition that is attached. Default: false."
        whole_rows:
          type: boolean
          description: "Read from the table the large values that an update has left unchanged, which Postgres does not send. Default: false, but a new source gets true."
        statements:
          type: array
          items:
            type: string
          maxItems: 3000
          description: Statements of fixes that are `runnable`. The default is those of all fixes that are `safe`.
        as:
          $ref: "#/components/schemas/OtherRole"
      required:
      - url
      additionalProperties: false
    FixSourceRequest:
      type: object
      properties:
        tables:
          type: array
          items:
            type: string
          maxItems: 1000
          description: "The tables that are to be published, each as `schema.table`."
        statements:
          type: array
          items:
            type: string
          maxItems: 3000
          description: Statements of fixes that are `runnable`. The default is those of all fixes that are `safe`.
        as:
          $ref: "#/components/schemas/OtherRole"
      additionalProperties: false
    ForgetTableRequest:
      type: object
      properties:
        table:
          type: string
          description: "`schema.table`, or a table in `public`."
      required:
      - table
      additionalProperties: false
    ForgottenTable:
      type: object
      properties:
        table:
          type: string
        was_known:
          type: boolean
          description: False if the publication never covered it.
      required:
      - table
      - was_known
    FullIdentity:
      type: object
      properties:
        statements:
          type: array
          items:
            type: string
          description: There are none if all tables had that identity.
        applied:
          type: boolean
          description: False after a dry run.
        cost:
          type: string
          description: "Sentences for people, with the estimates."
        estimates:
          type: array
          items:
            $ref: "#/components/schemas/AddedWal"
        needs_owner:
          type: boolean
          description: "True if the source's role may not run the statements, so that they need the owner of the tables."
      required:
      - statements
      - applied
      - cost
      - estimates
      - needs_owner
    Group:
      type: object
      properties:
        name:
          type: string
        stream:
          type: string
        sqs_queue:
          type: string
          description: The name of the group as an SQS queue. An ordered group of changes also answers to it without `.fifo`.
        start:
          $ref: "#/components/schemas/Start"
        start_offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        until:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: "The offset before which the group ends, if it has an end."
        visibility_timeout:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "Time for which a received message is leased, at most 12h."
        delay:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "Time for which each event is hidden before its first delivery, at most 12h."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: Failed deliveries after which a message becomes a dead letter.
        dead_letter_group:
          type: string
          description: Group of the same stream that receives the dead letters as messages.
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        backoff:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "Time for which a message is hidden after its first failed delivery, at most 12h. It doubles with each further failure."
        max_backoff:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "Time beyond which the setting backoff does not double, at most 12h."
        max_rate:
          type: number
          minimum: 0
          maximum: 1000000
          description: "Messages that are delivered in a second, including retries. 0.5 is one message in two seconds."
        max_in_flight:
          type: integer
          minimum: 0
          maximum: 100000
          description: Messages that may be leased at a time. A receive waits while that many are.
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables."
        filter:
          $ref: "#/components/schemas/Filter"
        ordering:
          type: string
          enum:
          - none
          - key
        lanes:
          type: boolean
          description: "True if the responses to its receives have `lanes`, as in each ordered group."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        queue:
          $ref: "#/components/schemas/QueueSettings"
        created_at:
          type: string
          format: date-time
        delivery:
          type: string
          enum:
          - pull
          - webhook
          - sink
          - pulse
          description: The messages and dead letters of a webhook or a sink need the scope `admin`.
        kind:
          type: string
          enum:
          - group
          - queue
          - pulse
          - webhook
          - sink
          - archive
        abilities:
          type: array
          items:
            type: string
            enum:
            - receive
            - send
            - lease
            - seek
            - replay
            - end
            - filter
            - rows
            - delay
            - dead_letters
            - trim
            - hide_columns
            - reshape
            - backfill
          description: What a consumer of this kind can do. A request that needs another ability is refused.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
        state:
          type: string
          enum:
          - active
          - paused
          - finished
          description: Only a group with an end can be `finished`.
        queue_attributes:
          type: object
          additionalProperties:
            type: string
          description: "The attributes of SQS that are stored as they were set, such as Policy."
        floor:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The low watermark. The group needs no event below it any more.
        scan:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The read position. The group has applied its filter to all events below it.
        backlog:
          type: integer
          format: int64
          description: The events for the group that were never delivered. It is an estimate if there are many.
        backlog_unknown:
          type: boolean
          description: "True while too little of the stream has been counted, and otherwise not present. `backlog` is then a guess of at least 1, and `oldest_unsettled_age` is an upper bound."
        in_flight:
          type: integer
          format: int64
          description: The messages that are leased.
        delayed:
          type: integer
          format: int64
          description: The messages that were released with a delay.
        ready:
          type: integer
          format: int64
          description: The messages that were released or whose lease has ended.
        parked:
          type: integer
          format: int64
          description: "The rows whose messages wait for an earlier one. A table that waits as a whole, as behind a truncate, counts as one."
        dying:
          type: integer
          format: int64
          description: The messages that have failed for the last time and are not yet stored as dead letters.
        redriven:
          type: integer
          format: int64
          description: How many of these messages were dead letters before.
        dead_letters:
          type: integer
          format: int64
        oldest_dead_letter:
          type:
          - string
          - "null"
          format: date-time
          description: When the dead letter with the lowest number failed for the last time.
        lost_at_most:
          type: integer
          format: int64
          description: An upper bound of the messages that retention deleted before the group had acknowledged them.
        last_lost_at:
          type:
          - string
          - "null"
          format: date-time
        filter_failures:
          type: integer
          format: int64
          description: "The events on which the filter has failed under this leader, plus one for each of `missing_columns`."
        oldest_unsettled_age:
          type: number
          description: "The age of the oldest unacknowledged message, in seconds."
        activity:
          $ref: "#/components/schemas/Activity"
        unpublished_tables:
          type: array
          items:
            type: string
          description: The tables of the filter that the source does not publish.
        missing_columns:
          type: array
          items:
            type: string
          description: "The columns of the expression or of `key_columns` that the source does not publish, and `changes.…` for old values that need REPLICA IDENTITY FULL."
        warnings:
          type: array
          items:
            type: string
          description: "Sentences for people about parts of the filter that can never match, and about names that are not published."
        needs_full_identity:
          type: array
          items:
            type: string
          description: The tables that lack the old values which the warnings are about. `setFullIdentity` adds them.
        backfills:
          type: array
          items:
            type: integer
            format: int64
          description: "The numbers of the backfills, if the request asked for them."
        backfill_recipients:
          $ref: "#/components/schemas/BackfillRecipients"
      required:
      - name
      - stream
      - sqs_queue
      - start
      - start_offset
      - visibility_timeout
      - max_deliveries
      - mode
      - retention
      - filter
      - ordering
      - created_at
      - delivery
      - kind
      - abilities
    GroupChange:
      type: object
      properties:
        visibility_timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which a received message is leased, at most 12h."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: Failed deliveries after which a message becomes a dead letter.
        dead_letter_group:
          type: string
          description: Group of the same stream that receives the dead letters as messages.
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged."
        transform:
          anyOf:
          - $ref: "#/components/schemas/Transform"
          - type: "null"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Null restores the default."
        remove_unmatched:
          type:
          - boolean
          - "null"
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so. Null restores the default."
        hide_unmatched:
          type:
          - boolean
          - "null"
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true. Null restores the default."
        backoff:
          anyOf:
          - $ref: "#/components/schemas/DurationInput"
          - type: "null"
          description: "Time for which a message is hidden after its first failed delivery, at most 12h. It doubles with each further failure. Null restores the default."
        max_backoff:
          anyOf:
          - $ref: "#/components/schemas/DurationInput"
          - type: "null"
          description: "Time beyond which the setting backoff does not double, at most 12h. Null restores the default."
        max_rate:
          type:
          - number
          - "null"
          minimum: 0
          maximum: 1000000
          description: "Messages that are delivered in a second, including retries. 0.5 is one message in two seconds. Null restores the default."
        max_in_flight:
          type:
          - integer
          - "null"
          minimum: 0
          maximum: 100000
          description: Messages that may be leased at a time. A receive waits while that many are. Null restores the default.
        accept:
          type:
          - array
          - "null"
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Null restores the default."
        ordering:
          type: string
          enum:
          - none
          - key
          description: "`key` switches on the order of a group or a webhook, which keeps its messages. It cannot be switched off."
        message_retention:
          type: string
          description: "Only for a queue: the age at which a message that nobody has received is deleted, such as `4d`. An empty text keeps such messages."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "Changes the parts of the filter that it names. An empty part removes that part, and `{}` removes the whole filter."
      additionalProperties: false
    GroupList:
      type: object
      properties:
        groups:
          type: array
          items:
            $ref: "#/components/schemas/DescribedGroup"
        total:
          type: integer
          format: int32
          description: The number of groups that match.
        next:
          type:
          - integer
          - "null"
          format: int32
          description: "The `skip` of the next page, or null at the end."
      required:
      - groups
    GroupVerdict:
      type: object
      properties:
        group:
          type: string
        state:
          type: string
          enum:
          - in_flight
          - delayed
          - ready
          - dying
          - parked
          - ahead
          - dead
          - not_matched
          - before_start
          - settled
          - unknown
        delivery_count:
          type: integer
          format: int32
        first_delivered_at:
          type: string
          format: date-time
        last_delivered_at:
          type: string
          format: date-time
        replay:
          type: boolean
          description: "True if a replay has sent the message, and otherwise not present."
        redriven_from:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The number that the message had as a dead letter.
        ends_in:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "The remaining time of the lease or of the delay, by the clock of the cluster."
        ends_at:
          type: string
          format: date-time
          description: "The end of that time, estimated by the clock of the leader."
        why:
          type: string
          enum:
          - key
          - truncate
          - table
          - other_key
          - nothing
          - unknown
          description: "What the event waits for: an earlier message of its `key`, one of the `other_key` of an update that changes the primary key, an earlier `truncate`, all earlier messages of the `table` if it is a truncate or follows a rename or another migration of the key, `nothing` any more, or an `unknown` message that one request could not find."
        blocked_by:
          $ref: "#/components/schemas/Unsettled"
        dead_letter:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The number of the dead letter.
        reason:
          type: string
        died_at:
          type: string
          format: date-time
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
        last_error:
          type: string
        filter_error:
          type: string
          description: "Why the group's expression fails on the event, which it gets for that reason."
        doubt:
          type: string
          description: Why it is not known whether a consumer has acknowledged the event.
        doubt_code:
          type: string
          enum:
          - filter_changed
          - moved
          - failures
          - newer_version
          - clients_filter
          description: "The same as `doubt`, for programs."
        mismatch:
          $ref: "#/components/schemas/FilterMismatch"
      required:
      - group
      - state
    HeldAt:
      type: object
      properties:
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        id:
          type: string
        action:
          type: string
        table:
          type:
          - string
          - "null"
        key:
          type: string
          description: "The first 200 bytes of the row's primary key as JSON, if it has one."
        attempts:
          type: integer
          format: int32
          description: How often the destination has refused it under the present leader.
        since:
          type: string
          format: date-time
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - offset
      - id
      - action
      - table
      - attempts
      - since
    IncludeColumnsRequest:
      type: object
      properties:
        table:
          type: string
          description: As `schema.table`.
        columns:
          type: array
          items:
            type: string
          minItems: 1
          maxItems: 1600
        as:
          $ref: "#/components/schemas/OtherRole"
        dry_run:
          type: boolean
          description: "Return the statements, and run none. The default is `false`."
      required:
      - table
      - columns
      additionalProperties: false
    IncludedColumns:
      type: object
      properties:
        statements:
          type: array
          items:
            type: string
          description: There are none unless the publication has a list of the table's columns without them.
        applied:
          type: boolean
          description: False after a dry run.
        cost:
          type: string
          description: Sentences for people.
      required:
      - statements
      - applied
      - cost
    IssuedKey:
      type: object
      properties:
        id:
          type: string
        secret:
          type: string
        token:
          type: string
          description: "The bearer token, which is `<id>.<secret>`."
        scopes:
          type: array
          items:
            type: string
        previous_valid_for:
          type: string
          pattern: "^[0-9]+m?s$"
      required:
      - id
      - secret
      - token
      - scopes
    IssuedToken:
      type: object
      properties:
        token:
          type: string
        expires_at:
          type: string
          format: date-time
        warnings:
          type: array
          items:
            type: string
      required:
      - token
      - expires_at
    Key:
      type: object
      properties:
        id:
          type: string
        origin:
          type: string
          enum:
          - cluster
          - configuration
          description: A key of the configuration can only be changed there.
        state:
          type: string
          enum:
          - active
          - rotating
          - revoked
          description: "While a key is `rotating`, its old secret is valid too."
        scopes:
          type: array
          items:
            type: string
        created_at:
          type: string
          format: date-time
        changed_at:
          type: string
          format: date-time
        previous_valid_for:
          type: string
          pattern: "^[0-9]+m?s$"
        last_used_at:
          type:
          - string
          - "null"
          format: date-time
          description: Null if no node that responds has accepted the key since its start.
      required:
      - id
      - origin
      - state
      - scopes
      - last_used_at
    Keys:
      type: object
      properties:
        keys:
          type: array
          items:
            $ref: "#/components/schemas/Key"
      required:
      - keys
    Liveness:
      type: object
      properties:
        status:
          type: string
          enum:
          - ok
      required:
      - status
    MatchingEvents:
      type: object
      description: Only in a dry run. It counts the events that the group's filter selects.
      properties:
        events:
          type: integer
          format: int64
          description: From `to` to the end.
        again:
          type: integer
          format: int64
          description: Those of them that the group has passed already.
        skipped:
          type: integer
          format: int64
          description: "From `from` to `to`, if the seek moves forwards."
        exact:
          type: boolean
          description: "False if the numbers are estimated, because counting took too long."
      required:
      - events
      - again
      - skipped
      - exact
    Member:
      type: object
      properties:
        id:
          type: string
        peer_id:
          type: string
          description: Changes when the node is replaced under the same id.
        http:
          type: string
          description: The host and HTTP port.
        raft:
          type: string
          description: The host and Raft port.
      required:
      - id
      - peer_id
      - http
      - raft
    Members:
      type: object
      properties:
        state:
          type: string
          enum:
          - done
          - running
          description: Whether a change of members is running.
        leader:
          type:
          - string
          - "null"
        members:
          type: array
          items:
            $ref: "#/components/schemas/Member"
      required:
      - state
      - leader
      - members
    Message:
      type: object
      properties:
        receipt:
          type: string
          description: "The receipt of this lease, to acknowledge, release or extend it."
        delivery_count:
          type: integer
          format: int32
        first_delivered_at:
          type: string
          format: date-time
        replay:
          type: boolean
          description: "True if a replay has sent the message, and otherwise not present."
        filter_error:
          type: string
          description: Never present. An event on which the filter fails becomes a dead letter.
        event:
          $ref: "#/components/schemas/EventOrMessage"
      required:
      - receipt
      - delivery_count
      - first_delivered_at
      - event
    NackMessagesRequest:
      type: object
      properties:
        receipts:
          type: array
          items:
            type: string
          maxItems: 10000
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "The time until the next delivery, at most 12h. The default is `0s`."
        error:
          type: string
          description: "Why the delivery has failed. The first 1,024 bytes become the `last_error` of each message."
      required:
      - receipts
      additionalProperties: false
    NewArchiveSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        target:
          type: string
          description: "s3://BUCKET/PREFIX, or the absolute path of a directory that all nodes share."
        endpoint:
          type: string
          description: "The server of the bucket, such as https://s3.eu-west-1.amazonaws.com."
        access_key_id:
          type: string
          description: "An access key of the sink's own. Without this, it uses the node's credentials if aws.sinks allows that."
        secret_access_key:
          type: string
          description: The secret of that access key.
        region:
          type: string
          description: "The region for signatures. Without this, it is that of the destination, else aws.region, else us-east-1."
        virtual_host:
          type: boolean
          description: "Requests have the bucket in the host name instead of the path. Default: false."
        file_size:
          type: string
          description: "Compressed size at which a file is closed, from 16KiB to 1GiB. Default: 64MiB."
        file_age:
          $ref: "#/components/schemas/DurationInput"
          description: "Age of its first event at which a file is closed, from 1s to 24h. Default: 300s."
        backfill_every:
          $ref: "#/components/schemas/DurationInput"
          description: "Time after which the archive backfills a table again, at most 365d. With 0 it takes no backfill by itself. Without this, it is 30d, or 0 if the archive was created before the upgrade to 0.8.0."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        retention:
          type: string
          enum:
          - hold
          description: "Retention keeps the events that are not archived yet. Default: hold."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - archive
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - target
      description: "Writes the whole stream to a bucket or a directory, as compressed JSON lines."
    NewDocuments:
      type: object
      properties:
        name:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
          description: The derived table is `documents.NAME`.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        root:
          type: string
          description: "Table of which each row is one document, as schema.table."
        columns:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 1600
          description: "Columns of the main table, beside its primary key. Default: [], all that are published."
        with:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 32
          description: "Tables to join, each as 'TABLE[.TABLE...] [on COLUMN [= COLUMN], ...] [as NAME] [(COLUMN, ...)] [where CONDITION]'. Default: [], none."
        rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "Documents a second for builds and large changes. With 0 a build has no limit, and a change has 10000. Default: 0."
      required:
      - name
      - root
      additionalProperties: false
    NewElasticsearchSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        endpoint:
          type: string
          description: The URL of the server.
        user:
          type: string
          description: The user for basic authentication.
        password:
          type: string
          description: The password of the user.
        api_key:
          type: string
          description: The API key.
        index:
          type: string
          description: "The name of the index, or an expression for it. Without it each table has its own index."
        id:
          type: string
          description: An expression for the id of the document. Without it the row's primary key is the id.
        mirror:
          type: boolean
          description: "Whether the destination is kept equal to the source: it gets the existing rows, follows truncates, drops and migrations, and loses any other row. Default: false."
        truncate:
          type: boolean
          description: "Whether a truncate deletes all documents of its table's index, also those of other tables. Default: false."
        verify_every:
          $ref: "#/components/schemas/DurationInput"
          description: "The time from the end of one comparison with the source to the start of the next, from 1s to 365d."
        verify_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a comparison reads from the source in a second, or 0 for no limit. Default: 50000."
        background_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a mirror compares in a second while nothing is known to differ, or 0 to turn that off. Default: 1000."
        background_pause:
          $ref: "#/components/schemas/DurationInput"
          description: "The shortest time between two such comparisons of one table, from 1s to 365d. Default: 300s."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - elasticsearch
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - endpoint
      description: Keeps indexes of Elasticsearch equal to tables.
    NewFill:
      type: object
      properties:
        name:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,40}$"
          description: "The new stream has the name of the archived one, a dot, and this name. The default is `replay`."
        sink:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The sink of this cluster that writes the archive.
        archive:
          type: object
          required:
          - target
          properties:
            target:
              type: string
              description: "s3://BUCKET/PREFIX, or the absolute path of a directory that all nodes share."
            endpoint:
              type: string
              description: "The server of the bucket, such as https://s3.eu-west-1.amazonaws.com."
            access_key_id:
              type: string
              description: "An access key of the sink's own. Without this, it uses the node's credentials if aws.sinks allows that."
            secret_access_key:
              type: string
              description: The secret of that access key.
            region:
              type: string
              description: "The region for signatures. Without this, it is that of the destination, else aws.region, else us-east-1."
            virtual_host:
              type: boolean
              description: "Requests have the bucket in the host name instead of the path. Default: false."
          description: "Where the archive is, instead of `sink`."
        history:
          type: string
          maxLength: 64
          description: "The beginning of a history ID, if the archive has several."
        start:
          $ref: "#/components/schemas/Start"
          description: The first event. The default is `earliest`.
        until:
          $ref: "#/components/schemas/Start"
          description: The stream gets only the events before this position. The default is `latest`.
      additionalProperties: false
    NewGroup:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        visibility_timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which a received message is leased, at most 12h. Default: 30s."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        backoff:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which a message is hidden after its first failed delivery, at most 12h. It doubles with each further failure. Default: 0s, none, but a webhook has its own."
        max_backoff:
          $ref: "#/components/schemas/DurationInput"
          description: "Time beyond which the setting backoff does not double, at most 12h. Default: 3600s."
        max_rate:
          type: number
          minimum: 0
          maximum: 1000000
          description: "Messages that are delivered in a second, including retries. 0.5 is one message in two seconds. Default: 0, no limit."
        max_in_flight:
          type: integer
          minimum: 0
          maximum: 100000
          description: "Messages that may be leased at a time. A receive waits while that many are. Default: 0, no limit."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        until:
          $ref: "#/components/schemas/Start"
          description: "The group gets only the events before this position. Until it has acknowledged them, its `retention` is `hold` by default."
        delivery:
          type: string
          enum:
          - pull
          - pulse
          description: "With `pulse`, the group is for the stream of this name in the client of Prisma Pulse. It takes a `filter` with exactly one table, `start`, and `retention`, which is `hold` by default."
      required:
      - name
      additionalProperties: false
    NewKafkaSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        brokers:
          type: array
          items:
            type: string
          minItems: 1
          maxItems: 100
          description: "Some brokers of the cluster, each as host:port."
        topic_prefix:
          type: string
          description: "Each table has the topic PREFIX.SCHEMA.TABLE. Without this, the prefix is the name of the sink."
        topic:
          type: string
          description: "An expression that gives the topic of each event. A constant needs quotes, as in 'orders'."
        key:
          type: string
          description: "An expression that gives the message key of each record, in place of the row's primary key."
        tombstones:
          type: boolean
          description: "Whether a deleted or changed primary key gets a record without a value. Default: true."
        truncate:
          type: boolean
          description: "Whether a truncate is written, to each partition of its topic. Default: false."
        create_topics:
          type: boolean
          description: "Whether the sink creates missing topics. Without this, only the broker may create them. Default: false."
        partitions:
          type: integer
          minimum: 0
          maximum: 10000
          description: "The partitions of a topic that the sink creates. Default: 0, the broker's default."
        replication_factor:
          type: integer
          minimum: 0
          maximum: 100
          description: "The replicas of a topic that the sink creates. Default: 0, the broker's default."
        compact:
          type: boolean
          description: "Whether a topic that the sink creates is compacted, if its first record has a message key. Default: false."
        compression:
          type: string
          enum:
          - none
          - gzip
          - lz4
          - zstd
          description: "How records are compressed. Default: none."
        exactly_once:
          type: string
          enum:
          - preferred
          - required
          - never
          description: "Whether the sink writes in transactions that include its position. With preferred it does so as far as Kafka allows. Default: preferred."
        transactional_id:
          type: string
          description: "No other producer may use this id. Without this, it is penstock-CLUSTER-SINK."
        tls:
          type: boolean
          description: "Whether connections use TLS. They also do if tls_ca or tls_certificate is given. Default: false."
        tls_ca:
          type: string
          description: "The authorities of the servers' certificates, in place of those that Java trusts."
        tls_certificate:
          type: string
          description: "The client's certificate, followed by its intermediates."
        tls_key:
          type: string
          description: "The private key of the client's certificate, in PKCS #8 and not encrypted."
        sasl:
          type: string
          enum:
          - plain
          - scram-sha-256
          - scram-sha-512
          description: The mechanism of the login.
        user:
          type: string
          description: The user of the login.
        password:
          type: string
          description: The password of the login.
        iam:
          type: boolean
          description: "Whether the sink logs in with the node's credentials for AWS. Default: false."
        region:
          type: string
          description: "The region for iam. Without this, it is the one in the name of the host, or else that of the node."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - kafka
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - brokers
      description: Writes each change as a record to Kafka.
    NewMeilisearchSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        endpoint:
          type: string
          description: The URL of the server.
        api_key:
          type: string
          description: The API key.
        index:
          type: string
          description: "The name of the index, or an expression for it. Without it each table has its own index."
        id:
          type: string
          description: An expression for the id of the document. Without it the row's primary key is the id.
        mirror:
          type: boolean
          description: "Whether the destination is kept equal to the source: it gets the existing rows, follows truncates, drops and migrations, and loses any other row. Default: false."
        truncate:
          type: boolean
          description: "Whether a truncate deletes all documents of its table's index, also those of other tables. Default: false."
        verify_every:
          $ref: "#/components/schemas/DurationInput"
          description: "The time from the end of one comparison with the source to the start of the next, from 1s to 365d."
        verify_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a comparison reads from the source in a second, or 0 for no limit. Default: 50000."
        background_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a mirror compares in a second while nothing is known to differ, or 0 to turn that off. Default: 1000."
        background_pause:
          $ref: "#/components/schemas/DurationInput"
          description: "The shortest time between two such comparisons of one table, from 1s to 365d. Default: 300s."
        numeric:
          type: string
          enum:
          - number
          - text
          description: "Whether a numeric of up to 15 digits becomes a number, by which Meilisearch can sort and filter, or stays text. Default: number."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - meilisearch
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - endpoint
      description: Keeps indexes of Meilisearch equal to tables.
    NewNatsSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        endpoint:
          type: string
          description: "The server as nats://HOST:PORT, or tls:// for TLS. Several hosts have commas between them."
        user:
          type: string
          description: The user of the login.
        password:
          type: string
          description: The password of the login.
        prefix:
          type: string
          description: "Each table has the subject PREFIX.SCHEMA.TABLE. Without this, the prefix is the name of the sink."
        subject:
          type: string
          description: "The subject of all events, or an expression for that of each."
        auth_token:
          type: string
          description: The token of the login.
        nkey_seed:
          type: string
          description: "The seed of the user's NKey, as in the second block of a .creds file."
        jwt:
          type: string
          description: "The user's JWT, as in the first block of a .creds file. It needs nkey_seed."
        allow_loss:
          type: boolean
          description: "Whether the sink accepts a destination that may drop what it has confirmed. Default: false."
        tls:
          type: boolean
          description: "Whether connections use TLS. They also do if tls_ca or tls_certificate is given. Default: false."
        tls_ca:
          type: string
          description: "The authorities of the servers' certificates, in place of those that Java trusts."
        tls_certificate:
          type: string
          description: "The client's certificate, followed by its intermediates."
        tls_key:
          type: string
          description: "The private key of the client's certificate, in PKCS #8 and not encrypted."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - nats
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - endpoint
      description: Publishes each change to a stream of NATS JetStream.
    NewOpensearchSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        endpoint:
          type: string
          description: The URL of the server.
        user:
          type: string
          description: The user for basic authentication.
        password:
          type: string
          description: The password of the user.
        api_key:
          type: string
          description: The API key.
        index:
          type: string
          description: "The name of the index, or an expression for it. Without it each table has its own index."
        id:
          type: string
          description: An expression for the id of the document. Without it the row's primary key is the id.
        mirror:
          type: boolean
          description: "Whether the destination is kept equal to the source: it gets the existing rows, follows truncates, drops and migrations, and loses any other row. Default: false."
        truncate:
          type: boolean
          description: "Whether a truncate deletes all documents of its table's index, also those of other tables. Default: false."
        verify_every:
          $ref: "#/components/schemas/DurationInput"
          description: "The time from the end of one comparison with the source to the start of the next, from 1s to 365d."
        verify_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a comparison reads from the source in a second, or 0 for no limit. Default: 50000."
        background_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a mirror compares in a second while nothing is known to differ, or 0 to turn that off. Default: 1000."
        background_pause:
          $ref: "#/components/schemas/DurationInput"
          description: "The shortest time between two such comparisons of one table, from 1s to 365d. Default: 300s."
        iam:
          type: boolean
          description: "Whether the sink logs in with the node's credentials for AWS. Default: false."
        region:
          type: string
          description: "The region for iam. Without this, it is the one in the name of the host, or else that of the node."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - opensearch
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - endpoint
      description: Keeps indexes of OpenSearch equal to tables.
    NewPostgresSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        database:
          type: string
          description: "The connection string, as the provider shows it. A password in it is moved to `password`."
        password:
          type: string
          description: The password of the connection string's role.
        tls_ca:
          type: string
          description: The authorities with which the server's certificate is verified.
        write_mode:
          type: string
          enum:
          - copy
          - audit
          description: "Whether the sink keeps a copy of each table, or appends each event to an audit table. Default: copy."
        target_schema:
          type: string
          description: "The schema of all tables that the sink writes. Without it, a copy has the schema of its source, and all other tables are in `public`."
        target_table:
          type: string
          description: "An expression for the name of an event's table, such as `'shop_' + metadata.table`. Without it, a copy has the name of its source, and the audit table is `penstock_audit`."
        mirror:
          type: boolean
          description: "Whether the destination is kept equal to the source: it gets the existing rows, follows truncates, drops and migrations, and loses any other row. Default: false."
        create_tables:
          type: boolean
          description: "Whether the sink creates missing schemas, tables and columns, and makes the tables that it has created follow migrations. Otherwise it stops if one is missing. Default: false."
        truncate:
          type: boolean
          description: "Whether a truncate at the source empties the copy. Otherwise the copy keeps its rows. Default: false."
        skip_triggers:
          type: boolean
          description: "Whether the sink writes without triggers and without checks of foreign keys, as a subscription does. Default: false."
        apply_drops:
          type: boolean
          description: "Whether a sink with `create_tables` drops the columns and tables that the source has dropped. Otherwise it keeps them. Default: false."
        verify_every:
          $ref: "#/components/schemas/DurationInput"
          description: "The time from the end of one comparison with the source to the start of the next, from 1s to 365d."
        verify_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a comparison reads from the source in a second, or 0 for no limit. Default: 50000."
        background_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a mirror compares in a second while nothing is known to differ, or 0 to turn that off. Default: 1000."
        background_pause:
          $ref: "#/components/schemas/DurationInput"
          description: "The shortest time between two such comparisons of one table, from 1s to 365d. Default: 300s."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - postgres
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - database
      description: "Keeps copies of tables in a Postgres, or appends events to an audit table, exactly once."
    NewRabbitmqSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        endpoint:
          type: string
          description: "The server as amqp://HOST:PORT/VHOST, or amqps:// for TLS. Several hosts have commas between them."
        user:
          type: string
          description: The user of the login.
        password:
          type: string
          description: The password of the login.
        exchange:
          type: string
          description: The exchange that gets the messages. Give this or queue.
        queue:
          type: string
          description: "The queue that gets all messages, through the default exchange."
        prefix:
          type: string
          description: "Each table has the routing key PREFIX.SCHEMA.TABLE. Without this, the prefix is the name of the sink."
        routing_key:
          type: string
          description: "The routing key of all events, or an expression for that of each."
        allow_loss:
          type: boolean
          description: "Whether the sink accepts a destination that may drop what it has confirmed. Default: false."
        tls:
          type: boolean
          description: "Whether connections use TLS. They also do if tls_ca or tls_certificate is given. Default: false."
        tls_ca:
          type: string
          description: "The authorities of the servers' certificates, in place of those that Java trusts."
        tls_certificate:
          type: string
          description: "The client's certificate, followed by its intermediates."
        tls_key:
          type: string
          description: "The private key of the client's certificate, in PKCS #8 and not encrypted."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - rabbitmq
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - endpoint
      description: Publishes each change to an exchange or a queue of RabbitMQ.
    NewRedisSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        endpoint:
          type: string
          description: "The server as redis://HOST:PORT/DATABASE, or rediss:// for TLS. Of several hosts with commas between them, the primary is used."
        user:
          type: string
          description: The user of the login.
        password:
          type: string
          description: The password of the login.
        structure:
          type: string
          enum:
          - stream
          - cache
          description: "Whether each change is added to a stream, or each row is kept as JSON under a Redis key of its own. Default: stream."
        prefix:
          type: string
          description: "A table has the stream PREFIX:SCHEMA.TABLE, and a row the Redis key PREFIX:SCHEMA.TABLE:KEY. Without this, the prefix is the name of the sink."
        key:
          type: string
          description: "The Redis key of one stream for all events, or an expression for the key of each event's stream or of each row."
        max_length:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "A stream is trimmed to about this many entries. Unless allow_loss is set, it keeps those that its groups have not acknowledged. Default: 0, no limit."
        flatten:
          type: boolean
          description: "Whether each member of a message is a field of the stream's entry, in place of the field body. Default: false."
        ttl:
          $ref: "#/components/schemas/DurationInput"
          description: "A row of the cache expires this long after its last change. Default: 0s, never."
        replicas:
          type: integer
          minimum: 0
          maximum: 100
          description: "A change counts as written when this many replicas have it. Default: 0."
        fsync:
          type: boolean
          description: "Whether a change counts as written only when it is on the server's disk. It needs Redis 7.2 with appendonly. Default: false."
        mirror:
          type: boolean
          description: "Whether the destination is kept equal to the source: it gets the existing rows, follows truncates, drops and migrations, and loses any other row. Default: false."
        verify_every:
          $ref: "#/components/schemas/DurationInput"
          description: "The time from the end of one comparison with the source to the start of the next, from 1s to 365d."
        verify_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a comparison reads from the source in a second, or 0 for no limit. Default: 50000."
        background_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a mirror compares in a second while nothing is known to differ, or 0 to turn that off. Default: 1000."
        background_pause:
          $ref: "#/components/schemas/DurationInput"
          description: "The shortest time between two such comparisons of one table, from 1s to 365d. Default: 300s."
        allow_loss:
          type: boolean
          description: "Whether the sink accepts a destination that may drop what it has confirmed. Default: false."
        tls:
          type: boolean
          description: "Whether connections use TLS. They also do if tls_ca or tls_certificate is given. Default: false."
        tls_ca:
          type: string
          description: "The authorities of the servers' certificates, in place of those that Java trusts."
        tls_certificate:
          type: string
          description: "The client's certificate, followed by its intermediates."
        tls_key:
          type: string
          description: "The private key of the client's certificate, in PKCS #8 and not encrypted."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - redis
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - endpoint
      description: "Adds each change to a stream of Redis, or keeps a cache of rows there."
    NewReplay:
      type: object
      properties:
        start:
          $ref: "#/components/schemas/Start"
          description: The first event.
        until:
          $ref: "#/components/schemas/Start"
          description: The range has only the events before this position. The default is `latest`.
        filter:
          $ref: "#/components/schemas/Filter"
          description: Repeats only those of the group's events in the range that this filter selects too.
        archive:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of an archive sink. By default the stream's archive serves what the log has lost.
        changed_rows:
          type: string
          enum:
          - range_only
          - to_present
          description: "It is required if rows of the range have changed since. `range_only` repeats the range and nothing else, and `to_present` also the later changes of these rows."
        dry_run:
          type: boolean
          description: "Counts the events and the changed rows, and changes nothing. The default is `false`."
      required:
      - start
      additionalProperties: false
    NewSink:
      oneOf:
      - $ref: "#/components/schemas/NewKafkaSink"
      - $ref: "#/components/schemas/NewPostgresSink"
      - $ref: "#/components/schemas/NewElasticsearchSink"
      - $ref: "#/components/schemas/NewOpensearchSink"
      - $ref: "#/components/schemas/NewMeilisearchSink"
      - $ref: "#/components/schemas/NewTypesenseSink"
      - $ref: "#/components/schemas/NewSqsSink"
      - $ref: "#/components/schemas/NewSnsSink"
      - $ref: "#/components/schemas/NewRedisSink"
      - $ref: "#/components/schemas/NewRabbitmqSink"
      - $ref: "#/components/schemas/NewNatsSink"
      - $ref: "#/components/schemas/NewArchiveSink"
      - $ref: "#/components/schemas/NewWebhookSink"
    NewSnsSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        topic_arn:
          type: string
          description: The ARN of the topic. That of a FIFO topic ends with .fifo.
        access_key_id:
          type: string
          description: "An access key of the sink's own. Without this, it uses the node's credentials if aws.sinks allows that."
        secret_access_key:
          type: string
          description: The secret of that access key.
        region:
          type: string
          description: "The region for signatures. Without this, it is that of the destination, else aws.region, else us-east-1."
        endpoint:
          type: string
          description: "The server that gets the requests in place of the usual one, such as a VPC endpoint or an emulator."
        allow_loss:
          type: boolean
          description: "Whether the sink accepts a destination that may drop what it has confirmed. Default: false."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - sns
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - topic_arn
      description: Publishes each change to a topic of Amazon SNS.
    NewSqsSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        queue_url:
          type: string
          description: The URL of the queue. That of a FIFO queue ends with .fifo.
        access_key_id:
          type: string
          description: "An access key of the sink's own. Without this, it uses the node's credentials if aws.sinks allows that."
        secret_access_key:
          type: string
          description: The secret of that access key.
        region:
          type: string
          description: "The region for signatures. Without this, it is that of the destination, else aws.region, else us-east-1."
        endpoint:
          type: string
          description: "The server that gets the requests in place of the usual one, such as a VPC endpoint or an emulator."
        allow_loss:
          type: boolean
          description: "Whether the sink accepts a destination that may drop what it has confirmed. Default: false."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - sqs
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - queue_url
      description: Sends each change to a queue of Amazon SQS.
    NewTimer:
      type: object
      properties:
        name:
          type: string
          pattern: "^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$"
          description: The firings are inserts into the derived table `timers.NAME`.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        table:
          type: string
          description: "Table whose rows fire, as schema.table."
        where:
          type: string
          description: "Condition that a row must fulfil when it is due. Default: '', all rows."
        due:
          type: string
          description: "Column with a time, and perhaps an offset, such as 'created_at + 30m' or 'ends_at - 3d'."
        time_zone:
          type: string
          description: "Time zone of a column with the type timestamp or date, such as Europe/Berlin. Default: UTC."
        fire_overdue:
          type: boolean
          description: "Also fire the rows that are overdue when the timer is added or changed, and have not fired. Each change has to ask for that. Default: false."
        max_overdue:
          type: string
          description: "A row that is more overdue than this when it is written is late, and does not fire by itself. An empty text means no limit. Default: '', but a new timer gets 7d."
        late_rows:
          type: string
          enum:
          - hold
          - skip
          description: "Whether a late row waits until you fire or dismiss it, or is skipped without an alert. Default: hold."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. A timer has time_zone and key_spelling. Default: [], none."
        columns:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 1600
          description: "Columns of the main table, beside its primary key. Default: [], all that are published."
        with:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 32
          description: "Tables to join, each as 'TABLE[.TABLE...] [on COLUMN [= COLUMN], ...] [as NAME] [(COLUMN, ...)] [where CONDITION]'. Default: [], none."
      required:
      - name
      - table
      - due
      additionalProperties: false
    NewTypesenseSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        endpoint:
          type: string
          description: The URL of the server.
        api_key:
          type: string
          description: The API key.
        index:
          type: string
          description: "The name of the index, or an expression for it. Without it each table has its own index."
        id:
          type: string
          description: An expression for the id of the document. Without it the row's primary key is the id.
        mirror:
          type: boolean
          description: "Whether the destination is kept equal to the source: it gets the existing rows, follows truncates, drops and migrations, and loses any other row. Default: false."
        truncate:
          type: boolean
          description: "Whether a truncate deletes all documents of its table's index, also those of other tables. Default: false."
        verify_every:
          $ref: "#/components/schemas/DurationInput"
          description: "The time from the end of one comparison with the source to the start of the next, from 1s to 365d."
        verify_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a comparison reads from the source in a second, or 0 for no limit. Default: 50000."
        background_rate:
          type: integer
          minimum: 0
          maximum: 10000000
          description: "The most rows that a mirror compares in a second while nothing is known to differ, or 0 to turn that off. Default: 1000."
        background_pause:
          $ref: "#/components/schemas/DurationInput"
          description: "The shortest time between two such comparisons of one table, from 1s to 365d. Default: 300s."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time that the destination may take for a batch, from 1s to 1h. Default: 30s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Default: 1000."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - typesense
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - endpoint
        - api_key
      description: Keeps indexes of Typesense equal to tables.
    NewWebhook:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        url:
          type: string
          description: "URL of the endpoint, with http or https."
        method:
          type: string
          enum:
          - POST
          - PUT
          description: "Method of the requests. Default: POST."
        format:
          type: string
          enum:
          - native
          - cloudevents
          description: "cloudevents: each message is wrapped in a CloudEvent. Default: native."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time limit of a request, up to 1h. Default: 15s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 100
          description: "Maximum number of events in a request, 1 to 100. Above 1 the body is an array. Default: 1."
        concurrency:
          type: integer
          minimum: 1
          maximum: 256
          description: "Maximum number of concurrent requests, 1 to 256. Default: 16."
        secret:
          type: string
          description: "Signing secret: whsec_ and 24 to 64 bytes in base64. A new webhook without one gets a random secret."
        headers:
          type: object
          maxProperties: 20
          additionalProperties:
            type:
            - string
            - "null"
          description: "Further header fields of each request. A change keeps those that it does not name, and null removes one. Default: {}."
        proxy:
          type:
          - string
          - "null"
          description: "URL of an HTTP proxy, or none. Without this, webhooks.proxy of the nodes applies."
        client_certificate:
          anyOf:
          - $ref: "#/components/schemas/CertificateWithKey"
          - type: "null"
        path:
          type:
          - string
          - "null"
          description: "Expression for a path that is appended to the URL, such as '/orders/' + record.id. Default: '', the URL as it is."
        event_headers:
          type:
          - object
          - "null"
          maxProperties: 20
          additionalProperties:
            type:
            - string
            - "null"
          description: "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}. Default: {}."
        envelope:
          type:
          - string
          - "null"
          enum:
          - auto
          - data
          - null
          description: "data: every body is an object with the array of messages in 'data', as in Sequin's batches. Default: auto, only batches of the format sequin have it."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        backoff:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which a message is hidden after its first failed delivery, at most 12h. It doubles with each further failure. Default: 0s, none, but a webhook has its own."
        max_backoff:
          $ref: "#/components/schemas/DurationInput"
          description: "Time beyond which the setting backoff does not double, at most 12h. Default: 3600s."
        max_rate:
          type: number
          minimum: 0
          maximum: 1000000
          description: "Messages that are delivered in a second, including retries. 0.5 is one message in two seconds. Default: 0, no limit."
        max_in_flight:
          type: integer
          minimum: 0
          maximum: 100000
          description: "Messages that may be leased at a time. A receive waits while that many are. Default: 0, no limit."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
      additionalProperties: false
      required:
      - name
      - url
    NewWebhookSink:
      type: object
      properties:
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: The name of the sink and of its group. Only a test needs none.
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        start:
          $ref: "#/components/schemas/Start"
          description: Where it begins when it is created. The default is `latest`.
        ordering:
          type: string
          enum:
          - none
          - key
          description: "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse."
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        filter:
          $ref: "#/components/schemas/Filter"
          description: "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive."
        backfill:
          type: boolean
          description: "Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them. The default is `false`."
        exclusive_backfill:
          type: boolean
          description: Another name for `backfill`. The default is `false`.
        paced_backfill:
          type: boolean
          description: "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them. The default is `false`."
        url:
          type: string
          description: "URL of the endpoint, with http or https."
        method:
          type: string
          enum:
          - POST
          - PUT
          description: "Method of the requests. Default: POST."
        format:
          type: string
          enum:
          - native
          - cloudevents
          description: "cloudevents: each message is wrapped in a CloudEvent. Default: native."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time limit of a request, up to 1h. Default: 15s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 100
          description: "Maximum number of events in a request, 1 to 100. Above 1 the body is an array. Default: 1."
        concurrency:
          type: integer
          minimum: 1
          maximum: 256
          description: "Maximum number of concurrent requests, 1 to 256. Default: 16."
        secret:
          type: string
          description: "Signing secret: whsec_ and 24 to 64 bytes in base64. A new webhook without one gets a random secret."
        headers:
          type: object
          maxProperties: 20
          additionalProperties:
            type:
            - string
            - "null"
          description: "Further header fields of each request. A change keeps those that it does not name, and null removes one. Default: {}."
        proxy:
          type: string
          description: "URL of an HTTP proxy, or none. Without this, webhooks.proxy of the nodes applies."
        client_certificate:
          type: string
          description: "Certificate, intermediates and private key in one PEM text, for an endpoint that requires mutual TLS."
        path:
          type: string
          description: "Expression for a path that is appended to the URL, such as '/orders/' + record.id. Default: '', the URL as it is."
        event_headers:
          type: object
          maxProperties: 20
          additionalProperties:
            type:
            - string
            - "null"
          description: "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}. Default: {}."
        envelope:
          type: string
          enum:
          - auto
          - data
          description: "data: every body is an object with the array of messages in 'data', as in Sequin's batches. Default: auto, only batches of the format sequin have it."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h. Default: 0s."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: "Failed deliveries after which a message becomes a dead letter. Default: 0, no limit."
        dead_letter_group:
          type: string
          description: "Group of the same stream that receives the dead letters as messages. Default: '', dead letters are kept."
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes. Default: changes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged. Default: trim."
        transform:
          $ref: "#/components/schemas/Transform"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Default: {}, events as they are."
        remove_unmatched:
          type: boolean
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so."
        hide_unmatched:
          type: boolean
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true."
        backoff:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which a message is hidden after its first failed delivery, at most 12h. It doubles with each further failure. Default: 0s, none, but a webhook has its own."
        max_backoff:
          $ref: "#/components/schemas/DurationInput"
          description: "Time beyond which the setting backoff does not double, at most 12h. Default: 3600s."
        max_rate:
          type: number
          minimum: 0
          maximum: 1000000
          description: "Messages that are delivered in a second, including retries. 0.5 is one message in two seconds. Default: 0, no limit."
        max_in_flight:
          type: integer
          minimum: 0
          maximum: 100000
          description: "Messages that may be leased at a time. A receive waits while that many are. Default: 0, no limit."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Default: [], none."
        type:
          type: string
          enum:
          - webhook
      additionalProperties: false
      required:
      - type
      dependentRequired:
        type:
        - url
      description: Sends events as signed requests to an HTTP endpoint.
    OffsetInput:
      type:
      - string
      - integer
      anyOf:
      - type: string
      - minimum: 0
      description: "An offset, padded or not."
    OmittedValues:
      type: object
      description: "For each column, the size of its value in bytes of Postgres' text."
      properties:
        record:
          type: object
          additionalProperties:
            type: integer
            format: int64
        changes:
          type: object
          additionalProperties:
            type: integer
            format: int64
      required:
      - record
      - changes
    OpenApiDocument:
      type: object
      properties:
        openapi:
          type: string
        info:
          type: object
          additionalProperties: true
        servers:
          type: array
          items:
            type: object
            additionalProperties: true
        tags:
          type: array
          items:
            type: object
            additionalProperties: true
        paths:
          type: object
          additionalProperties: true
        components:
          type: object
          additionalProperties: true
      required:
      - openapi
      - info
      - servers
      - tags
      - paths
      - components
    OtherRole:
      type: object
      description: "A role that runs the SQL in place of the source's, such as the owner of the tables. It is not stored."
      properties:
        user:
          type: string
        password:
          type: string
      required:
      - user
      additionalProperties: false
    Outcome:
      type: object
      properties:
        ok:
          type: boolean
        error:
          type: string
          enum:
          - LEASE_LOST
          - SETTLED
          - INVALID_RECEIPT
      required:
      - ok
    OwnKey:
      type: object
      properties:
        id:
          type: string
        scopes:
          type: array
          items:
            type: string
        client_url:
          type: string
          description: "The address that leads clients to any working node, if the cluster has one."
      required:
      - id
      - scopes
    ParkedKey:
      type: object
      properties:
        key_hash:
          type: string
          description: "In a group that hides columns, it tells nothing about the primary key."
        table:
          type:
          - string
          - "null"
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The first blocked event. It can be lower for a while after a change of the leader.
        id:
          type:
          - string
          - "null"
          description: "Null, and without `event`, if the event at `offset` has another primary key."
        why:
          type: string
          enum:
          - key
          - truncate
          - table
          - other_key
          - nothing
          - unknown
          description: "What the event waits for: an earlier message of its `key`, one of the `other_key` of an update that changes the primary key, an earlier `truncate`, all earlier messages of the `table` if it is a truncate or follows a rename or another migration of the key, `nothing` any more, or an `unknown` message that one request could not find."
        blocked_by:
          $ref: "#/components/schemas/Unsettled"
        event:
          $ref: "#/components/schemas/EventOrMessage"
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - key_hash
      - table
      - offset
      - id
      - why
    ParkedPage:
      type: object
      properties:
        parked:
          type: array
          items:
            $ref: "#/components/schemas/ParkedKey"
          description: The longest wait comes first.
        next:
          type:
          - string
          - "null"
          description: "Where the next request starts, or null at the end."
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - parked
      - next
    PendingRow:
      type: object
      properties:
        key:
          type: object
          additionalProperties:
            type: string
          description: The text of each column of the primary key.
        due_at:
          type: string
          format: date-time
      required:
      - key
      - due_at
    PlanResourcesRequest:
      type: object
      properties:
        resources:
          type: object
          additionalProperties:
            type: array
            items:
              type: object
              additionalProperties: true
          description: "The sections of a resource file, with values for its references. A secret that is `true` keeps its stored value."
        prune:
          type: boolean
          description: Deletes the resources that the document does not have. The default is `false`.
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: Accepts the new causes of these limitations for the resources that change and have the word in their `accept` already.
        assume_old_values:
          type: boolean
          description: Plans as if `setFullIdentity` had been called for the tables whose old values consumers need. The default is `false`.
      required:
      - resources
      additionalProperties: false
    PreviewBackfillRequest:
      type: object
      properties:
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        table:
          type: string
          description: "A table or pattern, as for starting a backfill. It excludes `filter`."
        filter:
          $ref: "#/components/schemas/Filter"
        name:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: "The new group that has this `filter`. It has no effect, because no other group gets its rows."
      additionalProperties: false
    PreviewCut:
      type: object
      description: Only in a preview that differs from the event. Each value that was cut is a string that ends in `…`.
      properties:
        bytes:
          type: integer
          format: int32
          description: The size of the whole event.
        columns:
          type: array
          items:
            type: string
      required:
      - bytes
      - columns
    PreviewDocumentRequest:
      type: object
      properties:
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        root:
          type: string
          description: "Table of which each row is one document, as schema.table."
        columns:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 1600
          description: "Columns of the main table, beside its primary key. Default: [], all that are published."
        with:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 32
          description: "Tables to join, each as 'TABLE[.TABLE...] [on COLUMN [= COLUMN], ...] [as NAME] [(COLUMN, ...)] [where CONDITION]'. Default: [], none."
        key:
          type: array
          items:
            type: string
          maxItems: 32
          description: "A text for each column of the root's primary key. By default, the first document is shown."
      required:
      - root
      additionalProperties: false
    Problem:
      type: object
      properties:
        type:
          type: string
        title:
          type: string
        status:
          type: integer
          format: int32
        code:
          type: string
          enum:
          - MALFORMED_REQUEST
          - INVALID_REQUEST
          - INVALID_RECEIPT
          - RISK_NOT_ACCEPTED
          - OFFSET_OUT_OF_RANGE
          - UNAUTHENTICATED
          - FORBIDDEN
          - NOT_FOUND
          - UNKNOWN_GROUP
          - UNKNOWN_STREAM
          - UNKNOWN_EVENT
          - UNKNOWN_BACKFILL
          - UNKNOWN_KEY
          - UNKNOWN_NODE
          - METHOD_NOT_ALLOWED
          - REQUEST_TIMEOUT
          - GROUP_EXISTS
          - GROUP_LIMIT
          - GROUP_CHANGED
          - SOURCE_CONFLICT
          - BACKFILL_EXISTS
          - BACKFILL_CHANGED
          - DOCUMENTS_CONFLICT
          - FILL_REFUSED
          - REPLAY_REFUSED
          - ROWS_CHANGED
          - REDRIVE_REFUSED
          - KEY_EXISTS
          - KEY_REVOKED
          - KEY_CHANGED
          - KEY_LIMIT
          - MASTER_KEY
          - UPGRADE_UNFINISHED
          - MEMBER_CHANGE_REFUSED
          - MEMBER_CHANGE_RUNNING
          - WAIT_TIMEOUT
          - WAIT_FAILED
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
          description: "The error, for programs."
        detail:
          type: string
          description: "A message for people: what was expected, what was found, and what to do."
        request_id:
          type: string
          description: "The id of the request, as in the log of the node."
        allow:
          type: string
          description: Only with METHOD_NOT_ALLOWED.
        earliest:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: Only with OFFSET_TRIMMED and OFFSET_ABANDONED.
        latest:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: Only with OFFSET_TRIMMED and OFFSET_ABANDONED.
        cursor:
          type: string
          description: Only with WAIT_TIMEOUT. A request with it continues the wait.
        risks:
          type: array
          items:
            $ref: "#/components/schemas/RefusedRisk"
          description: Only with RISK_NOT_ACCEPTED.
      required:
      - type
      - title
      - status
      - code
      - detail
      - request_id
    QueueSettings:
      type: object
      description: The settings of a queue for messages of your own.
      properties:
        delay:
          type: string
          pattern: "^[0-9]+m?s$"
        maximum_message_size:
          type: integer
          format: int32
        message_retention:
          type: string
          pattern: "^[0-9]+m?s$"
        content_based_deduplication:
          type: boolean
      required:
      - delay
      - maximum_message_size
      - message_retention
      - content_based_deduplication
    Readiness:
      type: object
      properties:
        status:
          type: string
          enum:
          - ok
          - failing
        checks:
          type: array
          items:
            $ref: "#/components/schemas/Check"
      required:
      - status
      - checks
    ReceiveMessagesRequest:
      type: object
      properties:
        max:
          type: integer
          format: int32
          minimum: 1
          maximum: 4000
          description: "The most messages: up to 1,000, or to the `largest_max` of an earlier response. A response has at most 4 MiB of events, or a single larger one. The default is `1`."
        wait:
          $ref: "#/components/schemas/DurationInput"
          description: "The longest wait for the first message, at most 60s. By default the request does not wait."
        visibility_timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "At most 12h. By default, that of the group."
        acks:
          type: array
          items:
            type: string
          maxItems: 10000
          description: Receipts to acknowledge before the receive begins.
        max_delivery_count:
          type: integer
          format: int32
          minimum: 1
          description: "The response ends before the first message with a higher `delivery_count`, unless the leader cannot release that message. It needs a `visibility_timeout` above 0."
        withhold_only_expired:
          type: boolean
          description: Whether `max_delivery_count` applies only to messages of which a lease has run out. The default is `false`.
      additionalProperties: false
    ReceivedMessages:
      type: object
      properties:
        messages:
          type: array
          items:
            $ref: "#/components/schemas/Message"
        lanes:
          type: array
          items:
            type: integer
            format: int32
          description: "In an ordered group, a number for each message. Handle the messages with the same number one after the other."
        withheld:
          type: integer
          format: int32
          description: The number of messages that `max_delivery_count` has kept out. No delivery is counted for them.
        ack_results:
          type: array
          items:
            $ref: "#/components/schemas/Outcome"
          description: "One result for each receipt in `acks`, in the same order."
        largest_max:
          type: integer
          format: int32
          description: The largest `max` that this node takes. Only the form `compact-2` has it.
      required:
      - messages
    Reconciling:
      type: object
      properties:
        rows:
          type: integer
          format: int64
        estimated_rows:
          type: integer
          format: int64
        activity:
          type: string
          description: What it is doing.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - rows
      - estimated_rows
    RecoverRequest:
      type: object
      properties:
        since:
          type: string
          format: date-time
          description: Redrives only what has failed for the last time then or later.
        offset:
          $ref: "#/components/schemas/OffsetInput"
          description: The number to begin with. The default is `0`.
        redriven_from:
          $ref: "#/components/schemas/OffsetInput"
          description: "The member of the previous response, so that `warnings` covers the earlier requests too."
        redriven_until:
          $ref: "#/components/schemas/OffsetInput"
          description: "The member of the previous response, so that `warnings` covers the earlier requests too."
      required:
      - since
      additionalProperties: false
    RedriveDeadLettersRequest:
      type: object
      properties:
        filter:
          $ref: "#/components/schemas/Filter"
        dead_letters:
          type: array
          items:
            type: string
          maxItems: 10000
          description: Redrives only the dead letters with these numbers.
        offset:
          $ref: "#/components/schemas/OffsetInput"
          description: "The number to start at, such as `next` of the previous response. The default is `0`."
        max:
          type: integer
          format: int32
          minimum: 1
          maximum: 10000
          description: The default is `1000`.
        rate:
          type: integer
          format: int32
          minimum: 1
          maximum: 10000
          description: Dead letters a second. This request redrives those of one second.
        died_until:
          type: string
          format: date-time
          description: "Spares the dead letters that have died after this time, such as `last_died_at` of the list."
        redriven_from:
          $ref: "#/components/schemas/OffsetInput"
          description: "The member of the previous response, so that `warnings` covers the earlier requests too."
        redriven_until:
          $ref: "#/components/schemas/OffsetInput"
          description: "The member of the previous response, so that `warnings` covers the earlier requests too."
      additionalProperties: false
    Redriven:
      type: object
      properties:
        redriven:
          type: integer
          format: int32
        looked_at:
          type: integer
          format: int32
        next:
          type:
          - string
          - "null"
          pattern: "^[0-9]{16,19}$"
          description: "The `offset` of the next request, or null at the end."
        again_in:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "With `rate`, the time to wait before the next request."
        redriven_from:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: "With `next`, the offset of the first change of a row that was redriven. Pass it to the next request."
        redriven_until:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: "With `next`, the offset after the last change of a row that was redriven. Pass it to the next request."
        warnings:
          type: array
          items:
            type: string
          description: "A sentence about rows that the redrive can leave in old states, with the command that corrects them."
      required:
      - redriven
      - looked_at
      - next
    RefusedRisk:
      type: object
      properties:
        risk:
          type: string
          enum:
          - missing_old_values
          - missing_large_values
          - shared_backfill
          - unknown_names
          - missed_events
          - unordered_tables
          - shared_target
          - unordered_destination
          - destination_rules
          - time_zone
          - hidden_action
          - key_spelling
          - unanswered_tables
          description: The name with which `accept` allows it.
        cause:
          type: string
        sql:
          type: string
          description: The statements that cure it. It is empty if none are known to be safe.
        alternative:
          type: string
          description: What works without them. It may be empty.
        needs_full_identity:
          type: array
          items:
            type: string
          description: "The tables for which `setFullIdentity` cures it. There are none if that is not safe, and `alternative` then says why."
        fix:
          type: string
          description: "The change that does what was most likely meant, if there is one besides `sql` and `alternative`."
        acceptable:
          type: string
          enum:
          - "yes"
          - until_migration
          - "no"
          description: "Whether `accept` allows it. With `until_migration` a name is missing, and an alert stays until it is there."
      required:
      - risk
      - cause
      - sql
      - alternative
      - needs_full_identity
    RefusedStatement:
      type: object
      properties:
        sql:
          type: string
        detail:
          type: string
      required:
      - sql
      - detail
    RejectMessagesRequest:
      type: object
      properties:
        receipts:
          type: array
          items:
            type: string
          maxItems: 10000
        error:
          type: string
          description: "Why no delivery can succeed. The first 1,024 bytes become the `last_error` of each dead letter."
      required:
      - receipts
      additionalProperties: false
    RemovedSource:
      type: object
      properties:
        stream:
          type: string
        slot:
          type: string
        slot_dropped:
          type: boolean
        publication:
          type: string
        publication_dropped:
          type: boolean
        detail:
          type:
          - string
          - "null"
          description: "What stays in the database and why, one line each."
      required:
      - stream
      - slot
      - slot_dropped
      - publication
      - publication_dropped
      - detail
    ReplaceNodeRequest:
      type: object
      properties:
        id:
          type: string
          description: "The id of the new node, if it is not that of the member."
        http:
          type: string
          description: "The host and HTTP port of the new node, if they are not those of the member."
      additionalProperties: false
    Replay:
      type: object
      properties:
        id:
          type: integer
          format: int64
          description: A dry run has none.
        state:
          type: string
          enum:
          - planned
          - filling
          - running
          - done
          - cancelled
          - failed
          description: "A dry run is `planned`. A replay is `filling` while its events are read from an archive, or counted."
        start:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The first offset.
        until:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The offset after the range.
        events:
          type: integer
          format: int64
          description: The number of events in the range that the group's filter and that of the request select.
        changed_rows:
          type: integer
          format: int64
          description: The number of rows of the range that had a later change when the replay began.
        changed_rows_partial:
          type: boolean
          description: "Whether `changed_rows` is only a lower bound, because `range_only` does not read the later changes that retention has deleted."
        to_present:
          type: boolean
          description: "Whether it also repeats these later changes, so that `sent` can exceed `events`."
        sent:
          type: integer
          format: int64
          description: The number of messages that the group has got.
        settled:
          type: integer
          format: int64
          description: "Those of them that are acknowledged, dead letters or discarded. A replay is `done` when all are settled."
        acknowledged:
          type: integer
          format: int64
          description: The settled messages that a consumer has acknowledged. A replay that began below feature level 12 lacks this count and the next two.
        dead_letters:
          type: integer
          format: int64
          description: Those that have become dead letters.
        discarded:
          type: integer
          format: int64
          description: "Those that an operator has discarded, or that a changed filter has excluded."
        started_at:
          type: string
          format: date-time
        failure:
          type:
          - string
          - "null"
          description: "Why it has failed, or why it gets no further with the archive."
        warnings:
          type: array
          items:
            type: string
          description: "Sentences about rows that it can have left in old states, with the command that corrects them."
      required:
      - state
      - start
      - until
      - events
      - changed_rows
      - changed_rows_partial
      - to_present
      - sent
      - settled
      - failure
    ReplayEnd:
      type: object
      properties:
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The first offset that is not before the position.
      required:
      - offset
    Replays:
      type: object
      properties:
        replays:
          type: array
          items:
            $ref: "#/components/schemas/Replay"
      required:
      - replays
    ResolvedPosition:
      type: object
      properties:
        position:
          $ref: "#/components/schemas/Start"
          description: It means the same later and in every zone. The stream need not have it.
      required:
      - position
    ResolvedTables:
      type: object
      properties:
        tables:
          type: array
          items:
            type: string
          description: Each as a filter or a transform takes it. The tables need not exist.
      required:
      - tables
    ResourceChange:
      type: object
      properties:
        action:
          type: string
          enum:
          - create
          - update
          - replace
          - delete
        kind:
          type: string
          enum:
          - source
          - stream
          - document
          - timer
          - group
          - queue
          - webhook
          - sink
          - key
        name:
          type: string
        key:
          type: string
          description: The place in the document. It is empty for a deletion.
        members:
          type: array
          items:
            $ref: "#/components/schemas/ChangedMember"
        effects:
          type: array
          items:
            type: string
      required:
      - action
      - kind
      - name
      - key
      - members
      - effects
    ResourcePlan:
      type: object
      properties:
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ResourceChange"
        unlisted:
          type: array
          items:
            type: string
          description: The resources that `prune` would delete.
        problems:
          type: array
          items:
            $ref: "#/components/schemas/ResourceProblem"
        warnings:
          type: array
          items:
            $ref: "#/components/schemas/ResourceProblem"
      required:
      - changes
      - unlisted
      - problems
      - warnings
    ResourceProblem:
      type: object
      properties:
        key:
          type: string
          description: "The place in the document, such as `groups[0].filter`."
        message:
          type: string
        risks:
          type: array
          items:
            $ref: "#/components/schemas/RefusedRisk"
          description: The risks that the resource does not accept.
        stream:
          type: string
          description: The stream of the consumer that runs these risks.
      required:
      - key
      - message
    Results:
      type: object
      properties:
        results:
          type: array
          items:
            $ref: "#/components/schemas/Outcome"
      required:
      - results
    ResumedCluster:
      type: object
      properties:
        was_paused:
          type: boolean
      required:
      - was_paused
    ResyncRequest:
      type: object
      properties:
        groups:
          type: array
          items:
            type: string
          description: "The groups, webhooks and sinks that get the rows, beside the sinks that keep a copy."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "With `shared_backfill`, everybody gets the rows: all consumers, also later ones, and the readers of the stream."
      additionalProperties: false
    RetentionLimits:
      type: object
      description: The limits of a stream. A member that is missing means no limit.
      properties:
        time:
          $ref: "#/components/schemas/DurationInput"
          description: The time for which events are kept.
        bytes:
          $ref: "#/components/schemas/SizeInput"
          description: "The largest size of the events, as one node stores them."
        hold_bytes:
          $ref: "#/components/schemas/SizeInput"
          description: "The size up to which events are kept for groups with `retention: hold`."
        disk_share:
          type: integer
          format: int32
          minimum: 1
          maximum: 90
          description: The percent of the smallest disk above which the oldest events that every group has acknowledged are deleted.
      additionalProperties: false
    RetriedMessages:
      type: object
      properties:
        retried:
          type: integer
          format: int64
          description: The number of messages whose delay has ended.
      required:
      - retried
    RetryMessagesLaterRequest:
      type: object
      properties:
        receipts:
          type: array
          items:
            type: string
          maxItems: 10000
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "The time until the next delivery, at most 12h."
        error:
          type: string
          description: "Why the messages have to wait. The first 1,024 bytes become the `last_error` of each message."
      required:
      - receipts
      - delay
      additionalProperties: false
    RetryRequest:
      type: object
      properties:
        offset:
          $ref: "#/components/schemas/OffsetInput"
          description: Retries only the message of this event.
      additionalProperties: false
    RevisedUpdate:
      type: object
      properties:
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        differences:
          type: array
          items:
            $ref: "#/components/schemas/Difference"
        compared_with:
          type: string
          enum:
          - event
          - previous_version
          - nothing
          description: "Where the old values come from. With `nothing`, the differences may be incomplete."
      required:
      - offset
      - differences
      - compared_with
    RotateKeyRequest:
      type: object
      properties:
        overlap:
          $ref: "#/components/schemas/DurationInput"
          description: "How long the old secret stays valid, at most 30d. The default is `12h`."
      additionalProperties: false
    RotateSecretRequest:
      type: object
      properties:
        overlap:
          $ref: "#/components/schemas/DurationInput"
          description: "How long the old secret signs too, at most 30d. The default is `24h`."
      additionalProperties: false
    RowDifference:
      type: object
      properties:
        kind:
          type: string
          enum:
          - missing
          - different
          - surplus
        table:
          type:
          - string
          - "null"
          description: The table of the source. A surplus row has none.
        target:
          type: string
          description: The table or the index of the destination.
        key:
          type: string
          description: "The primary key of the row, the id of a surplus document, or the first values of a row without a key."
        columns:
          type: array
          items:
            type: string
          description: Up to ten columns whose values differ.
      required:
      - kind
      - table
      - target
      - key
      - columns
    RowHistory:
      type: object
      properties:
        table:
          type: string
        key_columns:
          type: array
          items:
            type: string
          description: Empty if this request has met no row of the table.
        versions:
          type: array
          items:
            $ref: "#/components/schemas/RowVersion"
          description: "The events of the row, and the truncates of its table and gaps of the stream between them."
        revised:
          type: array
          items:
            $ref: "#/components/schemas/RevisedUpdate"
          description: "Updates of earlier responses that were compared with `nothing`, and whose previous version was found."
        similar_keys:
          type: array
          items:
            type: object
            additionalProperties: true
          description: "The primary keys of other rows that differ only in case, padding or zeros."
        next:
          type:
          - string
          - "null"
          description: "Where the next request starts, or null at the end."
        scan:
          $ref: "#/components/schemas/Scan"
      required:
      - table
      - key_columns
      - versions
      - revised
      - similar_keys
      - next
      - scan
    RowVersion:
      type: object
      properties:
        event:
          $ref: "#/components/schemas/Event"
        previous_key:
          type: object
          additionalProperties: true
          description: Only if this update has changed the primary key. The history follows the row.
        differences:
          type: array
          items:
            $ref: "#/components/schemas/Difference"
        compared_with:
          type: string
          enum:
          - event
          - previous_version
          - nothing
          description: "Where the old values come from. With `nothing`, the differences may be incomplete."
      required:
      - event
    SamplingLeader:
      type: object
      properties:
        node:
          type: string
        term:
          type: integer
          format: int64
        since:
          type: string
          format: date-time
      required:
      - node
      - term
      - since
    Scan:
      type: object
      description: "The offsets that a search has covered, and those that the stream has on this node."
      properties:
        from:
          type: string
          pattern: "^[0-9]{16,19}$"
        to:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The offset after the last one that was covered.
        complete:
          type: boolean
          description: True if nothing is left in the direction of the search.
        earliest:
          type: string
          pattern: "^[0-9]{16,19}$"
        end:
          type: string
          pattern: "^[0-9]{16,19}$"
      required:
      - from
      - to
      - complete
      - earliest
      - end
    SchemaChange:
      type: object
      properties:
        kind:
          type: string
          enum:
          - table_renamed
          - table_replaced
          - table_dropped
          - table_published
          - table_unpublished
          - table_rewritten
          - partition_attached
          - partition_removed
          - ancestors_changed
          - column_dropped
          - column_added
          - column_in_doubt
          - column_renamed
          - type_changed
          - labels_changed
          - nullability_changed
          - key_changed
          - replica_identity_changed
        column:
          type: string
        from:
          type: string
        to:
          type: string
        text:
          type: string
          description: The change as a sentence for people.
      required:
      - kind
      - text
    SeekGroupRequest:
      type: object
      properties:
        to:
          $ref: "#/components/schemas/Start"
        until:
          anyOf:
          - $ref: "#/components/schemas/Start"
          - type: "null"
          description: "The group then gets only the events before this position. Null removes its end, and by default it keeps it."
        dry_run:
          type: boolean
          description: Returns the new position without moving the group. The default is `false`.
      required:
      - to
      additionalProperties: false
    SequinAckIds:
      type: object
      properties:
        ack_ids:
          type: array
          items:
            type: string
          minItems: 1
          maxItems: 10000
      required:
      - ack_ids
      additionalProperties: false
    SequinConsumer:
      type: object
      description: "Its id, like that of the database, is made from the name and never changes."
      properties:
        id:
          type: string
        name:
          type: string
        annotations:
          type: object
          additionalProperties: true
      required:
      - id
      - name
      - annotations
    SequinData:
      anyOf:
      - anyOf:
        - $ref: "#/components/schemas/SequinMessage"
        - type: object
          additionalProperties: true
        type: object
      - type: array
        items: {}
      - type:
        - string
        - "null"
      - type: number
      - type: integer
      - type: boolean
      description: Any JSON value if a transform has a `format` or a `body`.
    SequinDatabase:
      type: object
      properties:
        id:
          type: string
        name:
          type: string
        annotations:
          type: object
          additionalProperties: true
        database:
          type: string
        hostname:
          type:
          - string
          - "null"
      required:
      - id
      - name
      - annotations
      - database
      - hostname
    SequinDelivery:
      type: object
      properties:
        ack_id:
          type: string
          description: The receipt of this lease.
        data:
          $ref: "#/components/schemas/SequinData"
      required:
      - ack_id
      - data
    SequinExtras:
      type: object
      description: The members that Sequin does not have.
      properties:
        id:
          type: string
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        xid:
          type:
          - integer
          - "null"
          format: int64
        unchanged:
          type: array
          items:
            type: string
        delivery_count:
          type: integer
          format: int32
        replay:
          type: boolean
          description: "True if a replay has sent the message, and otherwise not present."
        filter_error:
          type: string
          description: "It is never present, because an event on which the filter fails becomes a dead letter."
      required:
      - id
      - offset
      - xid
      - unchanged
      - delivery_count
    SequinMessage:
      type: object
      properties:
        record:
          type:
          - object
          - "null"
          additionalProperties: true
        changes:
          type:
          - object
          - "null"
          additionalProperties: true
          description: The old values of an update.
        action:
          type: string
          enum:
          - insert
          - update
          - delete
          - truncate
          - read
          - message
          - gap
          - schema
        metadata:
          $ref: "#/components/schemas/SequinMetadata"
      required:
      - record
      - changes
      - action
      - metadata
    SequinMetadata:
      type: object
      properties:
        table_schema:
          type:
          - string
          - "null"
        table_name:
          type:
          - string
          - "null"
        commit_timestamp:
          type: string
          format: date-time
        commit_lsn:
          type: integer
          format: int64
        commit_idx:
          type: integer
          format: int64
        database_name:
          type: string
        record_pks:
          type: array
          items:
            type: string
        idempotency_key:
          type: string
          description: "Base64 of `commit_lsn:commit_idx`, or of the event's id where that pair may not be unique."
        transaction_annotations:
          type:
          - object
          - "null"
          additionalProperties: true
          description: The context of the transaction.
        enrichment:
          type:
          - object
          - "null"
          additionalProperties: true
          description: Always null.
        consumer:
          $ref: "#/components/schemas/SequinConsumer"
        database:
          $ref: "#/components/schemas/SequinDatabase"
        penstock:
          $ref: "#/components/schemas/SequinExtras"
      required:
      - table_schema
      - table_name
      - commit_timestamp
      - commit_lsn
      - commit_idx
      - database_name
      - record_pks
      - idempotency_key
      - transaction_annotations
      - enrichment
      - consumer
      - database
      - penstock
    SequinNumber:
      type:
      - string
      - integer
      anyOf:
      - type: string
      - minimum: 0
      description: "A number, or a string."
    SequinProblem:
      type: object
      properties:
        summary:
          type: string
      required:
      - summary
    SequinReceiveRequest:
      type: object
      properties:
        max_batch_size:
          $ref: "#/components/schemas/SequinNumber"
          description: "The most messages, from 1 (the default) to 1000. A response has at most 4 MiB of events, or a single larger one."
        batch_size:
          $ref: "#/components/schemas/SequinNumber"
          description: "The old name of `max_batch_size`. If both are given, this one is used."
        wait_for:
          $ref: "#/components/schemas/SequinNumber"
          description: "The longest wait for a message, from 0 (the default) to 5 minutes, in milliseconds or as `500ms`, `60s`, `5m`."
      additionalProperties: false
    SequinReceived:
      type: object
      properties:
        data:
          type: array
          items:
            $ref: "#/components/schemas/SequinDelivery"
      required:
      - data
    SequinSettled:
      type: object
      properties:
        success:
          type: boolean
      required:
      - success
    SetFullIdentityRequest:
      type: object
      properties:
        tables:
          type: array
          items:
            type: string
          minItems: 1
          maxItems: 1000
          description: Each is `schema.table`.
        as:
          $ref: "#/components/schemas/OtherRole"
        dry_run:
          type: boolean
          description: "Return the statements, and run none. The default is `false`."
        remove:
          type: boolean
          description: "Takes the tables out of the source's `old_values`, and gives them the default replica identity where that is safe. The default is `false`."
      required:
      - tables
      additionalProperties: false
    ShownCertificate:
      type: object
      properties:
        subject:
          type: string
        expires_at:
          type: string
          format: date-time
      required:
      - subject
      - expires_at
    Sink:
      type: object
      properties:
        name:
          type: string
        type:
          type: string
        destination:
          type: string
          description: Its address without secrets. It is empty if the leader cannot use the settings.
        settings:
          type: object
          additionalProperties: true
          description: The settings of its type. A secret that is set is `true`.
        reason:
          type:
          - string
          - "null"
          description: "Why it is disabled, or why the leader cannot use its settings."
        failure:
          type:
          - string
          - "null"
          description: Why its messages wait now.
        held:
          $ref: "#/components/schemas/HeldAt"
          description: "The event that the destination refuses, for the reason in `failure`. Nothing after it is written."
        gap:
          anyOf:
          - $ref: "#/components/schemas/SinkGap"
          - type: "null"
          description: "The last gap in the source that has reached the sink, until it is accepted."
        copy:
          $ref: "#/components/schemas/CopySummary"
          description: "For a sink that keeps a copy, how many of its tables have each state."
        transform:
          $ref: "#/components/schemas/Transform"
        kind:
          type: string
          enum:
          - group
          - queue
          - pulse
          - webhook
          - sink
          - archive
        abilities:
          type: array
          items:
            type: string
            enum:
            - receive
            - send
            - lease
            - seek
            - replay
            - end
            - filter
            - rows
            - delay
            - dead_letters
            - trim
            - hide_columns
            - reshape
            - backfill
          description: What a consumer of this kind can do. A request that needs another ability is refused.
        state:
          type: string
          enum:
          - active
          - paused
          - disabled
          - finished
          description: Only a webhook with an end can be `finished`.
        failing_since:
          type:
          - string
          - "null"
          format: date-time
          description: "The time since which all batches have failed, if that is a minute or more."
        paused_until:
          type:
          - string
          - "null"
          format: date-time
          description: "The end of a pause that the destination has asked for, or has caused by failing."
        stream:
          type: string
        ordering:
          type: string
          enum:
          - none
          - key
        backlog:
          type: integer
          format: int64
        backlog_unknown:
          type: boolean
          description: "True while too little of the stream has been counted, and otherwise not present. `backlog` is then a guess of at least 1."
        in_flight:
          type: integer
          format: int64
        delayed:
          type: integer
          format: int64
          description: The events that wait for their next attempt.
        dead_letters:
          type: integer
          format: int64
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: The limitations that it has accepted.
        warnings:
          type: array
          items:
            type: string
          description: "Sentences for people about parts of the filter that can never match, and about names that are not published."
        needs_full_identity:
          type: array
          items:
            type: string
          description: The tables that lack the old values which the warnings are about. `setFullIdentity` adds them.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
        secret:
          type: string
          description: "The signing secret of a webhook, if this request has made it."
        backfills:
          type: array
          items:
            type: integer
            format: int64
          description: The numbers of the backfills that the request has asked for.
        backfill_recipients:
          $ref: "#/components/schemas/BackfillRecipients"
      required:
      - name
      - type
      - destination
      - reason
      - failure
      - gap
      - kind
      - abilities
      - state
      - failing_since
      - paused_until
      - stream
      - ordering
      - backlog
      - in_flight
      - delayed
      - dead_letters
    SinkAttempt:
      type: object
      properties:
        at:
          type: string
          format: date-time
        events:
          type: array
          items:
            type: string
          description: The ids of its events.
        delivery_count:
          type: integer
          format: int32
          description: "The deliveries of the first event, including this one."
        failed:
          type: integer
          format: int32
          description: The number of events that were not acknowledged.
        status:
          type:
          - integer
          - "null"
          format: int32
          description: "The status of a webhook's response, if there was one."
        took:
          type: string
          pattern: "^[0-9]+m?s$"
        body:
          type: string
          description: The beginning of that response's body.
        headers:
          type: object
          additionalProperties:
            type: string
          description: The header fields that explain that response.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
        failure:
          type:
          - string
          - "null"
          description: "Why the first of these events has failed, or why an archive could not write."
        file:
          $ref: "#/components/schemas/WrittenFile"
      required:
      - at
      - events
      - delivery_count
      - failed
      - status
      - took
      - body
      - failure
    SinkAttempts:
      type: object
      properties:
        attempts:
          type: array
          items:
            $ref: "#/components/schemas/SinkAttempt"
      required:
      - attempts
    SinkChange:
      type: object
      properties:
        filter:
          $ref: "#/components/schemas/Filter"
          description: "Changes the parts of the filter that it names. An empty part removes that part, and `{}` removes the whole filter."
        timeout:
          anyOf:
          - $ref: "#/components/schemas/DurationInput"
          - type: "null"
          description: "Time that the destination may take for a batch, from 1s to 1h. Null restores the default."
        batch_size:
          type:
          - integer
          - "null"
          minimum: 1
          maximum: 1000
          description: "Maximum number of events in a batch. At 1000, a backlog can get batches of up to 8000. Null restores the default."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: Failed deliveries after which a message becomes a dead letter.
        dead_letter_group:
          type: string
          description: Group of the same stream that receives the dead letters as messages.
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged."
        transform:
          anyOf:
          - $ref: "#/components/schemas/Transform"
          - type: "null"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Null restores the default."
        remove_unmatched:
          type:
          - boolean
          - "null"
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so. Null restores the default."
        hide_unmatched:
          type:
          - boolean
          - "null"
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true. Null restores the default."
        accept:
          type:
          - array
          - "null"
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Null restores the default."
      additionalProperties: true
      description: It may also have the settings of the sink's type. Null restores the default of one.
    SinkGap:
      type: object
      properties:
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        at:
          type: string
          format: date-time
      required:
      - offset
      - at
    SinkSetting:
      type: object
      properties:
        name:
          type: string
        description:
          type: string
        kind:
          type: string
          enum:
          - text
          - word
          - integer
          - number
          - duration
          - flag
          - list
          - pem
          - json
        label:
          type: string
        words:
          type: array
          items:
            type: string
        default: {}
        default_meaning:
          type: string
        required:
          type: boolean
        secret:
          type: boolean
      required:
      - name
      - description
      - kind
      - label
      - required
      - secret
    SinkType:
      type: object
      properties:
        name:
          type: string
        description:
          type: string
        kind:
          type: string
          enum:
          - group
          - queue
          - pulse
          - webhook
          - sink
          - archive
        abilities:
          type: array
          items:
            type: string
            enum:
            - receive
            - send
            - lease
            - seek
            - replay
            - end
            - filter
            - rows
            - delay
            - dead_letters
            - trim
            - hide_columns
            - reshape
            - backfill
          description: What a consumer of this kind can do. A request that needs another ability is refused.
        settings:
          type: array
          items:
            $ref: "#/components/schemas/SinkSetting"
        shared_settings:
          type: array
          items:
            type: string
      required:
      - name
      - description
      - kind
      - abilities
      - settings
      - shared_settings
    SinkTypes:
      type: object
      description: The types of sinks. Each also has those of these `settings` that its `shared_settings` names.
      properties:
        types:
          type: array
          items:
            $ref: "#/components/schemas/SinkType"
        settings:
          type: array
          items:
            $ref: "#/components/schemas/SinkSetting"
      required:
      - types
      - settings
    SinkVerification:
      type: object
      properties:
        obstacle:
          type:
          - string
          - "null"
          description: Why the sink cannot be verified.
        equal_at:
          type:
          - string
          - "null"
          format: date-time
          description: When the copy was last found equal to its source.
        running:
          anyOf:
          - $ref: "#/components/schemas/VerificationRun"
          - type: "null"
        last:
          anyOf:
          - $ref: "#/components/schemas/VerificationRun"
          - type: "null"
          description: The verification that has ended last.
        tables:
          type: array
          items:
            $ref: "#/components/schemas/CopiedTable"
          description: The state of each table of the copy.
        reconciling:
          $ref: "#/components/schemas/Reconciling"
          description: How far the sink is with the tables that are `stale` or `filling`.
      required:
      - obstacle
      - equal_at
      - running
      - last
      - tables
    Sinks:
      type: object
      properties:
        sinks:
          type: array
          items:
            $ref: "#/components/schemas/Sink"
      required:
      - sinks
    SizeInput:
      type:
      - string
      - integer
      anyOf:
      - type: string
      - minimum: 0
      description: "Bytes, or text such as `20GiB`."
    SkipRequest:
      type: object
      properties:
        offset:
          $ref: "#/components/schemas/OffsetInput"
          description: Skips only if the sink has stopped at this offset.
        transaction:
          type: boolean
          description: Also skips all events of its transaction that are not written yet. The default is `false`.
      additionalProperties: false
    Skipped:
      type: object
      properties:
        skipped:
          $ref: "#/components/schemas/HeldAt"
      required:
      - skipped
    SkippedEntry:
      type: object
      description: "An entry of the Raft log that no node could apply, and that an operator has skipped."
      properties:
        term:
          type: integer
          format: int64
        index:
          type: integer
          format: int64
      required:
      - term
      - index
    Snapshot:
      type: object
      properties:
        id:
          type: string
        cluster_id:
          type: string
        master_key_fingerprint:
          type: string
          description: Empty without a master key.
        secret_fingerprint:
          type: string
      required:
      - id
      - cluster_id
      - master_key_fingerprint
      - secret_fingerprint
    Sought:
      type: object
      properties:
        from:
          type: string
          pattern: "^[0-9]{16,19}$"
        to:
          type: string
          pattern: "^[0-9]{16,19}$"
        moved:
          type: integer
          format: int64
          description: "The number of events from `from` to `to`, only if a restore has made the offsets jump between them."
        events:
          type: integer
          format: int64
          description: "The number of events from `to` to the end, before any filter."
        until:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: "The offset before which the group ends, if it has an end."
        matching:
          $ref: "#/components/schemas/MatchingEvents"
        warnings:
          type: array
          items:
            type: string
          description: "Sentences about the gaps that the group has before it, and about rows that the seek can leave in old states, with the command that corrects them."
      required:
      - from
      - to
      - events
    Source:
      type: object
      description: A database that is read. Only the leader knows its lag and its WAL; what is unknown is null.
      properties:
        name:
          type: string
        stream:
          type: string
        database:
          type: string
        slot:
          type: string
        publication:
          type: string
        phase:
          type: string
          enum:
          - intent
          - ready
          - stopped
          description: "`intent` until slot and publication exist, and `stopped` by a gap, for `stop_reason`."
        state:
          type: string
          description: "`streaming` while the leader is connected, and `idle` if the source is no longer read."
        code:
          type: string
          description: "`ok` if changes arrive, else the problem, such as `stalled`."
        detail:
          type:
          - string
          - "null"
          description: "What is wrong or keeps WAL in Postgres, and what to do."
        stop_reason:
          type:
          - string
          - "null"
        epoch:
          type: integer
          format: int64
        timeline:
          type: integer
          format: int64
        last_commit_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
        confirmed_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
        durable_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
        lag_bytes:
          type: integer
          format: int64
        host:
          type:
          - string
          - "null"
          description: "`host:port`, or several with commas between them. Null if the source was removed."
        role:
          type:
          - string
          - "null"
        origin:
          type:
          - string
          - "null"
          enum:
          - configuration
          - cluster
          - null
        url:
          type: string
          description: "The connection string of an added source, without its password."
        password_file:
          type: string
        numeric:
          type: string
          enum:
          - string
          - number
          description: Format of numeric values. A string keeps every digit in every parser.
        bigint:
          type: string
          enum:
          - number
          - text
          - safe
          description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53."
        large_values:
          type: string
          enum:
          - omit
          - stop
          description: "What a change above 16 MiB does: omit leaves out its largest values, and stop stops the source. By default a new source omits them."
        accept_decoding_bugs:
          type: boolean
          description: "Accept an old minor release of Postgres, such as 16.8. It can silently lose changes, or stop sending them, when a publication or a table is altered beside an open transaction. It also accepts partitioned tables on Postgres 14, which can overlook a partition that is attached."
        whole_rows:
          type: boolean
          description: "Read from the table the large values that an update has left unchanged, which Postgres does not send."
        lag_seconds:
          type:
          - number
          - "null"
          description: "The age of the oldest WAL whose changes are not stored, or 0."
        retained_wal_bytes:
          type:
          - integer
          - "null"
          format: int64
          description: WAL that the slot retains.
        wal_limit_bytes:
          type:
          - integer
          - "null"
          format: int64
          description: "Retained WAL at which Postgres may invalidate the slot, or -1 without a limit."
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
        warnings:
          type: array
          items:
            type: string
          description: "Only when the source is added or changed: an adopted slot, or tables that its publication lacks."
      required:
      - name
      - stream
      - database
      - slot
      - publication
      - phase
      - state
      - code
      - detail
      - stop_reason
      - epoch
      - timeline
      - last_commit_lsn
      - confirmed_lsn
      - durable_lsn
      - lag_bytes
      - host
      - role
      - origin
      - lag_seconds
      - retained_wal_bytes
      - wal_limit_bytes
    SourceCode:
      type: object
      properties:
        text:
          type: string
      required:
      - text
    SourceProgress:
      type: object
      properties:
        name:
          type: string
        state:
          type: string
        code:
          type: string
          description: "`ok`, or the problem."
        confirmed_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
        durable_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
        lag_bytes:
          type: integer
          format: int64
        detail:
          type: string
          description: "What is wrong, and what to do."
        uncovered:
          type: array
          items:
            type: string
          description: Existing tables that the publication has lost.
      required:
      - name
      - state
      - code
      - confirmed_lsn
      - durable_lsn
      - lag_bytes
    SourceSeries:
      type: object
      properties:
        name:
          type: string
        events:
          type: array
          items:
            type:
            - number
            - "null"
        lag_bytes:
          type: array
          items:
            type:
            - number
            - "null"
        retained_wal_bytes:
          type: array
          items:
            type:
            - number
            - "null"
      required:
      - name
      - events
      - lag_bytes
      - retained_wal_bytes
    Sources:
      type: object
      properties:
        sources:
          type: array
          items:
            $ref: "#/components/schemas/Source"
      required:
      - sources
    SourcesHealth:
      type: object
      properties:
        status:
          type: string
          enum:
          - ok
          - failing
        sources:
          type: array
          items:
            $ref: "#/components/schemas/Check"
      required:
      - status
      - sources
    Start:
      anyOf:
      - anyOf:
        - $ref: "#/components/schemas/StartAt"
        - $ref: "#/components/schemas/StartAfter"
        - $ref: "#/components/schemas/StartAtOffset"
        - $ref: "#/components/schemas/StartAtTime"
        - $ref: "#/components/schemas/StartAtLsn"
        type: object
      - type: array
        enum: []
        items: {}
      - type: string
        enum:
        - earliest
        - latest
      - type: number
        enum: []
      - type: integer
        enum: []
      - type: boolean
        enum: []
    StartAfter:
      type: object
      additionalProperties: false
      properties:
        after:
          $ref: "#/components/schemas/StartOffset"
      required:
      - after
    StartAt:
      type: object
      additionalProperties: false
      properties:
        at:
          $ref: "#/components/schemas/StartOffset"
      required:
      - at
    StartAtLsn:
      type: object
      additionalProperties: false
      properties:
        lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
          description: "Stands for the first event with this commit LSN or a later one, in the newest epoch that had begun there."
      required:
      - lsn
    StartAtOffset:
      type: object
      additionalProperties: false
      properties:
        offset:
          $ref: "#/components/schemas/StartOffset"
      required:
      - offset
    StartAtTime:
      type: object
      additionalProperties: false
      properties:
        time:
          type: string
          format: date-time
          description: Stands for the first event that was committed at this time or later.
      required:
      - time
    StartBackfillRequest:
      type: object
      properties:
        table:
          type: string
          description: "`schema.table`, or a pattern such as `tenant_*.orders`. A name with `.` or `*` needs double quotes."
        group:
          type: string
          pattern: "^([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))$"
          description: "The only group, webhook or sink that gets the rows. Without it, the sinks that keep a copy of the table get them, and the request is refused if there is none."
        where:
          type: string
          maxLength: 4096
          description: An SQL condition on the rows.
        rows_per_second:
          type: integer
          format: int32
          minimum: 1
          maximum: 1000000
          description: The most rows in a second.
        paced:
          type: boolean
          description: "Adds rows only as quickly as `group` takes them, so that new changes do not wait behind them. It has no effect for a sink. The default is `false`."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "With `shared_backfill` and without `group`, everybody gets the rows: all consumers, also later ones, and the readers of the stream."
      required:
      - table
      additionalProperties: false
    StartOffset:
      type:
      - string
      - integer
      anyOf:
      - type: string
      - minimum: 0
      description: "An offset, padded or not."
    StartedOver:
      type: object
      properties:
        changed:
          type: boolean
          description: False if there was no obstacle.
      required:
      - changed
    Stats:
      type: object
      description: "Each series has a value for each of `times`, which is null if it is unknown."
      properties:
        step_seconds:
          type: integer
          format: int32
        times:
          type: array
          items:
            type: integer
            format: int64
          description: "The end of each step, in seconds since 1970."
        leaders:
          type: array
          items:
            $ref: "#/components/schemas/SamplingLeader"
        series:
          type: object
          additionalProperties:
            type: array
            items:
              type:
              - number
              - "null"
          description: "`events`, `delivered`, `acknowledged`, `redelivered` and `dead` per second; `backlog`, `in_flight` and `oldest_unsettled_seconds`; `latency_p50_seconds` and `latency_p99_seconds` from commit to acknowledgement."
        sources:
          type: array
          items:
            $ref: "#/components/schemas/SourceSeries"
        tables:
          type: array
          items:
            $ref: "#/components/schemas/TableRate"
          description: "The 100 busiest tables, with their mean rate."
        groups:
          type:
          - integer
          - "null"
          format: int32
          description: The number of groups.
      required:
      - step_seconds
      - times
      - leaders
      - series
    Stream:
      type: object
      properties:
        name:
          type: string
        earliest:
          type: string
          pattern: "^[0-9]{16,19}$"
        latest:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The offset after the last event.
        events:
          type: integer
          format: int64
        bytes:
          type: integer
          format: int64
        retention:
          anyOf:
          - $ref: "#/components/schemas/StreamLimits"
          - type: "null"
          description: Null if all events are kept.
      required:
      - name
      - earliest
      - latest
      - events
      - bytes
      - retention
    StreamClock:
      type: object
      properties:
        time:
          type: string
          format: date-time
          description: "By the clock of the source's database, or by that of the node if there is no such source or it is not read."
        warning:
          type: string
          description: "Only if the source is not read: why the time is that of the node."
      required:
      - time
    StreamDigest:
      type: object
      description: The digest is equal on all nodes that have the same `end_offset`.
      properties:
        name:
          type: string
        end_offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        digest:
          type: string
      required:
      - name
      - end_offset
      - digest
    StreamFill:
      type: object
      properties:
        stream:
          type: string
        sink:
          type: string
          description: "The sink of this cluster that writes the archive, if there is one."
        state:
          type: string
          enum:
          - filling
          - done
        start:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The first offset.
        until:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: "The offset after the last event, at which a reader returns to the live stream."
        events:
          type: integer
          format: int64
          description: The number of events that the stream has got.
        total_events:
          type: integer
          format: int64
          description: The number of events in the range.
        failure:
          type:
          - string
          - "null"
          description: Why the fill gets no further. It is tried again.
      required:
      - stream
      - state
      - start
      - until
      - events
      - total_events
      - failure
    StreamLimits:
      type: object
      properties:
        time:
          type: string
          pattern: "^[0-9]+m?s$"
        bytes:
          type: integer
          format: int64
        hold_bytes:
          type: integer
          format: int64
        disk_share:
          type: integer
          format: int32
          description: In percent of the smallest disk.
      required:
      - hold_bytes
    StreamList:
      type: object
      properties:
        streams:
          type: array
          items:
            $ref: "#/components/schemas/Stream"
      required:
      - streams
    SupersedingChange:
      type: object
      description: "An update, a delete or a truncate, which can be in the same transaction."
      properties:
        action:
          type: string
          enum:
          - insert
          - update
          - delete
          - truncate
          - read
          - message
          - gap
          - schema
        commit_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
      required:
      - action
      - commit_lsn
    TableChoice:
      type: object
      properties:
        path:
          type: array
          items:
            type: string
          description: The names of the members that lead to it. The root has none.
        table:
          type: string
        many:
          type: boolean
          description: "True for an array, and false for an object."
        joined:
          type: boolean
          description: False if it is only offered.
        entry:
          type: string
          description: "The entry of `with` that joins it, without a list of columns."
        columns:
          type: array
          items:
            type: string
          description: "The columns that the definition lists. If there are none, the documents have all."
        all_columns:
          type: array
          items:
            type: string
          description: All columns of a table that is joined.
      required:
      - path
      - table
      - many
      - joined
      - entry
      - columns
      - all_columns
    TableDescription:
      type: object
      properties:
        name:
          type: string
        id:
          type: integer
          format: int32
          description: A rename keeps it. A table that is created again gets another one.
        version:
          type: integer
          format: int32
          description: The versions of all tables of a stream are numbered together.
        dropped:
          type: boolean
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The version applies from this offset on.
        stored_at:
          type: string
          format: date-time
          description: The migration may have been earlier.
        columns:
          type: array
          items:
            $ref: "#/components/schemas/ColumnDescription"
        key:
          type: array
          items:
            type: string
        replica_identity:
          type: string
          enum:
          - default
          - nothing
          - full
          - index
        ancestors:
          type: array
          items:
            type: string
          description: "The tables of which it is a partition or a child, the nearest first."
        changes:
          type: array
          items:
            $ref: "#/components/schemas/SchemaChange"
          description: The differences from the stored version before it.
      required:
      - name
      - id
      - version
      - dropped
      - offset
      - stored_at
      - columns
      - key
      - replica_identity
      - ancestors
      - changes
    TableHistory:
      type: object
      properties:
        table:
          $ref: "#/components/schemas/TableDescription"
          description: The table as it is now.
        versions:
          type: array
          items:
            $ref: "#/components/schemas/TableDescription"
          description: "The newest first, with those of dropped tables that had the same name."
        next:
          type:
          - integer
          - "null"
          format: int32
      required:
      - table
      - versions
      - next
    TablePage:
      type: object
      properties:
        tables:
          type: array
          items:
            $ref: "#/components/schemas/TableDescription"
        next:
          type:
          - string
          - "null"
      required:
      - tables
      - next
    TableRate:
      type: object
      properties:
        stream:
          type: string
        table:
          type: string
        events_per_second:
          type: number
      required:
      - stream
      - table
      - events_per_second
    Tables:
      type: object
      properties:
        publication:
          type: string
        publication_exists:
          type: boolean
        truncated:
          type: boolean
          description: "True if the database has more than 5,000 tables."
        tables:
          type: array
          items:
            $ref: "#/components/schemas/DatabaseTable"
          description: "Those of the schema `public` come first, and partitions last."
      required:
      - publication
      - publication_exists
      - truncated
      - tables
    TestFilterRequest:
      type: object
      properties:
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        filter:
          $ref: "#/components/schemas/Filter"
        transform:
          $ref: "#/components/schemas/Transform"
        mode:
          type: string
          enum:
          - changes
          - rows
          description: The default is `changes`.
        key_columns:
          type: object
          maxProperties: 1000
          additionalProperties:
            type: array
            items:
              type: string
            maxItems: 16
          description: "With `ordering: key`, the columns that replace the primary key of the rows, by table or pattern."
        last:
          type: integer
          format: int32
          minimum: 1
          maximum: 10000
          description: The number of events. The default is `1000`.
        preview:
          type: integer
          format: int32
          minimum: 256
          maximum: 1048576
          description: Cuts the longest values of an event whose row has more than this many bytes.
      additionalProperties: false
    TestResult:
      type: object
      properties:
        ok:
          type: boolean
        failure:
          type:
          - string
          - "null"
          description: Why the destination cannot be used.
        destination:
          type: string
        warnings:
          type: array
          items:
            type: string
          description: "What does not stop the sink but may hurt, with the fix. It is absent if there is nothing."
        status:
          type:
          - integer
          - "null"
          format: int32
          description: "The status of a webhook's response, if there was one."
        took:
          type: string
          pattern: "^[0-9]+m?s$"
        body:
          type: string
          description: The beginning of that response's body.
        headers:
          type: object
          additionalProperties:
            type: string
          description: The header fields that explain that response.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - ok
      - failure
      - destination
      - status
      - took
      - body
    TestTransformRequest:
      type: object
      properties:
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
          description: "By default, the stream of the default source."
        filter:
          $ref: "#/components/schemas/Filter"
        transform:
          $ref: "#/components/schemas/Transform"
        offset:
          $ref: "#/components/schemas/OffsetInput"
          description: "The first event. By default, the newest events are used."
        limit:
          type: integer
          format: int32
          minimum: 1
          maximum: 100
          description: The default is `10`.
        preview:
          type: integer
          format: int32
          minimum: 256
          maximum: 1048576
          description: Cuts the longest values of an event whose row has more than this many bytes.
      additionalProperties: false
    TestedFilter:
      type: object
      properties:
        stream:
          type: string
        from:
          type: string
          pattern: "^[0-9]{16,19}$"
        to:
          type: string
          pattern: "^[0-9]{16,19}$"
        complete:
          type: boolean
          description: False if the time limit of one second was reached.
        matched:
          type: integer
          format: int64
        not_matched:
          type: integer
          format: int64
        failed:
          type: integer
          format: int64
          description: The events that would be delivered because the expression fails on them.
        warnings:
          type: array
          items:
            type: string
          description: "Sentences for people about parts of the filter that can never match, and about names that are not published."
        needs_full_identity:
          type: array
          items:
            type: string
          description: The tables that lack the old values which the warnings are about. `setFullIdentity` adds them.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
        matches:
          type: array
          items:
            $ref: "#/components/schemas/FilterMatch"
          description: The first 100 events that match.
      required:
      - stream
      - from
      - to
      - complete
      - matched
      - not_matched
      - failed
      - matches
    TestedTransform:
      type: object
      properties:
        results:
          type: array
          items:
            $ref: "#/components/schemas/TransformResult"
        stream:
          type: string
        scan:
          $ref: "#/components/schemas/Scan"
        warnings:
          type: array
          items:
            type: string
        needs_full_identity:
          type: array
          items:
            type: string
      required:
      - results
      - stream
      - scan
      - warnings
    TimerChange:
      type: object
      description: "A member that is left out keeps its value unless its description says otherwise, and a list replaces the present one."
      properties:
        table:
          type: string
          description: "Table whose rows fire, as schema.table."
        where:
          type: string
          description: Condition that a row must fulfil when it is due.
        due:
          type: string
          description: "Column with a time, and perhaps an offset, such as 'created_at + 30m' or 'ends_at - 3d'."
        time_zone:
          type: string
          description: "Time zone of a column with the type timestamp or date, such as Europe/Berlin."
        fire_overdue:
          type: boolean
          description: "Also fire the rows that are overdue when the timer is added or changed, and have not fired. Each change has to ask for that."
        max_overdue:
          type: string
          description: "A row that is more overdue than this when it is written is late, and does not fire by itself. An empty text means no limit."
        late_rows:
          type:
          - string
          - "null"
          enum:
          - hold
          - skip
          - null
          description: "Whether a late row waits until you fire or dismiss it, or is skipped without an alert. Null restores the default."
        accept:
          type:
          - array
          - "null"
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. A timer has time_zone and key_spelling. Null restores the default."
        columns:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 1600
          description: "Columns of the main table, beside its primary key."
        with:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 32
          description: "Tables to join, each as 'TABLE[.TABLE...] [on COLUMN [= COLUMN], ...] [as NAME] [(COLUMN, ...)] [where CONDITION]'."
      additionalProperties: false
    TimerCheck:
      type: object
      properties:
        findings:
          type: array
          items:
            $ref: "#/components/schemas/DocumentFinding"
        overdue:
          type: integer
          format: int64
          description: "How many rows are overdue, if the timer is not stored."
        next:
          type: array
          items:
            $ref: "#/components/schemas/PendingRow"
          description: The next ten rows.
      required:
      - findings
      - next
    TimerList:
      type: object
      properties:
        timers:
          type: array
          items:
            $ref: "#/components/schemas/DescribedTimer"
      required:
      - timers
    TimerRule:
      type: object
      properties:
        stream:
          type: string
          pattern: "^[A-Za-z0-9_-]{1,75}([.][A-Za-z0-9_-]{1,40})?$"
        table:
          type: string
          description: "Table whose rows fire, as schema.table."
        where:
          type: string
          description: "Condition that a row must fulfil when it is due. Default: '', all rows."
        due:
          type: string
          description: "Column with a time, and perhaps an offset, such as 'created_at + 30m' or 'ends_at - 3d'."
        time_zone:
          type: string
          description: "Time zone of a column with the type timestamp or date, such as Europe/Berlin. Default: UTC."
        fire_overdue:
          type: boolean
          description: "Also fire the rows that are overdue when the timer is added or changed, and have not fired. Each change has to ask for that. Default: false."
        max_overdue:
          type: string
          description: "A row that is more overdue than this when it is written is late, and does not fire by itself. An empty text means no limit. Default: '', but a new timer gets 7d."
        late_rows:
          type: string
          enum:
          - hold
          - skip
          description: "Whether a late row waits until you fire or dismiss it, or is skipped without an alert. Default: hold."
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. A timer has time_zone and key_spelling. Default: [], none."
        columns:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 1600
          description: "Columns of the main table, beside its primary key. Default: [], all that are published."
        with:
          type: array
          items:
            type: string
          minItems: 0
          maxItems: 32
          description: "Tables to join, each as 'TABLE[.TABLE...] [on COLUMN [= COLUMN], ...] [as NAME] [(COLUMN, ...)] [where CONDITION]'. Default: [], none."
      required:
      - table
      - due
      additionalProperties: false
    Trace:
      type: object
      properties:
        id:
          type: string
        stream:
          type: string
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        table:
          type:
          - string
          - "null"
        action:
          type: string
          enum:
          - insert
          - update
          - delete
          - truncate
          - read
          - message
          - gap
          - schema
        position:
          $ref: "#/components/schemas/CommitPosition"
        committed_at:
          type: string
          format: date-time
        appended_at:
          type: string
          format: date-time
        log_index:
          type: integer
          format: int64
          description: The Raft index of the entry that stored the event.
        batch:
          $ref: "#/components/schemas/TracedBatch"
        counts:
          type: object
          additionalProperties:
            type: integer
            format: int64
          description: "The number of groups in each state, before `state`, `after` and `limit` are applied."
        next:
          type:
          - string
          - "null"
          description: "Where the next request starts, or null at the end."
        groups:
          type: array
          items:
            $ref: "#/components/schemas/GroupVerdict"
      required:
      - id
      - stream
      - offset
      - table
      - action
      - position
      - committed_at
      - appended_at
      - log_index
      - batch
      - counts
      - next
      - groups
    TracedBatch:
      type: object
      properties:
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        events:
          type: integer
          format: int32
      required:
      - offset
      - events
    Transaction:
      type: object
      properties:
        commit_lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
        from:
          type: string
          pattern: "^[0-9]{16,19}$"
        to:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The offset after its last event.
        events:
          type: integer
          format: int64
        whole:
          type: boolean
          description: "False if retention has deleted its first events, or its last ones are not stored yet or were lost in a gap."
      required:
      - commit_lsn
      - from
      - to
      - events
      - whole
    TransactionPage:
      type: object
      properties:
        events:
          type: array
          items:
            $ref: "#/components/schemas/EventOrMessage"
        next:
          type:
          - string
          - "null"
          pattern: "^[0-9]{16,19}$"
          description: "Where the next request starts, or null at the end."
        scan:
          $ref: "#/components/schemas/Scan"
        transaction:
          $ref: "#/components/schemas/Transaction"
      required:
      - events
      - next
      - scan
      - transaction
    TransferLeaderRequest:
      type: object
      properties:
        to:
          type: string
      required:
      - to
      additionalProperties: false
    Transform:
      type: object
      description: "What a reader gets of each event, in at most 65,536 bytes. The rules name columns by table or pattern, and `format` or `body` sees their result. With one of these two, the message takes the place of the event and may be any JSON value."
      properties:
        include:
          type: object
          additionalProperties:
            type: array
            items:
              type: string
          description: Only these columns of these tables are shown.
        exclude:
          type: object
          additionalProperties:
            type: array
            items:
              type: string
          description: These columns are left out.
        mask:
          type: object
          additionalProperties:
            type: array
            items:
              type: string
          description: These columns have the value `***`.
        rename:
          type: object
          additionalProperties:
            type: object
            additionalProperties:
              type: string
          description: The new name of each column.
        context:
          anyOf:
          - type: object
            enum: []
          - type: array
            items:
              type: string
          - type: string
            enum: []
          - type: number
            enum: []
          - type: integer
            enum: []
          - type: boolean
          description: "Whether the context of a transaction is shown, or the names of its members that are."
        format:
          type: string
          enum:
          - native
          - row
          - cloudevents
          - debezium
          - debezium-schema
          - debezium-legacy
          - sequin
        body:
          type: string
          description: An expression that builds the whole message. It excludes `format`.
        allow_unknown:
          type: boolean
          description: Names that are not published give a warning instead of an error.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
    TransformError:
      type: object
      description: "Only if a reader's filter or transform has failed on the event. The action is then `error`, and the record is null."
      properties:
        code:
          type: string
          enum:
          - TRANSFORM_FAILED
          - FILTER_FAILED
        detail:
          type: string
      required:
      - code
      - detail
    TransformResult:
      type: object
      properties:
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        input:
          $ref: "#/components/schemas/Event"
        output:
          description: "The message, which may be any JSON value."
        error:
          type: string
          description: Why the transform has failed.
      required:
      - offset
      - input
    UnsavedEndpoint:
      type: object
      properties:
        url:
          type: string
          description: "URL of the endpoint, with http or https."
        method:
          type: string
          enum:
          - POST
          - PUT
          description: "Method of the requests. Default: POST."
        format:
          type: string
          enum:
          - native
          - cloudevents
          description: "cloudevents: each message is wrapped in a CloudEvent. Default: native."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time limit of a request, up to 1h. Default: 15s."
        batch_size:
          type: integer
          minimum: 1
          maximum: 100
          description: "Maximum number of events in a request, 1 to 100. Above 1 the body is an array. Default: 1."
        concurrency:
          type: integer
          minimum: 1
          maximum: 256
          description: "Maximum number of concurrent requests, 1 to 256. Default: 16."
        secret:
          type: string
          description: "Signing secret: whsec_ and 24 to 64 bytes in base64. A new webhook without one gets a random secret."
        headers:
          type: object
          maxProperties: 20
          additionalProperties:
            type:
            - string
            - "null"
          description: "Further header fields of each request. A change keeps those that it does not name, and null removes one. Default: {}."
        proxy:
          type:
          - string
          - "null"
          description: "URL of an HTTP proxy, or none. Without this, webhooks.proxy of the nodes applies."
        client_certificate:
          anyOf:
          - $ref: "#/components/schemas/CertificateWithKey"
          - type: "null"
        path:
          type:
          - string
          - "null"
          description: "Expression for a path that is appended to the URL, such as '/orders/' + record.id. Default: '', the URL as it is."
        event_headers:
          type:
          - object
          - "null"
          maxProperties: 20
          additionalProperties:
            type:
            - string
            - "null"
          description: "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}. Default: {}."
        envelope:
          type:
          - string
          - "null"
          enum:
          - auto
          - data
          - null
          description: "data: every body is an object with the array of messages in 'data', as in Sequin's batches. Default: auto, only batches of the format sequin have it."
      additionalProperties: false
      required:
      - url
    Unsettled:
      type: object
      properties:
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
        id:
          type:
          - string
          - "null"
          description: "Null, like `table` and `action`, if the event is not stored any more."
        table:
          type:
          - string
          - "null"
        action:
          type:
          - string
          - "null"
          enum:
          - insert
          - update
          - delete
          - truncate
          - read
          - message
          - gap
          - schema
          - null
        state:
          type: string
          enum:
          - in_flight
          - delayed
          - ready
          - dying
        delivery_count:
          type: integer
          format: int32
        first_delivered_at:
          type: string
          format: date-time
        last_delivered_at:
          type: string
          format: date-time
        replay:
          type: boolean
          description: "True if a replay has sent the message, and otherwise not present."
        redriven_from:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The number that the message had as a dead letter.
        ends_in:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "The remaining time of the lease or of the delay, by the clock of the cluster."
        ends_at:
          type: string
          format: date-time
          description: "The end of that time, estimated by the clock of the leader."
        last_error:
          type: string
          description: "The last `error` of a nack, or the last failure at a destination."
        event:
          $ref: "#/components/schemas/EventOrMessage"
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - offset
      - id
      - table
      - action
      - state
      - delivery_count
    UnsettledPage:
      type: object
      properties:
        messages:
          type: array
          items:
            $ref: "#/components/schemas/Unsettled"
          description: "Sorted by offset, with redriven and replayed messages last."
        next:
          type:
          - string
          - "null"
          pattern: "^[0-9]{16,19}$"
          description: "Where the next request starts, or null at the end."
      required:
      - messages
      - next
    UpdateSourceRequest:
      type: object
      properties:
        url:
          type: string
          description: "`postgresql://user:password@host:port/database?sslmode=require`, or another form that a provider shows."
        password:
          type: string
          description: "Takes precedence over that of the URL. It is stored encrypted, and no response or log has it."
        password_file:
          type: string
          description: "Instead of `password`: the name of a file in `node.secrets_dir` of each node."
        slot:
          type: string
          description: "Is adopted if it exists and is unused. The default is a new slot, `penstock_` and the source's name."
        publication:
          type: string
          description: The default is `penstock`.
        tables:
          type: array
          items:
            type: string
          maxItems: 1000
          description: "The tables that the source stores, each as `schema.table` or as a pattern such as `public.*`. The default is its whole publication."
        numeric:
          type:
          - string
          - "null"
          enum:
          - string
          - number
          - null
          description: Format of numeric values. A string keeps every digit in every parser. Null restores the default.
        bigint:
          type:
          - string
          - "null"
          enum:
          - number
          - text
          - safe
          - null
          description: "Format of bigint values. JavaScript rounds large numbers: text writes all values as strings, safe only those beyond 2^53. Null restores the default."
        large_values:
          type:
          - string
          - "null"
          enum:
          - omit
          - stop
          - null
          description: "What a change above 16 MiB does: omit leaves out its largest values, and stop stops the source. By default a new source omits them. Null restores the default."
        accept_decoding_bugs:
          type:
          - boolean
          - "null"
          description: "Accept an old minor release of Postgres, such as 16.8. It can silently lose changes, or stop sending them, when a publication or a table is altered beside an open transaction. It also accepts partitioned tables on Postgres 14, which can overlook a partition that is attached. Null restores the default."
        whole_rows:
          type:
          - boolean
          - "null"
          description: "Read from the table the large values that an update has left unchanged, which Postgres does not send. Null restores the default."
      additionalProperties: false
    UpdateStreamRequest:
      type: object
      properties:
        retention:
          anyOf:
          - $ref: "#/components/schemas/RetentionLimits"
          - type: "null"
          description: It must be given. Null keeps all events.
      additionalProperties: false
    VerificationRun:
      type: object
      properties:
        number:
          type: integer
          format: int64
        state:
          type: string
          enum:
          - running
          - equal
          - different
          - failed
          - canceled
          description: "`failed` means that no difference was found, but not everything was compared."
        repair:
          type: boolean
        partial:
          type: boolean
          description: Whether it covers only the tables that a migration has put in doubt.
        rate:
          type: integer
          format: int32
          description: "The most rows that it reads in a second, or 0."
        started_at:
          type: string
          format: date-time
        ended_at:
          type:
          - string
          - "null"
          format: date-time
        rows:
          type: integer
          format: int64
          description: The rows that it has read from the source.
        estimated_rows:
          type: integer
          format: int64
        missing:
          type: integer
          format: int64
        different:
          type: integer
          format: int64
        surplus:
          type: integer
          format: int64
        repaired:
          type: integer
          format: int64
        activity:
          type: string
          description: What it is doing.
        differences:
          type: array
          items:
            $ref: "#/components/schemas/RowDifference"
          description: "Up to 1,000 rows of each kind, when it has ended. Only the leader that has found them knows them."
        problems:
          type: array
          items:
            type: string
          description: "What was not compared or not repaired, and why."
        ignored_fields:
          type: array
          items:
            type: string
          description: "The fields that are not compared, because the body makes them of the event and not of the row."
        not_compared:
          type: array
          items:
            type: string
          description: "The columns and tables of the source that the copy lacks, and that do not count as differences."
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
      required:
      - number
      - state
      - repair
      - partial
      - rate
      - started_at
      - ended_at
      - rows
      - estimated_rows
      - missing
      - different
      - surplus
      - repaired
    VerifyRequest:
      type: object
      properties:
        repair:
          type: boolean
          description: "Also corrects the rows that differ, and deletes surplus ones. The default is `false`."
        rate:
          type: integer
          format: int32
          minimum: 0
          maximum: 10000000
          description: "The most rows to read in a second, or 0 for no limit. The default is the sink's `verify_rate`."
      additionalProperties: false
    WaitRequest:
      type: object
      properties:
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "How long the request waits, at most 1h. Proxies often allow only a minute. The default is `30s`."
        lsn:
          type: string
          pattern: "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$"
          description: "For a source on a standby: the position of the primary's WAL after your commit."
        cursor:
          type: string
          description: "From the error WAIT_TIMEOUT. It continues that wait, so that later commits do not count."
      additionalProperties: false
    Waited:
      type: object
      properties:
        group:
          type: string
        offset:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The group needs no event below this offset any more.
        warnings:
          type: array
          items:
            type: string
      required:
      - group
      - offset
      - warnings
    Webhook:
      type: object
      properties:
        name:
          type: string
        url:
          type: string
          description: "URL of the endpoint, with http or https."
        method:
          type: string
          enum:
          - POST
          - PUT
          description: Method of the requests.
        format:
          type: string
          enum:
          - native
          - cloudevents
          description: "cloudevents: each message is wrapped in a CloudEvent."
        timeout:
          type: string
          pattern: "^[0-9]+m?s$"
          description: "Time limit of a request, up to 1h."
        batch_size:
          type: integer
          minimum: 1
          maximum: 100
          description: "Maximum number of events in a request, 1 to 100. Above 1 the body is an array."
        concurrency:
          type: integer
          minimum: 1
          maximum: 256
          description: "Maximum number of concurrent requests, 1 to 256."
        path:
          type: string
          description: "Expression for a path that is appended to the URL, such as '/orders/' + record.id."
        event_headers:
          type: object
          maxProperties: 20
          additionalProperties:
            type:
            - string
            - "null"
          description: "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}."
        envelope:
          type: string
          enum:
          - auto
          - data
          description: "data: every body is an object with the array of messages in 'data', as in Sequin's batches."
        headers:
          type: array
          items:
            type: string
          description: The names of the further header fields.
        proxy:
          type:
          - string
          - "null"
          description: "The proxy without its credentials, or `none`. Null stands for that of the nodes."
        client_certificate:
          anyOf:
          - $ref: "#/components/schemas/ShownCertificate"
          - type: "null"
        reason:
          type:
          - string
          - "null"
          description: "Why it is disabled, or why nothing can be sent."
        transform:
          $ref: "#/components/schemas/Transform"
        kind:
          type: string
          enum:
          - group
          - queue
          - pulse
          - webhook
          - sink
          - archive
        abilities:
          type: array
          items:
            type: string
            enum:
            - receive
            - send
            - lease
            - seek
            - replay
            - end
            - filter
            - rows
            - delay
            - dead_letters
            - trim
            - hide_columns
            - reshape
            - backfill
          description: What a consumer of this kind can do. A request that needs another ability is refused.
        state:
          type: string
          enum:
          - active
          - paused
          - disabled
          - finished
          description: Only a webhook with an end can be `finished`.
        failing_since:
          type:
          - string
          - "null"
          format: date-time
          description: "The time since which all batches have failed, if that is a minute or more."
        paused_until:
          type:
          - string
          - "null"
          format: date-time
          description: "The end of a pause that the destination has asked for, or has caused by failing."
        stream:
          type: string
        ordering:
          type: string
          enum:
          - none
          - key
        backlog:
          type: integer
          format: int64
        backlog_unknown:
          type: boolean
          description: "True while too little of the stream has been counted, and otherwise not present. `backlog` is then a guess of at least 1."
        in_flight:
          type: integer
          format: int64
        delayed:
          type: integer
          format: int64
          description: The events that wait for their next attempt.
        dead_letters:
          type: integer
          format: int64
        accept:
          type: array
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: The limitations that it has accepted.
        warnings:
          type: array
          items:
            type: string
          description: "Sentences for people about parts of the filter that can never match, and about names that are not published."
        needs_full_identity:
          type: array
          items:
            type: string
          description: The tables that lack the old values which the warnings are about. `setFullIdentity` adds them.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
        secret:
          type: string
          description: "The signing secret of a webhook, if this request has made it."
        backfills:
          type: array
          items:
            type: integer
            format: int64
          description: The numbers of the backfills that the request has asked for.
        backfill_recipients:
          $ref: "#/components/schemas/BackfillRecipients"
      required:
      - name
      - url
      - method
      - format
      - timeout
      - batch_size
      - concurrency
      - headers
      - proxy
      - client_certificate
      - reason
      - kind
      - abilities
      - state
      - failing_since
      - paused_until
      - stream
      - ordering
      - backlog
      - in_flight
      - delayed
      - dead_letters
    WebhookAttempt:
      type: object
      properties:
        at:
          type: string
          format: date-time
        events:
          type: array
          items:
            type: string
          description: The ids of its events.
        delivery_count:
          type: integer
          format: int32
          description: "The deliveries of the first event, including this one."
        failed:
          type: integer
          format: int32
          description: The number of events that were not acknowledged.
        status:
          type:
          - integer
          - "null"
          format: int32
          description: "The status of a webhook's response, if there was one."
        took:
          type: string
          pattern: "^[0-9]+m?s$"
        body:
          type: string
          description: The beginning of that response's body.
        headers:
          type: object
          additionalProperties:
            type: string
          description: The header fields that explain that response.
        withheld:
          type: array
          items:
            type: string
          description: The members that the API key may not see. Missing if there are none.
        failure:
          type:
          - string
          - "null"
          description: "Why there was no response, or why its body could not be read."
      required:
      - at
      - events
      - delivery_count
      - failed
      - status
      - took
      - body
      - failure
    WebhookAttempts:
      type: object
      properties:
        attempts:
          type: array
          items:
            $ref: "#/components/schemas/WebhookAttempt"
      required:
      - attempts
    WebhookChange:
      type: object
      properties:
        filter:
          $ref: "#/components/schemas/Filter"
          description: "Changes the parts of the filter that it names. An empty part removes that part, and `{}` removes the whole filter."
        ordering:
          type: string
          enum:
          - none
          - key
          description: "`key` switches on the order of a group or a webhook, which keeps its messages. It cannot be switched off."
        url:
          type: string
          description: "URL of the endpoint, with http or https."
        method:
          type: string
          enum:
          - POST
          - PUT
          description: Method of the requests.
        format:
          type: string
          enum:
          - native
          - cloudevents
          description: "cloudevents: each message is wrapped in a CloudEvent."
        timeout:
          $ref: "#/components/schemas/DurationInput"
          description: "Time limit of a request, up to 1h."
        batch_size:
          type: integer
          minimum: 1
          maximum: 100
          description: "Maximum number of events in a request, 1 to 100. Above 1 the body is an array."
        concurrency:
          type: integer
          minimum: 1
          maximum: 256
          description: "Maximum number of concurrent requests, 1 to 256."
        secret:
          type: string
          description: "Signing secret: whsec_ and 24 to 64 bytes in base64. A new webhook without one gets a random secret."
        headers:
          type: object
          maxProperties: 20
          additionalProperties:
            type:
            - string
            - "null"
          description: "Further header fields of each request. A change keeps those that it does not name, and null removes one."
        proxy:
          type:
          - string
          - "null"
          description: "URL of an HTTP proxy, or none. Without this, webhooks.proxy of the nodes applies."
        client_certificate:
          anyOf:
          - $ref: "#/components/schemas/CertificateWithKey"
          - type: "null"
        path:
          type:
          - string
          - "null"
          description: "Expression for a path that is appended to the URL, such as '/orders/' + record.id. Null restores the default."
        event_headers:
          type:
          - object
          - "null"
          maxProperties: 20
          additionalProperties:
            type:
            - string
            - "null"
          description: "Header fields with an expression for each value, such as {\"idempotency-key\":\"id\"}. Null restores the default."
        envelope:
          type:
          - string
          - "null"
          enum:
          - auto
          - data
          - null
          description: "data: every body is an object with the array of messages in 'data', as in Sequin's batches. Null restores the default."
        delay:
          $ref: "#/components/schemas/DurationInput"
          description: "Time for which each event is hidden before its first delivery, at most 12h."
        max_deliveries:
          type: integer
          minimum: 0
          maximum: 2147483647
          description: Failed deliveries after which a message becomes a dead letter.
        dead_letter_group:
          type: string
          description: Group of the same stream that receives the dead letters as messages.
        mode:
          type: string
          enum:
          - changes
          - rows
          description: "rows: deliver only the newest version of a row, and no deletes."
        retention:
          type: string
          enum:
          - trim
          - hold
          description: "hold: retention keeps the events that this group has not acknowledged."
        transform:
          anyOf:
          - $ref: "#/components/schemas/Transform"
          - type: "null"
          description: "Columns to include, exclude, mask or rename, and the format or body of each message. Null restores the default."
        remove_unmatched:
          type:
          - boolean
          - "null"
          description: "Deliver a delete for a row that leaves the filter or is deleted. If it is not set, only sinks that keep rows do so. Null restores the default."
        hide_unmatched:
          type:
          - boolean
          - "null"
          description: "Leave out the old values of a row that enters the filter, except those that the filter compares. A new condition sets it to true. Null restores the default."
        backoff:
          anyOf:
          - $ref: "#/components/schemas/DurationInput"
          - type: "null"
          description: "Time for which a message is hidden after its first failed delivery, at most 12h. It doubles with each further failure. Null restores the default."
        max_backoff:
          anyOf:
          - $ref: "#/components/schemas/DurationInput"
          - type: "null"
          description: "Time beyond which the setting backoff does not double, at most 12h. Null restores the default."
        max_rate:
          type:
          - number
          - "null"
          minimum: 0
          maximum: 1000000
          description: "Messages that are delivered in a second, including retries. 0.5 is one message in two seconds. Null restores the default."
        max_in_flight:
          type:
          - integer
          - "null"
          minimum: 0
          maximum: 100000
          description: Messages that may be leased at a time. A receive waits while that many are. Null restores the default.
        accept:
          type:
          - array
          - "null"
          items:
            type: string
            enum:
            - missing_old_values
            - missing_large_values
            - shared_backfill
            - unknown_names
            - missed_events
            - unordered_tables
            - shared_target
            - unordered_destination
            - destination_rules
            - time_zone
            - hidden_action
            - key_spelling
            - unanswered_tables
          description: "Limitations to accept, for which it is otherwise refused. Each covers only the causes that are there when it is given: missing_old_values, missing_large_values, shared_backfill, unknown_names, missed_events, unordered_tables, shared_target, unordered_destination, destination_rules, time_zone, hidden_action, key_spelling, unanswered_tables. Null restores the default."
      additionalProperties: false
    Webhooks:
      type: object
      properties:
        webhooks:
          type: array
          items:
            $ref: "#/components/schemas/Webhook"
      required:
      - webhooks
    WorkerLag:
      type: object
      properties:
        kind:
          type: string
          enum:
          - source
          - backfill
          - group
          - webhook
          - sink
          - documents
          - timer
          - fill
          - replay
        name:
          type: string
          description: "For a backfill its source and its number, such as `main/3`."
        lag_seconds:
          type: number
          description: "The age of the oldest work that is due and not done, or 0."
      required:
      - kind
      - name
      - lag_seconds
    WrittenFile:
      type: object
      description: The range that an archive has written. Its attempts list no `events`.
      properties:
        name:
          type: string
          description: "The file with the events, below the target."
        start:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The first offset.
        until:
          type: string
          pattern: "^[0-9]{16,19}$"
          description: The offset after the last event.
        events:
          type: integer
          format: int64
        bytes:
          type: integer
          format: int64
          description: The size of the file and its index.
      required:
      - name
      - start
      - until
      - events
      - bytes
