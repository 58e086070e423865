package io.gofka.dashboard.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Seeds;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What browsers and nodes make of the changes that they get. */
class MergePatchTest {
  private static final Seeds PAIRS = Seeds.of(100, 2_000, 3);

  @Test
  void changeNamesOnlyWhatDiffers() {
    JsonObject before = new JsonObject("{\"a\":{\"b\":1,\"c\":2,\"d\":3},\"e\":[1],\"f\":4}");
    JsonObject after = new JsonObject("{\"a\":{\"b\":1,\"c\":5},\"e\":[1,2],\"f\":4}");
    assertEquals(
        new JsonObject("{\"a\":{\"c\":5,\"d\":null},\"e\":[1,2]}"),
        MergePatch.between(before, after));
    assertEquals(new JsonObject(), MergePatch.between(after, after.copy()));
  }

  @Test
  void everyStateIsReachedFromEveryOther() {
    for (long seed : PAIRS) {
      SplittableRandom random = new SplittableRandom(seed);
      JsonObject before = object(random, 3);
      JsonObject after = object(random, 3);
      JsonObject sent = new JsonObject(MergePatch.between(before, after).encode());
      assertEquals(after, MergePatch.merged(before, sent), "seed " + seed);
    }
  }

  private static JsonObject object(SplittableRandom random, int depth) {
    JsonObject object = new JsonObject();
    for (String name : new String[] {"a", "b", "c"}) {
      switch (random.nextInt(depth == 0 ? 3 : 5)) {
        case 0 -> {} // It isn't there.
        case 1 -> object.put(name, random.nextInt(3));
        case 2 -> object.put(name, new JsonArray().add(random.nextInt(3)));
        default -> object.put(name, object(random, depth - 1));
      }
    }
    return object;
  }
}
