package dev.penstock.cluster.demo;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.StartAt;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;

/**
 * The group that the consumer of the README reads. It may stay unread, because the demo's stream keeps all events anyway. Its name is not that
 * of the manual's first group, which people and their scripts create on a demo.
 */
final class VisitorGroup {
    static final String NAME = "your-service";

    private VisitorGroup() {}

    static void create(Demo.Parts demo) throws IOException {
        PenstockClient client =
                new PenstockClient(demo.clientUrl(), demo.state().key().token());
        try {
            client.createGroup(GroupSpec.named(NAME)
                    .on(Demo.STREAM)
                    .ofTables(List.of("public.orders"))
                    .from(StartAt.earliest()));
        } catch (PenstockException e) {
            // With --data-dir, the user may have given the group other settings, which stay.
            if (e.status() != HttpURLConnection.HTTP_CONFLICT) {
                throw new IOException("cannot create the group " + NAME + ": " + e.getMessage(), e);
            }
        }
    }
}
