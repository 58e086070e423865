package io.gofka.streams;

/** The record of an input topic that has caused a value. */
public record Origin(String topic, int partition, long offset) {}
