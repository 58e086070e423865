package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes input in numbered steps at a slow pace, so that there is work whenever a fault comes. */
public final class SteadyInput implements AutoCloseable {
  private static final int PAUSE_MS = 50;

  /** Longer than any test: no send is given up, so each is in its topic exactly once. */
  private static final String NEVER_MS = "3600000";

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger steps = new AtomicInteger();
  private final AtomicReference<Exception> failure = new AtomicReference<>();
  private final Producer<String, String> producer;

  public SteadyInput(
      String bootstrap, IntFunction<List<ProducerRecord<String, String>>> recordsOfStep) {
    producer =
        KafkaClients.producer(
            bootstrap, Map.of("delivery.timeout.ms", NEVER_MS, "max.block.ms", NEVER_MS));
    thread.scheduleWithFixedDelay(
        () -> send(recordsOfStep.apply(steps.getAndIncrement())),
        0,
        PAUSE_MS,
        TimeUnit.MILLISECONDS);
  }

  private void send(List<ProducerRecord<String, String>> records) {
    try {
      for (var sent : records.stream().map(producer::send).toList()) {
        sent.get();
      }
    } catch (Exception e) {
      failure.compareAndSet(null, e);
    }
  }

  /** The number of steps that have begun. */
  public int steps() {
    return steps.get();
  }

  /** Ends the input, and returns the number of steps. All their records are acknowledged. */
  public int finish() throws InterruptedException {
    thread.shutdown();
    if (!thread.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError("step " + steps + " of the input is not acknowledged");
    }
    if (failure.get() != null) {
      throw new AssertionError("input was refused", failure.get());
    }
    return steps.get();
  }

  @Override
  public void close() {
    thread.shutdownNow();
    producer.close(Duration.ZERO);
  }
}
