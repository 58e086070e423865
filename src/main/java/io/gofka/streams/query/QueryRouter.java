package io.gofka.streams.query;

import io.gofka.client.GofkaException;
import io.gofka.client.value.CodecWaits;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Threads;
import io.gofka.streams.query.QueryRecords.Asked;
import io.gofka.streams.query.QueryRecords.Message;
import io.gofka.streams.query.QueryRecords.Piece;
import io.gofka.streams.query.QueryRecords.QuestionId;
import io.gofka.streams.query.QueryRecords.Refusal;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.task.GlobalRows;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.streams.topology.Layout;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/**
 * The {@link StateReader} of an instance: brings each question to the instance that has its state,
 * and answers those of others. A question is asked again each second, for 30 seconds.
 *
 * <p>Questions come from any thread, and all else on the loop. Answers arrive on the subscriber's
 * Vert.x context, or else on a worker, since the user's codecs and functions run there.
 */
public final class QueryRouter implements StateReader {
  private static final long ASK_AGAIN_MS = 1000;
  private static final long TIMEOUT_MS = 30_000;
  private static final int MAX_OPEN_QUERIES = 10_000;
  private static final int MAX_LOCAL_READS = 16;

  /** Workers on which subscribers get their answers. */
  private static final int MAX_DELIVERIES = 64;

  private final String application;
  private final Threads threads;
  private final UUID self;
  private final QueryTopic topic;
  private final LocalPages pages;
  private final Responder responder;
  private final Slots localReads;
  private final Slots deliveries;
  private final Pieces pieces = new Pieces();
  private final Map<Long, Query<?>> open = new LinkedHashMap<>();
  private long nextNumber;

  /** {@code null} until the group has assigned the tasks for the first time. */
  private Set<TopicPartition> assigned;

  private volatile Layout layout;
  private volatile Throwable closedBy;

  /** Does nothing yet, and may be made on any thread. */
  public QueryRouter(String application, ClusterAccess cluster, Threads threads) {
    this.application = application;
    this.threads = threads;
    this.self = threads.randomId();
    this.topic =
        new QueryTopic(InternalTopics.queries(application), self, cluster, threads, new Incoming());
    this.pages = new LocalPages(threads);
    this.responder = new Responder(pages, topic, threads);
    this.localReads = new Slots(threads, MAX_LOCAL_READS);
    this.deliveries = new Slots(threads, MAX_DELIVERIES);
  }

  public void onLayout(Layout known) {
    layout = known;
    List.copyOf(open.values()).forEach(Query::maybeAsk);
  }

  /** After each round of the group: the changelog partitions of the active tasks. */
  public void onAssigned(Set<TopicPartition> changelogs) {
    if (!changelogs.equals(assigned)) {
      assigned = changelogs;
      topic.serve(changelogs);
      List.copyOf(open.values()).forEach(Query::maybeAsk);
    }
  }

  /**
   * @param states the changelog partitions of a task that has begun to run, or the {@link
   *     GlobalRows#rowsOf rows} of global tables that are loaded
   * @return to be run when they can't be read any more
   */
  public Runnable onReadable(Set<TopicPartition> states, LocalState state) {
    Runnable close = pages.open(states, state);
    pageQueries().stream()
        .filter(query -> states.contains(query.question.changelog()))
        .forEach(Query::maybeAsk);
    return close;
  }

  /** All queries fail with this cause, also later ones. */
  public void close(Throwable cause) {
    closedBy = cause;
    topic.close();
    List.copyOf(open.values()).forEach(query -> query.fail(cause));
  }

  @Override
  public Uni<Layout> layout() {
    Uni<Layout> later = this.<Layout>query(LayoutQuery::new);
    return Uni.createFrom().deferred(() -> layout == null ? later : Uni.createFrom().item(layout));
  }

  @Override
  public Uni<Page> read(Question question) {
    return query((emitter, subscriber) -> new PageQuery(emitter, subscriber, question));
  }

  @Override
  public Uni<byte[]> readGlobal(String table, Bytes key) {
    return read(new Question(GlobalRows.rowsOf(table), KeyRange.only(key)))
        .map(page -> page.entries().isEmpty() ? null : page.entries().get(0).value());
  }

  @Override
  public <T> Uni<T> repeating(Uni<T> query) {
    return CodecWaits.repeating(query, threads::ofSubscriber);
  }

  private <T> Uni<T> query(BiFunction<UniEmitter<? super T>, Executor, Query<T>> kind) {
    return Uni.createFrom()
        .emitter(
            emitter -> {
              if (closedBy != null) {
                emitter.fail(closedBy);
                return;
              }
              Query<T> query = kind.apply(emitter, threads.ofSubscriber());
              threads.onLoop(query::begin);
              emitter.onTermination(() -> threads.onLoop(query::end));
            });
  }

  private List<PageQuery> pageQueries() {
    return open.values().stream()
        .filter(PageQuery.class::isInstance)
        .map(PageQuery.class::cast)
        .toList();
  }

  /** What one subscriber waits for. It is open until it has been told, or has cancelled. */
  private abstract class Query<T> {
    private final UniEmitter<? super T> emitter;
    private final Executor subscriber;
    private Runnable cancelTimer = () -> {};
    private long deadlineMs;
    long number = -1;

    /** It is being read, sent or delivered. */
    boolean isBusy;

    boolean isAnswered;

    Query(UniEmitter<? super T> emitter, Executor subscriber) {
      this.emitter = emitter;
      this.subscriber = subscriber;
    }

    abstract void ask();

