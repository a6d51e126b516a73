"""Uses the client that OpenAPI Generator makes for Python. The table orders has one row, with the note 'generated'."""

import os

import openapi_client as api

configuration = api.Configuration(host=os.environ["PENSTOCK_URL"].split(",")[0], access_token=os.environ["PENSTOCK_TOKEN"])
client = api.ApiClient(configuration)
groups, messages, streams = api.GroupsApi(client), api.MessagesApi(client), api.StreamsApi(client)
NOWHERE = os.environ["PENSTOCK_URL"].split(",")[0] + "/nowhere"


def create(name, **more):
    selected = {"tables": ["public.orders"], "where": "record.note == 'generated'"}
    groups.create_group({"name": name, "start": "earliest", "filter": selected, **more})
    return name


def receive(group):
    return messages.receive_messages(group, {"wait": "20s"}).messages[0]


def consume(name, transform):
    message = receive(create(name, transform=transform))
    assert messages.ack_messages(name, {"receipts": [message.receipt]}).results[0].ok
    return message.event


assert groups.create_group(api.NewGroup(name="python")).stream == "main"
assert groups.update_group("python", api.GroupChange(visibility_timeout="1m")).visibility_timeout == "60s"
assert groups.update_group("python", api.GroupChange(max_deliveries=3)).visibility_timeout == "60s"
assert groups.pause_group("python").state == "paused"

event = api.Event.from_dict(consume("python-native", {"format": "native", "context": False}))
assert event.metadata.table == "orders"
assert consume("python-row", {"format": "row"})["note"] == "generated"
assert consume("python-text", {"body": "record.note"}) == "generated"
assert consume("python-list", {"body": "[record.note, 1]"}) == ["generated", 1]

held = create("python-held", start={"offset": event.offset}, transform={"format": "row"})
receive(held)
assert groups.describe_group(held).in_flight == 1
assert groups.inspect_messages(held, events=True).actual_instance.messages[0].event["note"] == "generated"
assert api.DeadLettersApi(client).list_dead_letters(held).dead_letters == []
assert held in [group.name for group in groups.list_groups().groups]
sequin = api.SequinApi(client).sequin_consumer_receive(create("python-sequin"), {"wait_for": "20s"})
assert api.SequinMessage.from_dict(sequin.data[0].data).record["note"] == "generated"

assert streams.list_streams().streams[0].name == "main"
assert streams.describe_stream("main")["name"] == "main"
assert streams.read_events("main", offset=event.offset, wait="20s").events[0]["id"] == event.id
assert streams.trace_event("main", event.offset).id == event.id

webhooks = api.WebhooksApi(client)
assert webhooks.create_webhook({"name": "python-hook", "url": NOWHERE, "filter": {"tables": ["*.*"]}}).secret
assert webhooks.list_webhooks().webhooks[0].name == "python-hook"
sinks = api.SinksApi(client)
assert "kafka" in [kind.name for kind in sinks.list_sink_types().types]
sink = api.NewSink.from_dict({"name": "python-sink", "type": "webhook", "url": NOWHERE, "filter": {"tables": ["*.*"]}})
assert sinks.create_sink(sink).type == "webhook"
assert sinks.show_sink("python-sink").stream == "main"

sources, node, keys = api.SourcesApi(client), api.NodeApi(client), api.KeysApi(client)
assert sources.list_sources().sources[0].name == "main"
assert "public.orders" in [table.name for table in sources.list_tables_of_source("main").tables]
assert len(node.describe_cluster().nodes) == 3
assert node.list_alerts().node
assert keys.create_key({"scopes": ["view"]}).id in [key.id for key in keys.list_keys().keys]
assert keys.list_audit().entries

try:
    groups.describe_group("no-such-group")
    raise AssertionError("expected a refusal")
except api.ApiException as refused:
    assert refused.data.code == "UNKNOWN_GROUP"
