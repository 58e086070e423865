package io.gofka.dashboard;

import io.gofka.dashboard.area.connect.ConnectArea;
import io.gofka.dashboard.area.doctor.DoctorArea;
import io.gofka.dashboard.area.event.EventArea;
import io.gofka.dashboard.area.figures.FiguresArea;
import io.gofka.dashboard.area.flow.FlowArea;
import io.gofka.dashboard.area.group.GroupArea;
import io.gofka.dashboard.area.message.MessageArea;
import io.gofka.dashboard.area.move.MoveArea;
import io.gofka.dashboard.area.node.NodeArea;
import io.gofka.dashboard.area.now.NowArea;
import io.gofka.dashboard.area.schema.SchemaArea;
import io.gofka.dashboard.area.security.SecurityArea;
import io.gofka.dashboard.area.topic.TopicArea;
import io.gofka.dashboard.area.transaction.TransactionArea;
import java.util.List;
import java.util.stream.Stream;

/** All areas. */
public final class Areas {
  private Areas() {}

  /** The areas that need only a client and a {@link io.gofka.dashboard.cluster.Cluster}. */
  public static List<Area> withoutNode(DashboardContext context) {
    return List.of(
        new NowArea(context),
        new NodeArea(context),
        new EventArea(context),
        new TopicArea(context),
        new MessageArea(context),
        new SchemaArea(context),
        new GroupArea(context),
        new TransactionArea(context),
        new ConnectArea(context),
        new SecurityArea(context),
        new DoctorArea(context));
  }

  static List<Area> create(DashboardContext context, Extension extension) {
    List<Area> own =
        List.of(
            new NowArea(context),
            new FiguresArea(context),
            new NodeArea(context),
            new EventArea(context),
            new TopicArea(context),
            new MoveArea(context),
            new MessageArea(context),
            new SchemaArea(context),
            new GroupArea(context),
            new TransactionArea(context),
            new ConnectArea(context),
            new FlowArea(context),
            new SecurityArea(context),
            new DoctorArea(context));
    return Stream.concat(own.stream(), extension.areas(context).stream()).toList();
  }
}
