package dev.penstock.broker.features.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DocumentRequestTest {

    @Test
    void shouldKeepTheReleasedTextAndReadItBack() {
        DocumentRequest request = timer(" paid is null ")
                .changedBy(
                        SettingValues.of(TimerSettings.ALL, Map.of("with", List.of("b", "a"), "max_overdue", "24h")));

        DocumentDefinition stored = request.stored("t", tree(request));

        assertThat(stored.request()).isEqualTo("{\"with\":[\"a\",\"b\"],\"where\":\"paid is null\"}");
        assertThat(DocumentRequest.of(stored)).isEqualTo(request);
    }

    private static DocumentRequest timer(String where) {
        return DocumentRequest.ofTimer(
                SettingValues.of(TimerSettings.ALL, Map.of("table", "t", "due", "at", "where", where)));
    }

    private static DocumentTree tree(DocumentRequest request) {
        return DocumentTree.root(request.root(), List.of(), List.of())
                .timed(TimerSettings.condition(request.where()), request.timer().orElseThrow());
    }
}
