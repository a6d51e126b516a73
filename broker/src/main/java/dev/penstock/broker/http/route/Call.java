package dev.penstock.broker.http.route;

/** A request whose parameters and body are bound to the records of its route. */
public record Call<P, B>(Exchange exchange, P parameters, B body) {}
