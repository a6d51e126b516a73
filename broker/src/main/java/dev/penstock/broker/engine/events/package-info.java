/**
 * Events as clients see them: reads them from the log and renders them.
 *
 * <p>Every protocol, sink and listing gets the values of an event from {@code EventRenderer.render}, so that is the one
 * place that can change their shape. Whatever shows the events of a group gets its renderer from
 * {@code EventRenderer.forGroup}. For a transform, {@code ColumnRewriter} rewrites the stored fragments without parsing
 * their values, and the {@code MessageShape} makes the message of the result. If that fails, {@code GrantResponder}
 * commits a {@code Reject} before the other messages of the grant go out. {@code GrantedValues} shows the filter of a
 * token's holder the rewritten fragments.
 */
@NullMarked
package dev.penstock.broker.engine.events;

import org.jspecify.annotations.NullMarked;
