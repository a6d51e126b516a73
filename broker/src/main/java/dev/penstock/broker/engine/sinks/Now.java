package dev.penstock.broker.engine.sinks;

/** @param millis by the monotonic clock, which also measures the age of leases */
record Now(long millis, long wallMillis) {}
