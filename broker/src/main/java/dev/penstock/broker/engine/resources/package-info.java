/**
 * What a feature implements to take part in resource files. A {@link dev.penstock.broker.engine.resources.ResourceDefinition}
 * lists the members of a kind of resource, and a {@link dev.penstock.broker.engine.resources.ResourceStore} reads, checks and writes
 * such resources. The feature {@code resources} plans with these two interfaces, and knows no other feature.
 */
@NullMarked
package dev.penstock.broker.engine.resources;

import org.jspecify.annotations.NullMarked;
