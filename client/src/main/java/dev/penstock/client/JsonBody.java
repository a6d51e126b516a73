package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Bodies of responses that differ from the records for callers. */
final class JsonBody {

    private JsonBody() {}

    /** @param ackResults null if the receive had no receipts to acknowledge */
    record Received(
            @Nullable List<Message> messages,
            @Nullable List<Result> ackResults,
            int withheld,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> lanes) {
        @Override
        public List<Message> messages() {
            return messages == null ? List.of() : messages;
        }

        List<ItemResult> results() {
            return itemResults(ackResults);
        }
    }

    /** @param messages null if the response is an error */
    record Streamed(
            @JsonDeserialize(using = CompactForm.class) @Nullable
            List<Message> messages,

            int withheld,
            int largestMax,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> lanes) {

        dev.penstock.client.Received received() throws IOException {
            if (messages == null) {
                throw new IOException("the node has refused the receive");
            }
            return new dev.penstock.client.Received(messages, List.of(), 0, withheld, lanes);
        }
    }

    record Settled(@Nullable List<Result> results) {
        List<ItemResult> items() {
            return itemResults(results);
        }
    }

    record FeatureLevel(int featureLevel) {}

    record Result(boolean ok, @Nullable String error) {}

    private static List<ItemResult> itemResults(@Nullable List<Result> results) {
        return results == null
                ? List.of()
                : results.stream()
                        .map(result -> new ItemResult(result.ok(), result.error() == null ? "" : result.error()))
                        .toList();
    }
}
