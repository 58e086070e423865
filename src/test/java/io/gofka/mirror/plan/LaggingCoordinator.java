package io.gofka.mirror.plan;

import io.gofka.broker.api.group.OffsetCommitHandler;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The real group coordinator of {@link TwoClusters}. Its image changes only when it catches up. */
final class LaggingCoordinator {
  final CoordinatorDriver driver = new CoordinatorDriver();
  private final TwoClusters both;

  LaggingCoordinator(TwoClusters both) {
    this.both = both;
  }

  void catchUp() {
    driver.useUnchanged(both.image);
  }

  /** Passes the request on as the handler does. Returns the errors; none while the log waits. */
  List<ErrorCode> commit(Step.CommitOffsets step) {
    List<CommitOffsets.Offset> offsets = new ArrayList<>();
    Principal sender = Principal.ofMirror(TwoClusters.MIRROR);
    for (var asked : step.request().topics()) {
      for (var partition : asked.partitions()) {
        driver
            .image()
            .topic(asked.topicId())
            .ifPresent(topic -> offsets.add(OffsetCommitHandler.offset(topic, partition, sender)));
      }
    }
    long id =
        driver.commit(
            new CommitOffsets(
                step.group(), -1, "", Optional.empty(), OptionalLong.empty(), offsets));
    read(step.group());
    return driver.answered(id) ? driver.codes(id) : List.of();
  }

  /** Shows the group's offsets in the local view, apart from those of deleted topics. */
  void read(String group) {
    Map<TopicPartition, GroupView.Offset> offsets = new HashMap<>();
    for (var it :
        driver.core().fetchOffsets(new FetchOffsets.Query(group, Optional.empty())).offsets()) {
      if (both.image.topic(it.topicId()).isPresent()) {
        offsets.put(it.partition(), new GroupView.Offset(it.offset(), it.metadata()));
      }
    }
    both.localGroups.put(group, new GroupView(0, Set.of(), offsets));
  }
}
