package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A browser with the filter of a reader. It has a token with the defaults, and makes another one for each later request. One thread. */
final class Page {

    final List<JsonNode> events = new ArrayList<>();
    final long lastChangeBefore;

    private final Api api;
    private final String stream;
    private final Wish wish;
    private String token;
    private String position = "-1";

    private Page(Api api, String stream, Wish wish, String token, long lastChangeBefore) {
        this.api = api;
        this.stream = stream;
        this.wish = wish;
        this.token = token;
        this.lastChangeBefore = lastChangeBefore;
    }

    /** Returns nothing if the token is refused. */
    static Optional<Page> open(Api api, String stream, Wish wish, long lastChange) throws IOException {
        Optional<Page> page = token(api, stream, wish).map(token -> new Page(api, stream, wish, token, lastChange));
        if (page.isPresent()) {
            page.get().read();
        }
        return page;
    }

    private static Optional<String> token(Api api, String stream, Wish wish) throws IOException {
        Api.Response response =
                api.send("POST", "streams/" + stream + "/tokens", Map.of("filter", wish.filter(), "expires_in", "1h"));
        return Optional.ofNullable(response.body().path("token").textValue());
    }

    /** After a migration the filter may be refused, and the page then keeps its token. */
    void renew() throws IOException {
        token = token(api, stream, wish).orElse(token);
        read();
    }

    private void read() throws IOException {
        HttpResponse<String> response;
        do {
            response = api.getAs(Optional.empty(), "streams/" + stream + "?offset=" + position + "&token=" + token);
            Api.JSON.readTree(response.body()).forEach(events::add);
            position = response.headers().firstValue("Stream-Next-Offset").orElseThrow();
        } while (response.headers().firstValue("Stream-Up-To-Date").isEmpty());
    }
}
