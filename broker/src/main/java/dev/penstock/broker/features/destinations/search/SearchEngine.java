package dev.penstock.broker.features.destinations.search;

import dev.penstock.sinks.Sink;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The kinds of search server. This is the way into the package. */
public enum SearchEngine {
    /** Also OpenSearch. */
    ELASTICSEARCH,
    MEILISEARCH,
    TYPESENSE;

    /** Returns a sink that is not open. Its calls block, and it takes one batch at a time. */
    public Sink sink(SearchSettings settings, SearchHttp http) {
        return sink(settings, http, System::nanoTime);
    }

    Sink sink(SearchSettings settings, SearchHttp http, LongSupplier nanoClock) {
        SearchSettings.Credentials credentials = settings.credentials();
        Api api = switch (this) {
            case ELASTICSEARCH ->
                new Api(settings, Elasticsearch.headers(credentials), Elasticsearch.STATUSES, http, nanoClock);
            case MEILISEARCH ->
                new Api(settings, Meilisearch.headers(credentials), Meilisearch.STATUSES, http, nanoClock);
            case TYPESENSE -> new Api(settings, Typesense.headers(credentials), Typesense.STATUSES, http, nanoClock);
        };
        SearchServer server = switch (this) {
            case ELASTICSEARCH -> new Elasticsearch(api);
            case MEILISEARCH -> new Meilisearch(api);
            case TYPESENSE -> new Typesense(api);
        };
        return new SearchSink(api, server, new EventChanges(settings.mapping(), names()));
    }

    /** Returns the rule for the names of indexes, in words, if this name breaks it. */
    public Optional<String> ruleBrokenBy(String index) {
        return names().isIndex().test(index) ? Optional.empty() : Optional.of(names().indexRule());
    }

    Names names() {
        return switch (this) {
            case ELASTICSEARCH -> Names.ELASTICSEARCH;
            case MEILISEARCH -> Names.MEILISEARCH;
            case TYPESENSE -> Names.TYPESENSE;
        };
    }
}
