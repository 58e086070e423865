package io.gofka.metadata.node;

import io.gofka.common.Loggers;
import io.gofka.common.NodeFaults;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.MetadataFeed;
import io.gofka.metadata.command.MetadataFeed.ActiveController;
import io.gofka.metadata.command.MetadataFeed.Entries;
import io.gofka.metadata.command.MetadataFeed.WholeState;
import io.gofka.metadata.controller.MetadataStateMachine;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.metadata.raft.CommittedEntries;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.metadata.record.MetadataRecordCodec;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.protocol.message.MetadataRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;

/**
 * Applies committed metadata from a remote controller and announces it, on nodes without a replica
 * of the metadata log. Runs on the event loop of {@link MetadataVerticle}, which is deployed first.
 *
 * <p>Gets one message at a time: the sender waits for each answer.
 */
public final class MetadataFollowerVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(MetadataFollowerVerticle.class);

  private final MetadataStateMachine machine = new MetadataStateMachine();

  /** Completes when a fault made on purpose no longer keeps the metadata from this node. */
  private Promise<Void> heard = completed();

  public MetadataFollowerVerticle(Bus bus) {
    super(bus);
  }

  private static Promise<Void> completed() {
    Promise<Void> promise = Promise.promise();
    promise.complete();
    return promise;
  }

  @Override
  public Future<?> start() {
    return handlers
        .serve(CommandAddresses.METADATA_FEED, this::onFeedUnlessSilent)
        .compose(next -> handlers.listen(PlatformAddresses.FAULTS_CHANGED, this::onFaults));
  }

  private void onFaults(NodeFaults faults) {
    if (!faults.brokerSilent()) {
      heard.tryComplete();
    } else if (heard.future().isComplete()) {
      heard = Promise.promise();
    }
  }

  private Future<Long> onFeedUnlessSilent(MetadataFeed feed) {
    return heard.future().isComplete()
        ? onFeed(feed)
        : heard.future().compose(ended -> onFeed(feed));
  }

  private Future<Long> onFeed(MetadataFeed feed) {
    return switch (feed) {
      case Entries(List<LogEntry> entries) -> onEntries(entries);
      case WholeState state -> onWholeState(state);
      case ActiveController(String nodeId) -> announce(machine.onLeadershipChanged(nodeId));
    };
  }

  private Future<Long> onEntries(List<LogEntry> entries) {
    ClusterImage before = machine.committed();
    List<ImageChange> changes = new ArrayList<>(entries.size());
    for (LogEntry entry : entries) {
      if (entry.index() >= next()) {
        if (entry.index() > next()) {
          throw new IllegalArgumentException(
              String.format(Locale.ROOT, "received entry %d instead of %d", entry.index(), next()));
        }
        changes.add(machine.onCommitted(entry.index(), () -> records(entry)));
      }
    }
    if (changes.isEmpty()) {
      return Future.succeededFuture(next());
    }
    bus.announce(RaftAddresses.FOLLOWED_ENTRIES, new CommittedEntries(entries));
    return announce(ImageDifference.sum(before, changes));
  }

  /** Large snapshots are decoded on a worker thread. */
  private Future<Long> onWholeState(WholeState state) {
    if (state.index() < next()) {
      return Future.succeededFuture(next());
    }
    return vertx
        .executeBlocking(() -> MetadataSnapshot.decode(state.index(), state.snapshot()))
        .compose(
            image -> {
              LOG.info(
                  "Metadata up to {} from a snapshot: {} topics, {} brokers",
                  image.metadataOffset(),
                  image.topicsByName().size(),
                  image.brokers().size());
              return announce(machine.onSnapshot(image));
            });
  }

  private Future<Long> announce(ImageChange change) {
    return bus.request(ImageAddresses.METADATA_COMMITTED, change).map(announced -> next());
  }

  private long next() {
    return machine.committed().metadataOffset() + 1;
  }

  private static List<MetadataRecord> records(LogEntry entry) {
    return entry.isData() ? MetadataRecordCodec.decode(entry.payload()) : List.of();
  }
}
