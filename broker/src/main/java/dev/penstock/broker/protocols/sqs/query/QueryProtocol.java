package dev.penstock.broker.protocols.sqs.query;

import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.PercentCoding;
import dev.penstock.broker.http.Request;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.Translation;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * SQS' older protocol: the operation and its members as parameters of a form or a query, XML back, or JSON to who accepts that. The one layer between
 * it and the operations, which know AWS JSON only. Stateless.
 */
public final class QueryProtocol implements Translation {

    private static final String TARGET_PREFIX = "AmazonSQS.";
    private static final String FORM_CONTENT = "application/x-www-form-urlencoded";

    private static final String JSON = "application/json";
    private static final Set<String> XML = Set.of("text/xml", "application/xml", "text/*", "*/*");

    /**
     * A form, or a query that names an action or, as every client does, the version of the protocol. A body without a type is a
     * form.
     */
    @Override
    public boolean speaks(RequestHead head) {
        boolean post = head.method().equals("POST");
        if (!post && !head.method().equals("GET")) {
            return false;
        }
        return (post && hasForm(head)) || hasParameter(head, "Action") || hasParameter(head, "Version");
    }

    private static boolean hasForm(RequestHead head) {
        Headers headers = head.headers();
        Optional<String> type = headers.first("Content-Type");
        return type.isPresent()
                ? mediaType(type.get()).equals(FORM_CONTENT)
                : headers.first("Transfer-Encoding").isPresent()
                        || !headers.first("Content-Length").orElse("0").equals("0");
    }

    private static String mediaType(String text) {
        return text.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    /** The first of the accepted types that there is decides; XML where there is none. */
    private static boolean wantsJson(RequestHead head) {
        return head.headers().all("Accept").stream()
                .flatMap(types -> Stream.of(types.split(",")))
                .map(QueryProtocol::mediaType)
                .filter(type -> type.equals(JSON) || XML.contains(type))
                .findFirst()
                .filter(JSON::equals)
                .isPresent();
    }

    private static boolean hasParameter(RequestHead head, String name) {
        String query = head.rawQuery();
        return query.startsWith(name + "=") || query.contains("&" + name + "=");
    }

    @Override
    public Request operation(Request request) {
        QueryParameters parameters = QueryParameters.of(request, hasForm(request.head()));
        String action = parameters
                .text("Action")
                .filter(text -> !text.isEmpty())
                .orElseThrow(() ->
                        new SqsFailure(SqsError.MISSING_ACTION, "The request must contain the parameter Action."));
        List<Headers.Header> fields = new ArrayList<>(request.headers().fields());
        fields.add(new Headers.Header("X-Amz-Target", TARGET_PREFIX + action));
        RequestHead head =
                new RequestHead("POST", request.head().target(), request.head().http11(), new Headers(fields));
        String path = PercentCoding.decode(request.head().rawPath());
        byte[] body = Json.bytes(out -> out.writeTree(QueryRequest.object(action, parameters, path)));
        return new Request(head, body, request.secure());
    }

    @Override
    public Response respond(RequestHead head, String target, Response response) {
        String operation = target.startsWith(TARGET_PREFIX) ? target.substring(TARGET_PREFIX.length()) : "";
        return QueryResponse.of(operation, response, wantsJson(head));
    }

    @Override
    public ErrorForm form(RequestHead head) {
        return new QueryForm(this, head);
    }
}
