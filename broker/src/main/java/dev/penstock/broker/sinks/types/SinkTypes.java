package dev.penstock.broker.sinks.types;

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
