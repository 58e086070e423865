package io.gofka.client.send;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.gofka.support.TestLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BatchWriterTest {
  private static final int REQUESTS = 1_000;

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final ClientLoop loop = new ClientLoop(vertx, context);
  private final BatchWriter writer = new BatchWriter(loop);

  @AfterEach
  void stop() throws Exception {
    TestLoop.await(vertx.close());
  }

  private static ProduceCall call(int bytes, Codec codec) {
    Random random = new Random(1);
    TopicQueue topic = new TopicQueue("t", RetryBackoff.UNSET, random);
    Batch batch =
        new Batch(
            new PartitionQueue(topic, new TopicPartition("t", 0), RetryBackoff.UNSET, random), 0);
    batch.add(new TestRecord(1, "t", 0, bytes));
    batch.number(7, (short) 0, 0);
    return new ProduceCall(List.of(batch), Compression.of(codec), 1_000);
  }

  private <T> T onLoop(Supplier<Future<T>> action) throws Exception {
    Promise<T> done = Promise.promise();
    context.runOnContext(
        v -> {
          try {
            action.get().onComplete(done);
          } catch (AssertionError failed) {
            done.fail(failed);
          }
        });
    return TestLoop.await(done.future());
  }

  @Test
  void eventLoopWritesOnlyWhatIsSmallOrNotCompressed() throws Exception {
    onLoop(
        () -> {
          assertTrue(writer.prepare(call(1_000, Codec.GZIP)).isComplete());
          assertTrue(writer.prepare(call(1_000_000, Codec.NONE)).isComplete());
          CountDownLatch asserted = new CountDownLatch(1);
          loop.offload(() -> asserted.await(LIMIT.toSeconds(), TimeUnit.SECONDS));
          Future<Void> large = writer.prepare(call(1_000_000, Codec.GZIP));
          assertFalse(large.isComplete(), "it waits for the worker thread, which is busy");
          asserted.countDown();
          return large;
        });
  }

  @Test
  void requestsAreReadyInTheirOrderWhateverTheirSize() throws Exception {
    List<Integer> ready = new ArrayList<>();
    onLoop(
        () -> {
          List<Future<Void>> all = new ArrayList<>();
          for (int i = 0; i < REQUESTS; i++) {
            int number = i;
            int bytes = i % 3 == 0 ? 40_000 : 10;
            all.add(writer.prepare(call(bytes, Codec.GZIP)).onSuccess(v -> ready.add(number)));
          }
          return Future.all(all);
        });
    assertEquals(IntStream.range(0, REQUESTS).boxed().toList(), ready);
  }
}
