package dev.penstock.broker.http.bind;

/** Parameters or a body without any member. */
public record None() {}
