package dev.penstock.broker.http.auth;

import dev.penstock.broker.expressions.transforms.Transform;
import dev.penstock.storage.model.EventFilter;
import java.time.Instant;

/**
 * Leave to follow one stream for a while.
 *
 * @param filter of the events that may be seen
 * @param transform what may be seen of each event
 */
public record StreamToken(String stream, EventFilter filter, Transform transform, Instant expires) {}
