package io.gofka.broker.telemetry;

import java.util.Map;

/**
 * The latest value of a client's metric.
 *
 * @param labels sorted by name
 * @param counter whether the value is a total that only grows
 */
public record Series(String name, Map<String, String> labels, boolean counter, double value) {}
