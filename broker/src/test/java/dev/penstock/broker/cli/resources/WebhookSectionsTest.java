package dev.penstock.broker.cli.resources;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebhookSectionsTest {

    @Test
    void shouldKeepAWebhookWhoseEntryMovesBetweenTheSections(@TempDir Path home) throws IOException {
        try (ResourceNode node = new ResourceNode(home)) {
            node.apply(
                    "sinks: [{name: hook, filter: {tables: ['*.*']}, type: webhook, url: 'https://example.com/', headers: {a: one, b: two}}]");
            node.assertUnchangedBy(
                    "{sinks: [], webhooks: [{name: hook, filter: {tables: ['*.*']}, url: 'https://example.com/', headers: {a: one, b: two}}]}");

            node.apply(
                    "webhooks: [{name: hook, filter: {tables: ['*.*']}, url: 'https://example.com/', headers: {b: two}}]");
            node.assertUnchangedBy(
                    "sinks: [{name: hook, filter: {tables: ['*.*']}, type: webhook, url: 'https://example.com/', headers: {b: two}}]");
        }
    }
}
