/** What a node measures, in Prometheus' format. Micrometer is seen here only; the page docs/reference/metrics.md is generated. */
@NullMarked
package dev.penstock.broker.node.metrics;

import org.jspecify.annotations.NullMarked;
