/** Keeps indexes of Elasticsearch, OpenSearch, Meilisearch and Typesense equal to tables, over plain HTTP. */
@NullMarked
package dev.penstock.broker.features.destinations.search;

import org.jspecify.annotations.NullMarked;
