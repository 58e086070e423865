package io.gofka.dashboard.area.group;

import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.metadata.image.TopicImage;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.Applications;
import io.gofka.streams.status.DropReader;
import io.gofka.streams.status.DropRecords;
import io.gofka.streams.status.StoredDrops;
import io.gofka.streams.topology.InternalTopics;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.UUID;

/** What one {@link StreamsView} has read of {@code APP.dropcounts}, as its caller. */
final class FollowedDrops {
  /** A reset changes both. */
  private record Source(UUID topicId, UUID identity) {}

  private final DashboardContext context;
  private final Caller caller;
  private Optional<Source> source = Optional.empty();
  private DropReader reader;
  private long nextOffset;
  private StoredDrops drops = StoredDrops.NONE;

  FollowedDrops(DashboardContext context, Caller caller) {
    this.context = context;
    this.caller = caller;
  }

  StoredDrops drops() {
    return drops;
  }

  /** Reads what is new. Only one call at a time. A failure becomes the problem of the drops. */
  Future<?> readOn(Application app) {
    Optional<Source> current =
        context
            .cluster()
            .image()
            .topic(InternalTopics.dropCounts(app.name()))
            .map(TopicImage::id)
            .flatMap(topicId -> app.identity().map(identity -> new Source(topicId, identity)));
    if (current.isEmpty()) {
      source = current;
      drops = StoredDrops.NONE;
      return Future.succeededFuture();
    }
    boolean isNew = !current.equals(source);
    if (isNew) {
      source = current;
      reader = new DropReader(new DropRecords(app.name(), current.get().identity()));
      nextOffset = 0;
    }
    return new ClientAnswers(context.client())
        .ask(
            caller,
            InternalTopics.dropCounts(app.name()) + " can't be read.",
            kafka -> new Applications(kafka).readInto(reader, nextOffset))
        .compose(
            offset -> {
              boolean isSame = offset == nextOffset && !isNew;
              nextOffset = offset;
              return isSame
                  ? Future.succeededFuture(drops)
                  : context.vertx().executeBlocking(reader::drops, false);
            })
        .onFailure(cause -> source = Optional.empty())
        .otherwise(StoredDrops::unreadable)
        .map(read -> drops = read);
  }
}
