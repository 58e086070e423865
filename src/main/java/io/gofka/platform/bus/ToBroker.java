package io.gofka.platform.bus;

/** A request for another broker; see {@link Address#elsewhere}. */
public record ToBroker<Q>(int brokerId, Q message) {}
