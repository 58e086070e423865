package io.gofka.tools.letters;

import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.send.Murmur2;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.tools.letters.BatchWrite.Answer;
import io.gofka.tools.letters.BatchWrite.Cause;
import io.gofka.tools.letters.LetterReport.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Claims the ready letters, writes their batches, and records the results. A round that fails has
 * sent nothing. Confined to the client's event loop.
 */
final class SendRound {
  private static final int MAX_BATCH_BYTES = 512 << 10;
  private static final int MAX_CLAIMS = 20;
  private static final int MAX_IDS_AT_ONCE = 25;
  private static final int FIRST_PAUSE_MS = 20;
  private static final int MAX_PAUSE_MS = 1_000;

  private final LetterClient client;
  private final Triage triage;
  private final Optional<Journal> journal;
  private final Map<Letter, KafkaRecord<byte[], byte[]>> records;
  private final int maxBatchLetters;
  private final Backoff pauses = new Backoff(FIRST_PAUSE_MS, MAX_PAUSE_MS, new SplittableRandom());

  /** The first batch for each partition has the first id, and so on. */
  private final List<Long> producerIds = new ArrayList<>();

  /** With the letters that this round reports on; an earlier sender's batch can have more. */
  private final Map<LetterBatch, List<Letter>> batches = new LinkedHashMap<>();

  private final List<LetterBatch> written = new ArrayList<>();
  private final List<LetterBatch> refused = new ArrayList<>();

  /**
   * @param maxBatchLetters above 1, letters stay ready if another letter may be the cause of their
   *     refusal
   */
  SendRound(
      LetterClient client,
      Triage triage,
      Optional<Journal> journal,
      Map<Letter, KafkaRecord<byte[], byte[]>> records,
      int maxBatchLetters) {
    this.client = client;
    this.triage = triage;
    this.journal = journal;
    this.records = records;
    this.maxBatchLetters = maxBatchLetters;
  }

  Future<Void> run() {
    return claim()
        .compose(claimed -> writeAll())
        .compose(
            over ->
                journal.isEmpty() || (written.isEmpty() && refused.isEmpty())
                    ? Future.succeededFuture()
                    // Without the results, the claim stays open, and the next sender finishes it.
                    : journal.get().finish(written, refused).otherwiseEmpty());
  }

  private Future<Void> claim() {
    return journal
        .map(triage::consult)
        .orElse(Future.succeededFuture())
        .compose(consulted -> triage.findPointedRecords())
        .compose(found -> formBatches())
        .compose(
            formed ->
                journal.isEmpty() || batches.isEmpty()
                    ? Future.succeededFuture(true)
                    : journal.get().claim(List.copyOf(batches.keySet())))
        .compose(counts -> counts ? Future.succeededFuture() : claimLater());
  }

  private Future<Void> claimLater() {
    if (pauses.tries() == MAX_CLAIMS) {
      throw new GofkaException.Unavailable(
          "somebody else is sending letters of %s back; try again later"
              .formatted(triage.topic().name()),
          null,
          false);
    }
    return client.cluster().pause(pauses.nextMs()).compose(over -> claim());
  }

  // ---- forming batches

  private Future<Void> formBatches() {
    batches.clear();
    Map<TopicPartition, List<Letter>> free = new TreeMap<>();
    for (Letter letter : triage.ready()) {
      Optional<LetterBatch> earlier = triage.earlierBatchOf(letter);
      if (earlier.isPresent()) {
        batches.computeIfAbsent(earlier.get(), first -> new ArrayList<>()).add(letter);
      } else {
        free.computeIfAbsent(
                new TopicPartition(letter.topic(), partitionOf(letter)), first -> new ArrayList<>())
            .add(letter);
      }
    }
    int mostBatches =
        free.values().stream().mapToInt(letters -> split(letters).size()).max().orElse(0);
    return getProducerIds(mostBatches)
        .map(
            enough -> {
              free.forEach(this::addBatches);
              return null;
            });
  }

  private void addBatches(TopicPartition destination, List<Letter> letters) {
    Iterator<Long> ids = producerIds.iterator();
    for (List<Letter> part : split(letters)) {
      batches.put(LetterBatch.of(destination, ids.next(), Clock.SYSTEM.timestampMs(), part), part);
    }
  }

  private int partitionOf(Letter letter) {
    KafkaRecord<byte[], byte[]> record = records.get(letter);
    List<PartitionLayout> all = triage.destinationOf(letter).partitions();
    OptionalLong named =
        LetterOrigin.of(record.headers()).orElseThrow().within(all.size()).partition();
    if (named.isPresent()) {
      return (int) named.getAsLong();
    }
    if (record.key() != null) {
      return (Murmur2.hash(record.key()) & Integer.MAX_VALUE) % all.size();
    }
    List<PartitionLayout> online = all.stream().filter(PartitionLayout::hasLeader).toList();
    return online.isEmpty()
        ? 0
        : online.get((int) (letter.offset() % online.size())).partition().partition();
  }

