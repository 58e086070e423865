package io.gofka.chaos.traffic;

import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.report.DemoClients;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;

/** What can be done with producers, or with groups; called on the event loop of the traffic. */
interface ClientKind {
  /** As in the paths of the calls: {@code producers} or {@code groups}. */
  String plural();

  /** As in the names of the calls: {@code producer} or {@code group}. */
  String singular();

  /** What describes one, beside its id. */
  List<Field> fields();

  Set<String> ids(TrafficShell traffic);

  Set<String> ids(DemoClients reported);

  Future<Void> add(TrafficShell traffic, Arguments wanted);

  /** Changes what the request names, and leaves the rest. */
  Future<Void> set(TrafficShell traffic, Arguments wanted);

  void start(TrafficShell traffic, String id);

  Future<Void> stop(TrafficShell traffic, String id);

  Future<Void> remove(TrafficShell traffic, String id);
}
