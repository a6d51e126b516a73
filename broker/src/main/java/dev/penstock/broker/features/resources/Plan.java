package dev.penstock.broker.features.resources;

import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Problem;
import dev.penstock.broker.engine.resources.Resource;
import java.util.List;

/**
 * The changes that give a cluster the resources of a file, in the order in which they are made.
 *
 * @param unlisted the resources that stay although the file does not have them
 * @param problems if there are any, no change may be made
 * @param warnings what the user may not expect, but does not prevent the changes
 */
public record Plan(List<Change> changes, List<Resource> unlisted, List<Problem> problems, List<Problem> warnings) {}
