package io.gofka.bench;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Values of records: words of a small vocabulary and numbers. Codecs make about a third of it. */
final class Payloads {
  static final int COUNT = 1_000;

  private static final List<String> WORDS =
      List.of(
          "\"customer\":",
          "\"order\":",
          "\"amount\":",
          "\"currency\":\"EUR\",",
          "\"state\":",
          "shipped ",
          "waiting ",
          "returned ",
          "street ",
          "north ",
          "south ",
          "article ");

  private Payloads() {}

  /** The same values at each call. */
  static byte[][] of(int recordBytes) {
    var random = new Random(1);
    byte[][] values = new byte[COUNT][];
    Arrays.setAll(values, any -> text(random, recordBytes));
    return values;
  }

  private static byte[] text(Random random, int bytes) {
    var text = new StringBuilder();
    while (text.length() < bytes) {
      text.append(WORDS.get(random.nextInt(WORDS.size()))).append(random.nextInt(10_000));
    }
    return Arrays.copyOf(text.toString().getBytes(StandardCharsets.UTF_8), bytes);
  }
}
