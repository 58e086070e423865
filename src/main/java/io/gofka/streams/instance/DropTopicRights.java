package io.gofka.streams.instance;

import io.gofka.client.GofkaException;
import io.gofka.common.Loggers;
import io.gofka.common.Uuids;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.status.DropRecords;
import io.gofka.streams.topology.InternalTopics;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Lets an application from release 0.3.0 start without rights for {@code APP.dropcounts}. */
final class DropTopicRights {
  private static final Logger LOG = Loggers.of(DropTopicRights.class);

  final String topic;
  private final String application;
  private boolean isOptional;
  private boolean areMissing;

  DropTopicRights(String application) {
    this.application = application;
    this.topic = InternalTopics.dropCounts(application);
  }

  void setOptional(boolean optional) {
    isOptional = optional;
  }

  /**
   * @param topics those that the request names
   * @param withoutTopic takes the place of a request that may have failed only for this topic
   */
  <T> Future<T> tolerate(
      Future<T> request, Collection<String> topics, Supplier<Future<T>> withoutTopic) {
    if (!isOptional || !topics.contains(topic)) {
      return request;
    }
    return request.recover(
        cause -> {
          if (!(cause instanceof GofkaException.AccessDenied
              || cause instanceof GofkaException.Refused)) {
            return Future.failedFuture(cause);
          }
          return withoutTopic
              .get()
              .map(
                  result -> {
                    onMissing(cause);
                    return result;
                  });
        });
  }

  /**
   * A right to create topics is no right to write to them, so a tombstone without effect tries it.
   */
  Future<Void> tryWriting(ClusterAccess access, long timestampMs) {
    var tombstone = new DropRecords(application, Uuids.ZERO).takenOver("", timestampMs);
    return tolerate(access.send(List.of(tombstone)), List.of(topic), Future::succeededFuture);
  }

  boolean areInDoubt() {
    return isOptional && !areMissing;
  }

  private void onMissing(Throwable cause) {
    if (!areMissing) {
      areMissing = true;
      LOG.warn(
          "{}: counts of late and skipped records end with each task, because {} can't be used: {}. To keep the counts, create that topic with one partition and cleanup.policy=compact, allow Read and Write on it, and restart the instances",
          application,
          topic,
          cause.getMessage());
    }
  }

  boolean areMissing() {
    return areMissing;
  }
}
