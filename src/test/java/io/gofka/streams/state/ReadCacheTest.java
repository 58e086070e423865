package io.gofka.streams.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadCacheTest {
  private static final int MAX_BYTES = 1 << 20;

  private final Map<Bytes, byte[]> store = new HashMap<>();
  private final ReadCache cache = new ReadCache(MAX_BYTES, this::load);
  private int loads;

  private byte[] load(Bytes key) {
    loads++;
    return store.get(key);
  }

  private static Bytes key(int number) {
    return new Bytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }

  @Test
  void readsFollowWritesAndDeletions() {
    var random = new SplittableRandom(1);
    for (int step = 0; step < 20_000; step++) {
      Bytes key = key(random.nextInt(500));
      if (random.nextInt(3) == 0) {
        byte[] value = random.nextInt(5) == 0 ? null : new byte[random.nextInt(20_000)];
        store.put(key, value);
        cache.onWritten(key, value);
      } else {
        assertArrayEquals(store.get(key), cache.get(key));
      }
    }
  }

  @Test
  void valueIsLoadedOnceAndSurvivesAReaderThatChangesIt() {
    store.put(key(1), new byte[] {7});
    cache.get(key(1))[0]++;
    cache.get(key(1))[0]++;
    assertArrayEquals(new byte[] {7}, cache.get(key(1)));
    assertEquals(1, loads);
  }

  @Test
  void valuesThatGrowStayWithinTheLimit() {
    for (int number = 0; number < 10_000; number++) {
      store.put(key(number), new byte[1]);
      cache.get(key(number));
      cache.onWritten(key(number), new byte[1_000]);
    }
    store.clear();
    long kept = IntStream.range(0, 10_000).filter(number -> cache.get(key(number)) != null).count();
    assertTrue(kept > 0 && kept * 1_000 <= MAX_BYTES, kept + " values");
  }
}
