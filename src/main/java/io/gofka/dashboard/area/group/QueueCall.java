package io.gofka.dashboard.area.group;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Meaning;
import io.gofka.dashboard.call.Permission;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.StoppedPartition;
import io.gofka.tools.queue.QueueAdmin;
import io.gofka.tools.queue.QueueSettings;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** Tells the settings of a share group, and the partitions that its key order has stopped. */
final class QueueCall {
  private record Queue(
      @Meaning(
              "Each has `label` and `text`, for people. Empty without DescribeConfigs on the group.")
          List<Shown> settings,
      @Meaning(
              "The partitions that deliver no further keys, in topics that the user may read. Each has `topic`, `partition`, and for the record that holds it `offset`, `deliveryCount` and `waitingRecords`.")
          List<Stopped> stopped) {
    static Queue of(QueueAdmin.Status status) {
      return new Queue(
          status.settings().map(QueueSettings::inWords).orElse(Map.of()).entrySet().stream()
              .map(each -> new Shown(each.getKey(), each.getValue()))
              .toList(),
          status.stopped().stream().map(Stopped::of).toList());
    }
  }

  private record Shown(String label, String text) {}

  private record Stopped(
      String topic, int partition, long offset, int deliveryCount, int waitingRecords) {
    static Stopped of(StoppedPartition at) {
      return new Stopped(
          at.partition().topic(),
          at.partition().partition(),
          at.offset(),
          at.deliveryCount(),
          at.waitingRecords());
    }
  }

  private final ClientAnswers client;

  QueueCall(ClientAnswers client) {
    this.client = client;
  }

  Call call() {
    return new Call(
        "group.queue",
        "GET",
        "/groups/{group}/queue",
        Access.FIGURES,
        Permission.onGroup(Operation.DESCRIBE),
        "Tells the main settings of a share group, and the partitions that its key order has stopped.",
        List.of(GroupCommands.GROUP),
        Queue.class,
        this::answer);
  }

  private Future<Queue> answer(Arguments wanted) {
    String group = wanted.text("group");
    return client
        .ask(
            wanted.caller(),
            "The settings of " + group + " can’t be shown.",
            gofka -> new QueueAdmin(gofka).status(group))
        .map(Queue::of);
  }
}
