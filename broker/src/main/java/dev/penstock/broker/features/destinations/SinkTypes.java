package dev.penstock.broker.features.destinations;

import dev.penstock.broker.features.destinations.kafka.KafkaSinkType;
import dev.penstock.broker.features.destinations.postgres.PostgresSinkType;
import dev.penstock.broker.features.destinations.search.SearchType;
import dev.penstock.broker.features.destinations.types.SinkType;
import java.util.List;

/** Lists the types of sinks. */
public final class SinkTypes {

    /** The console and the command line offer them in this order. */
    public static final List<SinkType> ALL = List.of(
            new KafkaSinkType(),
            new PostgresSinkType(),
            SearchType.ELASTICSEARCH,
            SearchType.OPENSEARCH,
            SearchType.MEILISEARCH,
            SearchType.TYPESENSE);

    private SinkTypes() {}
}
