import java.util.List;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.*;
import org.openapitools.client.model.*;

/** Uses the client that OpenAPI Generator makes for Java. The table orders has one row, with the note 'generated'. */
class Program {

    private static final ApiClient CLIENT = new ApiClient();

    public static void main(String[] arguments) throws ApiException {
        CLIENT.updateBaseUri(System.getenv("PENSTOCK_URL").split(",")[0]);
        CLIENT.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + System.getenv("PENSTOCK_TOKEN")));
        GroupsApi groups = new GroupsApi(CLIENT);
        StreamsApi streams = new StreamsApi(CLIENT);

        expect("main", groups.createGroup(new NewGroup().name("java")).getStream());
        expect("60s", groups.updateGroup("java", new GroupChange().visibilityTimeout("1m")).getVisibilityTimeout());
        expect("java", groups.describeGroup("java").getName());

        Event event = CLIENT.getObjectMapper().convertValue(consume("java-native", null), Event.class);
        expect("orders", event.getMetadata().getTable());
        Object row = consume("java-row", new Transform().format(Transform.FormatEnum.ROW));
        expect("generated", ((Map<?, ?>) row).get("note"));
        expect("generated", consume("java-text", new Transform().body("record.note")));

        expect("main", streams.listStreams().getStreams().get(0).getName());
        var page = streams.describeStreamWithHttpInfo("main", "-1", "long-poll", null, null, null, null, null, null, null, null, null, null, null);
        expect(true, page.getData() instanceof List);
        expect(1, page.getHeaders().get("stream-next-offset").size());
        var ofOrders = new CreateStreamTokenRequest().filter(new Filter().tables(List.of("public.orders")));
        expect(false, streams.createStreamToken("main", ofOrders).getToken().isEmpty());
        expect(3, new NodeApi(CLIENT).describeCluster().getNodes().size());
        try {
            groups.describeGroup("no-such-group");
            throw new AssertionError("expected a refusal");
        } catch (ApiException refused) {
            expect(404, refused.getCode());
        }
    }

    private static Object consume(String group, Transform transform) throws ApiException {
        Filter filter = new Filter().tables(List.of("public.orders")).where("record.note == 'generated'");
        new GroupsApi(CLIENT).createGroup(new NewGroup().name(group).start("earliest").filter(filter).transform(transform));
        MessagesApi messages = new MessagesApi(CLIENT);
        Message message = messages.receiveMessages(group, new ReceiveMessagesRequest().wait("20s")).getMessages().get(0);
        AckMessagesRequest ack = new AckMessagesRequest().receipts(List.of(message.getReceipt()));
        expect(true, messages.ackMessages(group, ack).getResults().get(0).getOk());
        return message.getEvent();
    }

    private static void expect(Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError("expected " + expected + ", but got " + actual);
        }
    }
}
