package dev.penstock.broker.engine.delivery;

/**
 * Names a receive, so that a repetition gets the messages of a response that was lost.
 *
 * @param id chosen by the client, and the same in each repetition
 * @param number counts the tries from 1. A client that does not count them always has 1
 */
public record Attempt(String id, int number) {}
