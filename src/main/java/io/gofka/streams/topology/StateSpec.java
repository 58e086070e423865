package io.gofka.streams.topology;

import io.gofka.streams.state.StateFormat;

/** A state: one partition of it belongs to each task that has its operator. */
public record StateSpec(String name, String changelog, StateFormat format) {}
