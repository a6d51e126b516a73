package dev.penstock.client;

import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** Reports each piece of a body to the watch of its node, so that a large response on a slow line does not count as silence. */
record HeardBody<T>(BodySubscriber<T> body, NodeWatch watch) implements BodySubscriber<T> {

    @Override
    public CompletionStage<T> getBody() {
        return body.getBody();
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        watch.heard();
        body.onSubscribe(subscription);
    }

    @Override
    public void onNext(List<ByteBuffer> piece) {
        watch.heard();
        body.onNext(piece);
    }

    @Override
    public void onError(Throwable failure) {
        body.onError(failure);
    }

    @Override
    public void onComplete() {
        body.onComplete();
    }
}
