package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.text.DidYouMean;
import dev.penstock.base.text.Excerpt;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.features.documents.api.DocumentResources;
import dev.penstock.broker.features.documents.api.TimerResources;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.types.SinkTypes;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A quadratic reader needs minutes for these texts, and a recursive one overflows its stack. */
@Tag("slow")
class LongValuesTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int REPEATS = 200_000;
    private static final List<String> TEXTS = Stream.of("", "v = '", "https://h/", "postgresql://u@h/d?")
            .flatMap(start -> Stream.of("\\'", "\"", "(", "/", "0", " ", "a.", "a,", "@")
                    .map(piece -> start + piece.repeat(REPEATS) + "x"))
            .toList();

    @Test
    void shouldReadOrRefuseEachSettingQuickly() {
        List<Setting<?>> settings = new ArrayList<>(GroupSettings.ALL);
        settings.addAll(CaptureSettings.ALL);
        settings.addAll(TimerResources.DEFINITION.members(Member.object()));
        settings.addAll(DocumentResources.DEFINITION.members(Member.object()));
        SinkTypes.ALL.forEach(type -> settings.addAll(type.allSettings()));

        for (Setting<?> setting : settings.stream().distinct().toList()) {
            for (String text : TEXTS) {
                List<JsonNode> values =
                        List.of(TextNode.valueOf(text), Member.array(List.of(text)), Member.object(Map.of(text, text)));

                assertThat(processorTime(() -> values.forEach(value -> read(setting, value))))
                        .as("%s: %s", setting.name(), Excerpt.of(text))
                        .isLessThan(LIMIT);
            }
        }
    }

    /** Unlike the time on a clock, this does not grow on a busy machine. */
    private static Duration processorTime(Runnable work) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadCpuTime();
        work.run();
        return Duration.ofNanos(threads.getCurrentThreadCpuTime() - before);
    }

    private static void read(Setting<?> setting, JsonNode value) {
        try {
            Object unused = setting.type().reader().apply(value, setting.name());
        } catch (IllegalArgumentException | Refused | HttpFailure refused) {
            assertThat(refused.getMessage()).isNotEmpty();
        }
    }

    @Test
    void shouldSuggestNothingForAHugeWord() {
        List<String> known = Collections.nCopies(1_000, "a".repeat(60));

        Duration taken = processorTime(() -> assertThat(DidYouMean.nearest("a".repeat(REPEATS), known, name -> name))
                .isEmpty());

        assertThat(taken).isLessThan(LIMIT);
    }
}
