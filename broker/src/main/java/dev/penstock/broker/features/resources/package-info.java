/** Decides which changes give a cluster the resources of a file. Nothing here reads a file, the state or a clock. */
@NullMarked
package dev.penstock.broker.features.resources;

import org.jspecify.annotations.NullMarked;
