/**
 * Binds the records of the API to JSON, and describes them as JSON Schema. The component {@code createdAt} is the member {@code
 * created_at}, unless {@code @JsonProperty} names it. A schema has the name of its record, unless {@code @JsonTypeName} names it.
 *
 * <table>
 *   <caption>When a member is present</caption>
 *   <tr><th>Component<th>In a request<th>In a response
 *   <tr><td>{@code T}<td>required, unless it has a {@link Default}<td>always present
 *   <tr><td>{@code Optional<T>}<td>empty if it is missing or null<td>left out if it is empty
 *   <tr><td>{@code @Nullable T}<td>null if it is missing or null<td>always present, and may be null
 *   <tr><td>{@link Patch}<td>tells a missing member from null<td>left out, null or a value
 *   <tr><td>{@code @JsonInclude(NON_EMPTY)} list or map<td>empty if it is missing or null<td>left out if it is empty
 *   <tr><td>{@code @JsonUnwrapped T}<td>its members stand in the outer object<td>the same; null has no members
 * </table>
 *
 * <p>A value is a record, a list, a map with strings as keys, an enum (in lower case), one of the types in {@link Scalars}, or
 * has a {@link Codec}. The constructor of a record checks what the annotations cannot say, and throws {@code HttpFailure}. A
 * record is inspected when it is first used, so that a node starts without that work.
 */
@NullMarked
package dev.penstock.broker.http.bind;

import org.jspecify.annotations.NullMarked;
