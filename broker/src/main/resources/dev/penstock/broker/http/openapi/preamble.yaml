# The parts of the OpenAPI document that no route declares. OpenApi adds the tags, the paths and the schemas.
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

    Every answer to a request with an API key has the header `penstock-node`, the id of the node that answers, and `penstock-leader`, that of the leader,
    unless the node knows none. A client with the URLs of several nodes can send requests about groups to the leader's, which saves a hop.
  license: { name: Apache-2.0, identifier: Apache-2.0 }
servers:
  - url: /
    description: Any node
tags: []
paths: {}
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
      description: Token from `POST /v1/streams/{stream}/tokens`, for browsers, because `EventSource` cannot send headers.
  headers:
    LogIndex:
      description: The index in the cluster's log at which the request was decided, if it has one.
      schema: { type: string }
