package io.gofka.platform.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.platform.bucket.Bucket.Depth;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.S3Server;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The bucket of the simulations behaves like real servers. */
@InLongRuns
class BucketIT {
  private static final Map<String, String> IN_A_FOLDER = Map.of("gofka.remote.prefix", "größe/a+b");

  @Test
  void memoryKeepsTheContract() throws IOException {
    Bucket bucket = new MemoryBucket();
    keepsTheContract(bucket);
    listsInPages(bucket);
  }

  @Test
  void seaweedFsKeepsTheContractAndWrongSettingsAreNamed() throws Exception {
    try (S3Server server = S3Server.seaweedFs();
        Bucket bucket = server.open(IN_A_FOLDER)) {
      keepsTheContract(bucket);
      Map.of(
              "gofka.remote.bucket", "correct gofka.remote.bucket",
              "AWS_ACCESS_KEY_ID", "correct AWS_ACCESS_KEY_ID",
              "AWS_SECRET_ACCESS_KEY", "correct AWS_SECRET_ACCESS_KEY")
          .forEach(
              (name, remedy) -> {
                try (Bucket wrong = server.open(Map.of(name, "wrong"))) {
                  String message =
                      assertThrows(BucketException.class, () -> wrong.check("c")).getMessage();
                  assertTrue(message.contains(remedy + ". The server says: "), message);
                }
              });
      server.pause();
      var check = CompletableFuture.runAsync(() -> bucket.check("c"));
      server.resume();
      check.get();
    }
  }

  @Test
  void seaweedFsTakesManyObjectsAndLargeOnes() throws IOException {
    try (S3Server server = S3Server.seaweedFs();
        Bucket bucket = server.open(IN_A_FOLDER)) {
      listsInPages(bucket);
      streamsALargeObject(bucket);
    }
  }

  @Test
  void rcloneKeepsTheContract() throws IOException {
    try (S3Server server = S3Server.rclone();
        Bucket bucket = server.open(IN_A_FOLDER)) {
      keepsTheContract(bucket);
      listsInPages(bucket);
      streamsALargeObject(bucket);
    }
  }

  private static void keepsTheContract(Bucket bucket) throws IOException {
    bucket.check("check");
    List<String> keys = List.of("t/a+b=c d%20", "t/sub/x", "t/äö日本");
    keys.forEach(key -> bucket.put(key, "0123456789".getBytes(UTF_8)));
    assertEquals(keys, keys(bucket, ""));
    Bucket.Page level = bucket.list("t/", Depth.ONE_LEVEL, Bucket.NO_TOKEN);
    assertEquals(List.of("t/sub/"), level.folders());
    assertEquals(List.of(10L, 10L), level.objects().stream().map(Bucket.Entry::sizeBytes).toList());

    ByteBuffer target = ByteBuffer.allocate(7).put((byte) '>');
    assertEquals(10, bucket.get(keys.get(0), 7, target));
    assertEquals(10, bucket.get(keys.get(2), 1, target));
    assertEquals(">789123", new String(target.array(), UTF_8));
    assertFalse(
        assertThrows(BucketException.class, () -> bucket.get(keys.get(0), 10, target.clear()))
            .isMissingObject());
    assertTrue(
        assertThrows(BucketException.class, () -> bucket.get("t/none", 0, target))
            .isMissingObject());

    byte[] md5 = Bucket.newMd5().digest(new byte[] {5, 6, 7});
    bucket.put("range", BucketIT::positions, 5, 3, md5);
    ByteBuffer range = ByteBuffer.allocate(3);
    assertEquals(3, bucket.get("range", 0, range));
    assertArrayEquals(new byte[] {5, 6, 7}, range.array());
    assertThrows(BucketException.class, () -> bucket.put("bad", BucketIT::positions, 6, 3, md5));
    assertThrows(EOFException.class, () -> bucket.put("bad", (into, at) -> {}, 0, 3, md5));
    IOException broken = new IOException("disk");
    Bucket.Source failing =
        (into, at) -> {
          throw broken;
        };
    assertSame(
        broken, assertThrows(IOException.class, () -> bucket.put("bad", failing, 0, 3, md5)));

    keys.forEach(bucket::delete);
    keys.forEach(bucket::delete);
    assertEquals(List.of("range"), keys(bucket, ""));
  }

  private static void listsInPages(Bucket bucket) {
    List<String> keys = IntStream.range(10_000, 12_500).mapToObj(i -> "many/+" + i).toList();
    keys.parallelStream().forEach(key -> bucket.put(key, new byte[1]));
    assertEquals(keys, keys(bucket, "many/"));
  }

  private static void streamsALargeObject(Bucket bucket) throws IOException {
    int size = 128 << 20;
    ByteBuffer part = ByteBuffer.allocate(8 << 20);
    positions(part, 0);
    byte[] expected = part.array().clone();
    MessageDigest md5 = Bucket.newMd5();
    IntStream.range(0, size / expected.length).forEach(i -> md5.update(expected));
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    bucket.put("large", BucketIT::positions, 0, size, md5.digest());
    for (long position = 0; position < size; position += expected.length) {
      assertEquals(size, bucket.get("large", position, part.clear().put(1, (byte) 0)));
      assertArrayEquals(expected, part.array());
    }
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(allocated < size / 4, allocated + " bytes were allocated");
  }

  /** A source without an end, in which each byte is its position. */
  static void positions(ByteBuffer target, long position) {
    for (long at = position; target.hasRemaining(); at++) {
      target.put((byte) at);
    }
  }

  private static List<String> keys(Bucket bucket, String prefix) {
    List<String> keys = new ArrayList<>();
    String token = Bucket.NO_TOKEN;
    do {
      Bucket.Page page = bucket.list(prefix, Depth.ALL, token);
      page.objects().forEach(object -> keys.add(object.key()));
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
    return keys.stream().sorted().toList();
  }
}
