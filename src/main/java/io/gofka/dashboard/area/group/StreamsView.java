package io.gofka.dashboard.area.group;

import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.View;
import io.gofka.metadata.image.TopicImage;
import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.Applications;
import io.gofka.streams.status.StatusReader;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.tools.streams.Summary;
import io.gofka.tools.streams.Summary.TaskRow;
import io.gofka.tools.streams.SummaryJson;
import io.gofka.tools.streams.TimeHolder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The application of Gofka Streams that a group belongs to. Each look reads what is new in {@code
 * APP.streams} and {@code APP.dropcounts}, as the caller, and shows what the looks before have
 * brought.
 *
 * <p>{@code {failure}}, or nothing if the group is no application, or a {@link SummaryJson} with
 * {@code {rows, page, pages}} and one page of tasks: those that need attention first.
 */
final class StreamsView implements View {
  private static final int PAGE_ROWS = 20;

  record Failure(String failure) {}

  private record Page(int rows, int page, int pages) {}

  private final DashboardContext context;
  private final String name;
  private final int page;
  private final Caller caller;
  private final boolean withProblems;
  private final FollowedDrops drops;

  private Optional<UUID> topicId = Optional.empty();
  private StatusReader reader;
  private long nextOffset;
  private final Promise<Void> firstAnswer = Promise.promise();
  private boolean isReading;
  private Optional<Application> application = Optional.empty();
  private Optional<String> failure = Optional.empty();

  /**
   * @param withProblems whether it tells why a task is stuck, which may quote a record
   */
  StreamsView(
      DashboardContext context, String name, int page, Caller caller, boolean withProblems) {
    this.context = context;
    this.name = name;
    this.page = page;
    this.caller = caller;
    this.withProblems = withProblems;
    this.drops = new FollowedDrops(context, caller);
  }

  @Override
  public JsonObject show() {
    maybeRead();
    return failure
        .map(why -> RecordJson.of(new Failure(why)))
        .or(() -> application.map(this::json))
        .orElseGet(JsonObject::new);
  }

  /** Without the application's topic, nothing is read, and there is no answer to wait for. */
  @Override
  public Future<Void> firstAnswer() {
    return isReading ? firstAnswer.future() : Future.succeededFuture();
  }

  private void maybeRead() {
    if (isReading) {
      return;
    }
    Optional<UUID> id =
        context.cluster().image().topic(InternalTopics.streams(name)).map(TopicImage::id);
    if (!id.equals(topicId)) { // A reset deletes the topic.
      topicId = id;
      forget();
      failure = Optional.empty();
    }
    if (id.isEmpty() || reader.isOtherTopic()) {
      return;
    }
    isReading = true;
    Future<Long> read =
        new ClientAnswers(context.client())
            .ask(
                caller,
                "The status of " + name + " can't be read.",
                kafka -> new Applications(kafka).readInto(reader, nextOffset));
    read.compose(
            offset ->
                offset == nextOffset
                    ? Future.succeededFuture(application)
                    : context
                        .vertx()
                        .executeBlocking(() -> Optional.of(reader.application()), false))
        .compose(
            found ->
                found.isEmpty()
                    ? Future.succeededFuture(found)
                    : drops.readOn(found.get()).map(found))
        .onComplete(
            result -> {
              isReading = false;
              failure = Optional.ofNullable(result.cause()).map(Throwable::getMessage);
              if (result.succeeded()) {
                nextOffset = read.result();
                application = result.result().filter(Application::exists);
              } else {
                forget();
              }
              firstAnswer.tryComplete();
            });
  }

  private void forget() {
    reader = new StatusReader(name);
    nextOffset = 0;
    application = Optional.empty();
  }

  private JsonObject json(Application app) {
    Summary summary =
        Summary.of(
            app,
            drops.drops(),
            context.lags().of(name).map(GroupLag::members).orElse(0),
            context.cluster().nowMs());
    Optional<TaskRow> holder =
        summary
            .holder()
            .filter(found -> found.cause() != TimeHolder.Cause.QUIET)
            .map(TimeHolder::task);
    int rows = summary.running().isEmpty() ? 0 : summary.tasks().size();
    int pages = Math.max(1, (rows + PAGE_ROWS - 1) / PAGE_ROWS);
    int shown = Math.min(page, pages);
    List<TaskRow> tasks =
        summary.tasks().stream()
            .limit(rows)
            .sorted(
                Comparator.<TaskRow, Boolean>comparing(
                        task -> pages > 1 && !holder.equals(Optional.of(task)))
                    .thenComparing(
                        task -> pages > 1 && (task.is(Phase.RUNNING) || task.is(Phase.STANDBY))))
            .skip((shown - 1L) * PAGE_ROWS)
            .limit(PAGE_ROWS)
            .toList();
    return SummaryJson.of(summary, tasks, withProblems)
        .mergeIn(RecordJson.of(new Page(rows, shown, pages)));
  }
}
