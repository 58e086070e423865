package io.gofka.bench;

/** A benchmark that repeats its rounds and returns their medians. It fails if a check does. */
interface Measurement {
  Table measure(int rounds) throws Exception;
}
