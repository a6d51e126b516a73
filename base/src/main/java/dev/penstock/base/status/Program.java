package dev.penstock.base.status;

import dev.penstock.base.Build;

/**
 * The program that a node runs.
 *
 * @param featureLevel the highest level that the program knows
 * @param formedAtLevel level of the program that formed the cluster with this node's directory; 1 if the node joined later
 * @param upMillis time since its start
 */
public record Program(Build build, int featureLevel, int formedAtLevel, long upMillis) {}
