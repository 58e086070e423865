package io.gofka.streams.query;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.streams.query.QueryRecords.Asked;
import io.gofka.streams.query.QueryRecords.Piece;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.StateWrite;
import io.gofka.streams.task.GlobalRows;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueryRouterTest {
  private static final TopicPartition STATE = new TopicPartition("app.sums.changelog", 19);
  private static final Bytes KEY = key(7);
  private static final byte[] VALUE = {4, 2};

  private final OneTopicCluster cluster = new OneTopicCluster();
  private final Instance owner = new Instance(STATE);
  private final Instance asker = new Instance();

  private final class Instance {
    final HeapStore store = new HeapStore();
    Future<Void> commit = Future.succeededFuture();
    final QueryRouter router = new QueryRouter("app", cluster, cluster);
    Runnable closeTask = () -> {};

    Instance(TopicPartition... states) {
      run(states);
      put(STATE, KEY, VALUE);
    }

    void run(TopicPartition... states) {
      router.onAssigned(Set.of(states));
      open(states);
    }

    void open(TopicPartition... states) {
      closeTask.run();
      closeTask = router.onReadable(Set.of(states), asked -> commit.map(store));
    }

    void put(TopicPartition state, Bytes key, byte[] value) {
      var entries = List.of(new StateEntry(key, value));
      store.write(List.of(new StateWrite(state, entries, new Checkpoint(Uuids.ZERO, 0, 0))));
    }

    CompletableFuture<Page> ask(KeyRange range) {
      return soon(router.read(new Question(STATE, range)));
    }

    CompletableFuture<Page> get() {
      return ask(KeyRange.only(KEY));
    }
  }

  @Test
  void applicationThatAsksNoOtherInstanceHasNoTopic() {
    assertValue(VALUE, owner.get());
    cluster.run(60_000);
    assertEquals(0, cluster.partitions);
  }

  @Test
  void instanceWithoutStateOrQuestionsDoesNothing() {
    owner.router.close(new IllegalStateException());
    cluster.run(10);
    assertTrue(cluster.isIdle());
  }

  @Test
  void firstQuestionCreatesTheTopicAndLaterOnesAreAnsweredAtOnce() {
    cluster.run(10);
    var first = asker.get();
    cluster.run(1000);
    assertValue(VALUE, first);
    assertEquals(16, cluster.partitions);
    assertEquals(19 % 16, questions().get(0).partition());
    assertValue(VALUE, asker.get());
  }

  @Test
  void topicWithFewerPartitionsIsUsedAsItIs() {
    cluster.partitions = 1;
    connect();
    assertTrue(cluster.records().stream().allMatch(record -> record.partition() == 0));
  }

  @Test
  void subscriberWithoutAContextGetsItsAnswerOnAWorker() {
    var question = new Question(STATE, KeyRange.ALL);
    assertTrue(soon(owner.router.read(question).map(page -> cluster.isOnWorker)).getNow(false));
  }

  @Test
  void answerWaitsForTheBatchThatIsBeingCommittedAndIsSentOnce() {
    connect();
    Promise<Void> commit = Promise.promise();
    owner.commit = commit.future();
    var local = owner.get();
    var remote = asker.get();
    cluster.run(3500);
    assertFalse(local.isDone() || remote.isDone());

    int records = cluster.records().size();
    owner.put(STATE, KEY, new byte[] {9});
    commit.complete();
    cluster.run(20);
    assertValue(new byte[] {9}, local);
    assertValue(new byte[] {9}, remote);
    assertEquals(records + 1, cluster.records().size());
  }

  @Test
  void questionFollowsItsTask() {
    connect();
    owner.run();
    var ofFormerOwner = owner.get();
    var ofNextOwner = asker.get();
    cluster.run(5000);
    asker.router.onAssigned(Set.of(STATE));
    asker.put(STATE, KEY, new byte[] {9});
    cluster.run(5000);
    assertFalse(ofFormerOwner.isDone() || ofNextOwner.isDone());

    asker.open(STATE);
    cluster.run(10);
    assertValue(new byte[] {9}, ofNextOwner);
    cluster.run(1000);
    assertValue(new byte[] {9}, ofFormerOwner);
  }

  @Test
  void stateThatWasDroppedWhileItWasReadGivesNoAnswer() {
    var answer = owner.router.read(new Question(STATE, KeyRange.ALL)).subscribeAsCompletionStage();
    cluster.run(0);
    owner.open();
    owner.store.drop(STATE);
    owner.open(STATE);
    cluster.run(10);
    assertFalse(answer.isDone());
  }

  @Test
  void questionWithoutAnAnswerFailsAfterThirtySeconds() {
    owner.run();
    var answer = asker.get();
    cluster.run(29_900);
    assertFalse(answer.isDone());
    cluster.run(100);
    assertFailure(
        GofkaException.Unavailable.class, "no instance runs the task with " + STATE, answer);
    assertEquals(30, questions().size());
  }

  @Test
  void cancelledQuestionIsNotAskedAgain() {
    owner.run();
    asker.get().cancel(false);
    cluster.run(5000);
    assertEquals(1, questions().size());
  }

  @Test
  void oldQuestionsAreNotAnsweredAfterARestart() {
    connect();
    owner.router.close(new IllegalStateException());
    int records = cluster.records().size();
    Instance restarted = new Instance(STATE);
    cluster.run(5000);
    assertEquals(records, cluster.records().size());
    restarted.put(STATE, KEY, new byte[] {9});
    assertValue(new byte[] {9}, asker.get());
  }

  @Test
  void scanComesInPagesOfOneRecordEach() {
    connect();
    IntStream.range(0, 100).forEach(i -> owner.put(STATE, key(i), new byte[4000]));
    int records = cluster.records().size();
    Page first = asker.ask(KeyRange.ALL).getNow(null);
    Page second = asker.ask(KeyRange.ALL.after(key(first.entries().size() - 1))).getNow(null);
    assertEquals(List.of(65, true), List.of(first.entries().size(), first.hasMore()));
    assertEquals(List.of(35, false), List.of(second.entries().size(), second.hasMore()));
    assertEquals(records + 4, cluster.records().size());
    assertEquals(List.of(), asker.ask(KeyRange.of(key(9), key(3))).getNow(null).entries());
  }

  @Test
  void valueLargerThanARecordComesInPiecesAlsoWhenOneIsLost() {
    connect();
    byte[] large = new byte[1_200_000];
    new Random(1).nextBytes(large);
    owner.put(STATE, KEY, large);
    int[] sent = {0};
    cluster.loses = value -> ++sent[0] == 3;
    var answer = asker.get();
    assertFalse(answer.isDone());
    cluster.run(1000);
    assertValue(large, answer);
  }

  @Test
  void valueOrKeyThatIsTooLargeIsRefusedAtOnce() {
    connect();
    owner.put(STATE, KEY, new byte[Responder.MAX_ENTRY_BYTES]);
    assertFailure(GofkaException.Refused.class, "Keep less in one value", asker.get());
    assertFailure(
        GofkaException.BadData.class,
        "too large",
        asker.ask(KeyRange.only(new Bytes(new byte[2_000_000]))));
  }

  @Test
  void topicThatMayNotBeCreatedFailsOnlyQuestionsToOthers() {
    cluster.deniesCreation = true;
    assertFailure(GofkaException.AccessDenied.class, "app.queries", asker.get());
    assertValue(VALUE, owner.get());
  }

  @Test
  void localQuestionDoesNotWaitForAnswersThatTheBrokerDoesNotTake() {
    connect();
    Promise<Void> commit = Promise.promise();
    owner.commit = commit.future();
    var remote = IntStream.range(0, 40).mapToObj(i -> asker.get()).toList();
    cluster.takesRecords = false;
    commit.complete();
    assertValue(VALUE, owner.get());
    assertTrue(remote.stream().noneMatch(CompletableFuture::isDone));
  }

  @Test
  void damagedRecordsStopNobody() {
    connect();
    Random random = new Random(1);
    for (var record : cluster.records()) {
      cluster.append(record.partition(), null);
      for (int i = 0; i < 500; i++) {
        byte[] damaged = Arrays.copyOf(record.value(), record.value().length - i % 2 * i % 20);
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
        cluster.append(record.partition(), damaged);
      }
    }
    cluster.run(1000);
    assertValue(VALUE, asker.get());
  }

  @Test
  void pageThatWouldLeadAScanInACircleIsNoAnswer() {
    connect();
    owner.run();
    var answer = asker.ask(KeyRange.ALL.after(KEY));
    byte[] last = questions().get(questions().size() - 1).value();
    Asked asked = (Asked) QueryRecords.decode(last, null).orElseThrow();
    for (var entries : List.of(List.<StateEntry>of(), List.of(new StateEntry(KEY, VALUE)))) {
      Piece piece = QueryRecords.cut(new Page(entries, true), asked.id(), 0).get(0);
      cluster.append(asked.replyTo(), QueryRecords.encode(piece));
    }
    cluster.run(100);
    assertFalse(answer.isDone());
  }

  @Test
  void globalTableIsReadLocallyOnceItIsLoaded() {
    TopicPartition rows = GlobalRows.rowsOf("customers");
    var answer = soon(asker.router.readGlobal("customers", KEY));
    assertFalse(answer.isDone());
    asker.put(rows, KEY, VALUE);
    asker.open(rows);
    cluster.run(10);
    assertArrayEquals(VALUE, answer.getNow(null));
    assertEquals(0, cluster.partitions);
  }

  @Test
  void tooManyOpenQueriesAreRefused() {
    owner.open();
    Uni<Page> query = owner.router.read(new Question(STATE, KeyRange.only(KEY)));
    var open =
        IntStream.range(0, 10_000).mapToObj(i -> query.subscribeAsCompletionStage()).toList();
    assertFailure(GofkaException.Unavailable.class, "Ask fewer at a time", owner.get());
    owner.open(STATE);
    cluster.run(900);
    open.forEach(answer -> assertValue(VALUE, answer));
  }

  @Test
  void closingFailsOpenAndLaterQueries() {
    var layout = soon(asker.router.layout());
    asker.router.close(new IllegalStateException("app has been closed"));
    assertFailure(IllegalStateException.class, "closed", layout);
    assertFailure(IllegalStateException.class, "closed", asker.get());
  }

  private void connect() {
    var first = asker.get();
    cluster.run(2100);
    assertValue(VALUE, first);
  }

  private List<StoredRecord> questions() {
    return cluster.records().stream().filter(record -> record.value()[0] == 1).toList();
  }

  private <T> CompletableFuture<T> soon(Uni<T> query) {
    CompletableFuture<T> answer = query.subscribeAsCompletionStage();
    cluster.run(20);
    return answer;
  }

  private static Bytes key(int number) {
    return new Bytes(new byte[] {(byte) number});
  }

  private static void assertValue(byte[] expected, CompletableFuture<Page> answer) {
    assertTrue(answer.isDone(), "there is no answer yet");
    assertArrayEquals(expected, answer.join().entries().get(0).value());
  }

  private static void assertFailure(
      Class<? extends Throwable> type, String text, CompletableFuture<?> answer) {
    Throwable cause = assertThrows(CompletionException.class, () -> answer.getNow(null)).getCause();
    assertInstanceOf(type, cause);
    assertTrue(cause.getMessage().contains(text), cause.getMessage());
  }
}