    abstract String whyNoAnswer();

    void begin() {
      if (closedBy != null) {
        fail(closedBy);
      } else if (open.size() >= MAX_OPEN_QUERIES) {
        fail(
            unavailable(
                "%s queries to %s are open already. Ask fewer at a time"
                    .formatted(MAX_OPEN_QUERIES, application)));
      } else {
        number = nextNumber++;
        open.put(number, this);
        deadlineMs = threads.now().nowMs() + TIMEOUT_MS;
        onTimer();
      }
    }

    private void onTimer() {
      long leftMs = deadlineMs - threads.now().nowMs();
      if (leftMs > 0) {
        cancelTimer = threads.later(Math.min(ASK_AGAIN_MS, leftMs), this::onTimer);
        maybeAsk();
      } else {
        fail(
            unavailable(
                "A query to %s has had no answer for %s seconds: %s"
                    .formatted(
                        application,
                        TIMEOUT_MS / 1000,
                        isAnswered ? "the subscribers of other queries block" : whyNoAnswer())));
      }
    }

    void maybeAsk() {
      if (!isBusy && !isAnswered && open.containsKey(number)) {
        ask();
      }
    }

    void answer(T item) {
      if (!isAnswered) {
        isAnswered = true;
        deliveries.run(
            () -> end() ? threads.onWorker(() -> deliver(item)) : Future.succeededFuture());
      }
    }

    private Void deliver(T item) {
      subscriber.execute(() -> emitter.complete(item));
      return null;
    }

    void fail(Throwable cause) {
      end();
      subscriber.execute(() -> emitter.fail(cause));
    }

    /** Returns whether it was open. */
    boolean end() {
      cancelTimer.run();
      pieces.forget(number);
      return open.remove(number) != null;
    }
  }

  private final class LayoutQuery extends Query<Layout> {
    LayoutQuery(UniEmitter<? super Layout> emitter, Executor subscriber) {
      super(emitter, subscriber);
    }

    @Override
    void ask() {
      if (layout != null) {
        answer(layout);
      }
    }

    @Override
    String whyNoAnswer() {
      return "this instance still waits for the broker, or for its topics";
    }
  }

  private final class PageQuery extends Query<Page> {
    private final Question question;

    PageQuery(UniEmitter<? super Page> emitter, Executor subscriber, Question question) {
      super(emitter, subscriber);
      this.question = question;
    }

    boolean isLocal() {
      return question.isGlobal()
          || assigned == null
          || assigned.contains(question.changelog())
          || pages.isReadable(question.changelog());
    }

    @Override
    void ask() {
      if (!isLocal()) {
        topic.replyTo().ifPresent(this::send);
      } else if (pages.isReadable(question.changelog())) {
        isBusy = true;
        pages
            .read(question, localReads, page -> page)
            .andThen(any -> isBusy = false)
            .onComplete(page -> page.ifPresent(this::answer), this::fail);
      }
    }

    private void send(int replyTo) {
      isBusy = true;
      var asked = new Asked(new QuestionId(self, number), replyTo, question);
      topic
          .send(question.changelog().partition(), List.of(asked))
          .onComplete(
              sent -> {
                isBusy = false;
                if (sent.failed() && !(sent.cause() instanceof GofkaException.Unavailable)) {
                  fail(sent.cause());
                }
              });
    }

    @Override
    String whyNoAnswer() {
      if (question.isGlobal()) {
        return "the global table is still being loaded";
      }
      if (assigned == null) {
        return "this instance hasn't joined its group yet";
      }
      if (pages.mayHaveMoved(question.changelog())) {
        return "this instance hasn't heard from its group's coordinator for session.timeout.ms, so the task with %s may have moved. Ask another instance, or see: %s"
            .formatted(question.changelog(), ShellCommand.of("gofka streams %s", application));
      }
      return isLocal()
          ? "the task with %s is being restored, or can't commit".formatted(question.changelog())
          : "no instance runs the task with %s, or the broker is away. See: %s"
              .formatted(question.changelog(), ShellCommand.of("gofka streams %s", application));
    }
  }

  private static GofkaException unavailable(String message) {
    return new GofkaException.Unavailable(message, null, false);
  }

  private final class Incoming implements QueryTopic.Listener {
    @Override
    public void onMessage(Message message) {
      switch (message) {
        case Asked asked -> responder.onAsked(asked);
        case Piece piece -> queryOf(piece).ifPresent(query -> onPiece(query, piece));
        case Refusal refusal -> queryOf(refusal).ifPresent(query -> onRefusal(query, refusal));
      }
    }

    /** Empty unless a query waits for this answer of another instance. */
    private Optional<PageQuery> queryOf(Message answer) {
      return open.get(answer.id().number()) instanceof PageQuery query && !query.isLocal()
          ? Optional.of(query)
          : Optional.empty();
    }

    private void onPiece(PageQuery query, Piece piece) {
      pieces
          .add(piece)
          .ifPresent(all -> query.answer(QueryRecords.join(all, query.question.range())));
    }

    private void onRefusal(PageQuery query, Refusal refusal) {
      query.fail(
          new GofkaException.Refused(
              "The instance with %s can't answer: %s"
                  .formatted(query.question.changelog(), refusal.reason()),
              null));
    }

    @Override
    public void onReadyToAsk() {
      pageQueries().forEach(Query::maybeAsk);
    }

    @Override
    public void onRefused(Throwable cause) {
      pageQueries().stream().filter(query -> !query.isLocal()).forEach(query -> query.fail(cause));
    }
  }
}
