/**
 * Reads a resource file, compares it with the cluster, and orders the changes. Each kind of resource is defined, checked and written
 * by its own feature, behind the interfaces of {@code engine.resources}.
 */
@NullMarked
package dev.penstock.broker.features.resources;

import org.jspecify.annotations.NullMarked;
