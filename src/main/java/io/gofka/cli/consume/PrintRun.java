package io.gofka.cli.consume;

import io.gofka.cli.CtrlC;
import io.gofka.client.Delivery;
import io.gofka.client.Gofka;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.tools.inspect.RecordPrinter;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Writes records as they come, and acknowledges them when they have left this process. */
final class PrintRun {
  /** Bounds what comes again after a crash. */
  private static final int MAX_UNWRITTEN = 1_000;

  /** Records stay in memory until they are acknowledged. */
  private static final int MAX_UNWRITTEN_BYTES = 4 << 20;

  private static final long IDLE_MS = 500;

  /** The client gives up after 30 seconds. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(31);

  private static final int RECORD_OVERHEAD_BYTES = 200;

  private final RecordPrinter printer;
  private final Predicate<KafkaRecord<byte[], byte[]>> filter;
  private final OutputStream out;
  private final long limit;
  private final List<Delivery<KafkaRecord<byte[], byte[]>>> unwritten = new ArrayList<>();
  private long unwrittenBytes;
  private long printed;
  private boolean isInterrupted;

  PrintRun(
      RecordPrinter printer,
      Predicate<KafkaRecord<byte[], byte[]>> filter,
      OutputStream out,
      long limit) {
    this.filter = filter;
    this.printer = printer;
    this.out = out;
    this.limit = limit;
  }

  /**
   * Runs until the source is done, the limit is reached, or Ctrl-C is pressed.
   *
   * @return whether the source is done
   * @throws IOException when the output can't be written
   */
  boolean run(RecordSource source, Gofka kafka) throws IOException {
    try (var reader =
            new WaitingReader<Delivery<KafkaRecord<byte[], byte[]>>>(it -> size(it.item()));
        CtrlC _ = new CtrlC(() -> end(reader, kafka))) {
      printer.begin(out);
      source.records().subscribe().withSubscriber(reader);
      print(source, reader);
      isInterrupted = reader.isAbandoned();
      if (!isInterrupted) {
        printer.end(out);
        out.flush();
      }
      return printed < limit && !isInterrupted;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      isInterrupted = true;
      return false;
    }
  }

  /** Whether Ctrl-C has ended the run. */
  boolean isInterrupted() {
    return isInterrupted;
  }

  private void print(
      RecordSource source, WaitingReader<Delivery<KafkaRecord<byte[], byte[]>>> reader)
      throws IOException, InterruptedException {
    try {
      long idleMs = 0;
      while (printed < limit && !reader.isAtEnd()) {
        var next = reader.next(0);
        if (next.isEmpty()) {
          flush();
          next = reader.next(IDLE_MS);
        }
        if (next.isPresent()) {
          print(next.get());
          source.onRead(next.get().item());
          idleMs = 0;
        } else if (!reader.isAtEnd()) {
          idleMs += IDLE_MS;
          if (source.isDone(Duration.ofMillis(idleMs))) {
            return;
          }
        }
      }
    } finally {
      flush();
    }
  }

  private void print(Delivery<KafkaRecord<byte[], byte[]>> record) throws IOException {
    if (filter.test(record.item())) {
      printer.print(record.item(), out);
      printed++;
    }
    unwritten.add(record);
    unwrittenBytes += size(record.item());
    if (unwritten.size() >= MAX_UNWRITTEN || unwrittenBytes >= MAX_UNWRITTEN_BYTES) {
      flush();
    }
  }

  private void flush() throws IOException {
    out.flush();
    unwritten.forEach(Delivery::ack);
    unwritten.clear();
    unwrittenBytes = 0;
  }

  /** About how much memory a record takes. */
  static int size(KafkaRecord<byte[], byte[]> record) {
    byte[] key = record.key();
    byte[] value = record.value();
    int headerBytes = 0;
    for (Header header : record.headers()) {
      headerBytes += RECORD_OVERHEAD_BYTES + (header.value() == null ? 0 : header.value().length);
    }
    return RECORD_OVERHEAD_BYTES
        + headerBytes
        + (key == null ? 0 : key.length)
        + (value == null ? 0 : value.length);
  }

  /** Lets the other thread stop, commit and close the client, and waits for that. */
  private static void end(WaitingReader<?> reader, Gofka kafka) {
    reader.abandon();
    try {
      kafka.closed().await().atMost(CLOSE_TIMEOUT);
    } catch (RuntimeException failure) {
      // It is told by the other thread, or nobody can help it any more.
    }
  }
}
