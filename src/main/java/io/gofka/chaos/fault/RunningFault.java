package io.gofka.chaos.fault;

/**
 * A fault that has begun.
 *
 * @param sinceMs in milliseconds since 1970
 */
public record RunningFault(Fault fault, long sinceMs) {}
