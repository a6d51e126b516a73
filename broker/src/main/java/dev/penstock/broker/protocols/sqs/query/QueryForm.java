package dev.penstock.broker.protocols.sqs.query;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Authenticator;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.Translation;
import dev.penstock.broker.protocols.sqs.SqsForm;

/** Errors of the Query protocol: those of AWS JSON, translated. Stateless. */
final class QueryForm implements ErrorForm {

    private final ErrorForm operations = new SqsForm();
    private final Translation translation;
    private final RequestHead head;

    /** @param head of the request */
    QueryForm(Translation translation, RequestHead head) {
        this.translation = translation;
        this.head = head;
    }

    @Override
    public boolean knows(Throwable failure) {
        return operations.knows(failure);
    }

    @Override
    public Response renderAny(Throwable failure, String requestId) {
        return translation.respond(head, "", operations.renderAny(failure, requestId));
    }

    @Override
    public Response render(HttpFailure failure, String requestId) {
        return translation.respond(head, "", operations.render(failure, requestId));
    }

    @Override
    public Response denied(Authenticator.Denied denied, String requestId) {
        return translation.respond(head, "", operations.denied(denied, requestId));
    }
}
