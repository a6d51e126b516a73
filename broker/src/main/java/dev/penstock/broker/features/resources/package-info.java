/**
 * Reads a resource file, compares it with the cluster, and orders the changes. Each kind of resource is defined, checked and written
 * by its own feature, behind the interfaces of {@code engine.resources}.
 *
 * <p>The command line replaces the references to variables and files, and sends the document to the leader, which alone can compare
 * secrets. There {@code ResourceReader} brings each value into a form in which equal values are equal JSON, the pure {@code Planner}
 * finds the differences, and {@code PlanChecks} asks the features what they would refuse. Only a plan without problems is written, one
 * change after another. It is no transaction: after a failure the same file is applied again, which makes the remaining changes.
 */
@NullMarked
package dev.penstock.broker.features.resources;

import org.jspecify.annotations.NullMarked;
