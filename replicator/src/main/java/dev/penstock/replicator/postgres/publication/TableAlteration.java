package dev.penstock.replicator.postgres.publication;

import java.util.List;

/**
 * The statements for a change that an operator asks for. They run in one transaction.
 *
 * @param statements none if nothing is left to do
 * @param obstacles why the statements must not be run, a sentence each
 */
public record TableAlteration(List<String> statements, List<String> obstacles) {}
