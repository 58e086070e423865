package io.gofka.dashboard;

import io.gofka.dashboard.area.event.EventArea;
import io.gofka.dashboard.area.figures.FiguresArea;
import io.gofka.dashboard.area.flow.FlowArea;
import io.gofka.dashboard.area.group.GroupArea;
import io.gofka.dashboard.area.message.MessageArea;
import io.gofka.dashboard.area.node.NodeArea;
import io.gofka.dashboard.area.now.NowArea;
import io.gofka.dashboard.area.security.SecurityArea;
import io.gofka.dashboard.area.topic.TopicArea;
import io.gofka.dashboard.area.transaction.TransactionArea;
import java.util.List;
import java.util.stream.Stream;

/** All areas. */
final class Areas {
  private Areas() {}

  static List<Area> create(Surroundings node, Extension extension) {
    List<Area> own =
        List.of(
            new NowArea(node),
            new FiguresArea(node),
            new NodeArea(node),
            new EventArea(node),
            new TopicArea(node),
            new MessageArea(node),
            new GroupArea(node),
            new TransactionArea(node),
            new FlowArea(node),
            new SecurityArea(node));
    return Stream.concat(own.stream(), extension.areas(node).stream()).toList();
  }
}
