package io.gofka.tools.letters;

import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.connection.Cluster;
import io.gofka.tools.letters.LetterReport.Outcome;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Sends the dead letters of one topic back, a part at a time. The letters stay in their topic. Any
 * thread may call it, and each call may be repeated.
 *
 * <p>Anybody who can write a dead letter chooses its headers. So show the destinations of a preview
 * to the user, and exclude all other topics.
 */
public final class DeadLetters {
  /** The most letters for one {@link #send}, whose claim must fit into a record. */
  public static final int MAX_LETTERS = 1_000;

  /** A caller adds no further letter to a part of this size. */
  public static final long FULL_BYTES = 4 << 20;

  /** The reason for excluding a topic that the user hasn't chosen. */
  public static final String NOT_CHOSEN = "This topic was not chosen.";

  private final LetterClient client;
  private final String topic;
  private final Repeat repeat;

  /**
   * @param kafka must send with {@code acks=all}
   * @param limit of each wait for the cluster
   */
  public DeadLetters(Gofka kafka, String topic, Repeat repeat, Duration limit) {
    this.client = new LetterClient(kafka, limit);
    this.topic = topic;
    this.repeat = repeat;
  }

  public static long sizeOf(KafkaRecord<byte[], byte[]> record) {
    return length(record.key())
        + length(record.value())
        + record.headers().stream()
            .mapToLong(header -> header.name().length() + length(header.value()))
            .sum();
  }

  private static long length(byte[] bytes) {
    return bytes == null ? 1 : bytes.length + 1L;
  }

  /**
   * Tells what {@link #send} would do, and changes nothing.
   *
   * @param excluded the topics that get no letters, each with the reason
   */
  public Uni<LetterReport> preview(List<Letter> letters, Map<String, String> excluded) {
    return with(
        letters,
        excluded,
        triage ->
            triage
                .consult(new Journal(client, triage.topic()))
                .map(Optional.<Throwable>empty())
                .recover(
                    cause ->
                        repeat == Repeat.ALL || cause instanceof JournalRefused
                            ? Future.succeededFuture(Optional.of(cause))
                            : Future.failedFuture(cause))
                .compose(
                    failure -> triage.findPointedRecords().map(found -> triage.report(failure))));
  }

  /**
   * A call that fails has sent nothing. It can fail with {@link JournalRefused}, unless it repeats
   * all letters.
   *
   * @param excluded the topics that get no letters, each with the reason
   */
  public Uni<LetterReport> send(
      List<KafkaRecord<byte[], byte[]>> letters, Map<String, String> excluded) {
    return sendPart(letters, excluded, cause -> false);
  }

  /** As {@link #send}, but uses the journal only as far as the user may. */
  public Uni<LetterReport> sendEvenUnrecorded(
      List<KafkaRecord<byte[], byte[]>> letters, Map<String, String> excluded) {
    return sendPart(letters, excluded, JournalRefused.class::isInstance);
  }

  private Uni<LetterReport> sendPart(
      List<KafkaRecord<byte[], byte[]>> letters,
      Map<String, String> excluded,
      Predicate<Throwable> isTolerated) {
    Map<Letter, KafkaRecord<byte[], byte[]>> records = new HashMap<>();
    letters.forEach(record -> records.put(Letter.of(record), record));
    return with(
        records.keySet(),
        excluded,
        triage ->
            sendReady(triage, Optional.of(new Journal(client, triage.topic())), records)
                .map(sent -> triage.report(Optional.empty()))
                .recover(
                    cause ->
                        repeat == Repeat.ALL || isTolerated.test(cause)
                            ? sendReady(triage, Optional.empty(), records)
                                .map(sent -> triage.report(Optional.of(cause)))
                            : Future.failedFuture(cause)));
  }

  /**
   * A second round sends the letters of refused batches singly, so that only the bad letters fail.
   */
  private Future<Void> sendReady(
      Triage triage, Optional<Journal> journal, Map<Letter, KafkaRecord<byte[], byte[]>> records) {
    return new SendRound(client, triage, journal, records, MAX_LETTERS)
        .run()
        .compose(
            sent ->
                new SendRound(client, triage, journal, records, 1)
                    .run()
                    .otherwise(
                        cause -> {
                          triage.onOutage();
                          triage
                              .ready()
                              .forEach(
                                  letter ->
                                      triage.set(
                                          letter,
                                          Outcome.FAILED,
                                          String.valueOf(cause.getMessage())));
                          return null;
                        }));
  }

  private Uni<LetterReport> with(
      Collection<Letter> letters,
      Map<String, String> excluded,
      Function<Triage, Future<LetterReport>> task) {
    Cluster cluster = client.cluster();
    return cluster
        .loop()
        .uni(
            () ->
                cluster
                    .refreshNow(topic)
                    .map(layout -> new Triage(client, layout, repeat))
                    .compose(
                        triage ->
                            triage.add(letters, excluded).compose(added -> task.apply(triage))));
  }
}
