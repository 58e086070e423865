package io.gofka.bench.streams;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/**
 * A bid, a new auction or a new person on an auction site, as in the Nexmark benchmark.
 *
 * @param person the bidder, the seller, or the new person
 */
public record Event(long auction, long person, long price, String text) {
  private static final int NUMBERS_BYTES = 3 * Long.BYTES;

  public static Event decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return new Event(
        in.getLong(),
        in.getLong(),
        in.getLong(),
        new String(bytes, NUMBERS_BYTES, in.remaining(), UTF_8));
  }

  public byte[] encode() {
    byte[] rest = text.getBytes(UTF_8);
    return ByteBuffer.allocate(NUMBERS_BYTES + rest.length)
        .putLong(auction)
        .putLong(person)
        .putLong(price)
        .put(rest)
        .array();
  }

  Event inEuros() {
    return new Event(auction, person, price * 908 / 1000, text);
  }

  boolean isWatched() {
    return auction % 2 == 0;
  }

  Event soldBy(Event seller) {
    return new Event(auction, person, price, seller.text());
  }
}