  private List<List<Letter>> split(List<Letter> letters) {
    List<List<Letter>> parts = new ArrayList<>();
    List<Letter> part = new ArrayList<>();
    long bytes = 0;
    for (Letter letter : letters) {
      long size =
          triage.pointedSizeOf(letter).orElseGet(() -> DeadLetters.sizeOf(records.get(letter)));
      if (part.isEmpty()
          || part.size() == maxBatchLetters
          || bytes + size > MAX_BATCH_BYTES
          || part.get(0).partition() != letter.partition()) {
        part = new ArrayList<>();
        parts.add(part);
        bytes = 0;
      }
      part.add(letter);
      bytes += size;
    }
    return parts;
  }

  private Future<Void> getProducerIds(int count) {
    int missing = Math.min(MAX_IDS_AT_ONCE, count - producerIds.size());
    return missing <= 0
        ? Future.succeededFuture()
        : Future.all(Stream.generate(client::newProducerId).limit(missing).toList())
            .compose(
                ids -> {
                  producerIds.addAll(ids.list());
                  return getProducerIds(count);
                });
  }

  // ---- writing

  private Future<?> writeAll() {
    Map<TopicPartition, Deque<LetterBatch>> queues = new TreeMap<>();
    batches
        .keySet()
        .forEach(
            batch ->
                queues
                    .computeIfAbsent(batch.destination(), first -> new ArrayDeque<>())
                    .add(batch));
    List<Future<Void>> ends = new ArrayList<>();
    for (Deque<LetterBatch> queue : queues.values()) {
      Promise<Void> end = Promise.promise();
      ends.add(end.future());
      writeNext(queue, end);
    }
    return Future.all(ends);
  }

  /**
   * The batches of a partition keep their order; only a letter that is refused itself is passed.
   */
  private void writeNext(Deque<LetterBatch> queue, Promise<Void> end) {
    LetterBatch batch = queue.remove();
    lettersOf(batch)
        .compose(letters -> contentOf(batch, letters))
        .compose(
            letters -> new BatchWrite(client, batch, letters).run(),
            cause ->
                Future.succeededFuture(
                    new Answer(Outcome.FAILED, String.valueOf(cause.getMessage()), Cause.OUTAGE)))
        .onComplete(
            answer -> {
              onAnswer(batch, answer);
              boolean goesOn =
                  answer.outcome() == Outcome.SENT
                      || (answer.blamesRecords() && maxBatchLetters == 1);
              if (goesOn && !queue.isEmpty()) {
                writeNext(queue, end);
              } else {
                queue.forEach(
                    later ->
                        onAnswer(later, new Answer(Outcome.FAILED, answer.why(), answer.cause())));
                end.complete();
              }
            },
            end::fail);
  }

  /** The leader recognises only the whole batch, even if the user has chosen a part of it. */
  private Future<List<KafkaRecord<byte[], byte[]>>> lettersOf(LetterBatch batch) {
    List<KafkaRecord<byte[], byte[]>> chosen =
        batches.get(batch).stream().map(records::get).toList();
    return chosen.size() == batch.size()
        ? Future.succeededFuture(chosen)
        : client
            .read(triage.topic().name(), batch)
            .map(
                stored -> {
                  SortedMap<Long, KafkaRecord<byte[], byte[]>> all = new TreeMap<>();
                  Stream.concat(stored.stream(), chosen.stream())
                      .forEach(record -> all.put(record.offset(), record));
                  return List.copyOf(all.values());
                });
  }

  /** The letters, with the records that they point to in their place. */
  private Future<List<KafkaRecord<byte[], byte[]>>> contentOf(
      LetterBatch batch, List<KafkaRecord<byte[], byte[]>> letters) {
    List<Letter> pointing =
        letters.stream().map(Letter::of).filter(letter -> letter.pointer().isPresent()).toList();
    return new PointedRecords(client, triage.destinationOf(batches.get(batch).getFirst()))
        .read(pointing, record -> record)
        .map(
            found -> {
              // Otherwise, the journal would count a letter as sent that isn't in the batch.
              if (found.size() < pointing.size()) {
                throw new GofkaException.Refused(Triage.GONE, null);
              }
              return letters.stream()
                  .map(letter -> found.getOrDefault(Letter.of(letter), letter))
                  .toList();
            });
  }

  private void onAnswer(LetterBatch batch, Answer answer) {
    if (answer.outcome() == Outcome.SENT) {
      written.add(batch);
    } else if (answer.outcome() == Outcome.FAILED) {
      refused.add(batch);
    }
    if (answer.cause() == Cause.OUTAGE) {
      triage.onOutage();
    }
    for (Letter letter : batches.get(batch)) {
      if (answer.outcome() == Outcome.SENT) {
        triage.onSent(letter);
      } else if (triage.earlierBatchOf(letter).isPresent()) {
        triage.set(letter, Outcome.UNKNOWN, "Another run may have sent them. Now " + answer.why());
      } else if (!answer.blamesRecords() || maxBatchLetters == 1) {
        triage.set(letter, answer.outcome(), answer.why());
      }
    }
  }
}
