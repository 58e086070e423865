package io.gofka.bench.mixed;

/** In each turn the writer writes, and the reader has to get all of the records. */
record RoundTrip(NumberedWriter writer, Reader reader) implements Work {
  @Override
  public void turn(long number) throws Exception {
    writer.writeTurn(reader);
    Clients.pollUntil(
        () -> "all acknowledged records arrive; " + reader.missing() + " are missing",
        () -> reader.missing() == 0,
        () -> reader.poll(Reader.POLL));
    reader.endTurn();
  }

  @Override
  public void finish() {
    reader.finish();
  }

  /** A whole life of both clients: a turn, the last checks, and their end. */
  void runOnce() throws Exception {
    try (this) {
      turn(0);
      finish();
    }
  }

  @Override
  public void close() {
    writer.close();
    reader.close();
  }
}
