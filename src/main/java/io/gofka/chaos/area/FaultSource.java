package io.gofka.chaos.area;

import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** The section {@code faults} of this node's report. */
final class FaultSource implements ReportSource<JsonObject> {
  static final Section<JsonObject> SECTION = new Section<>("faults") {};

  private final FaultsShell faults;

  FaultSource(FaultsShell faults) {
    this.faults = faults;
  }

  @Override
  public Section<JsonObject> section() {
    return SECTION;
  }

  @Override
  public Future<JsonObject> read(JsonObject interest) {
    return faults
        .running()
        .map(
            running -> {
              JsonObject all = new JsonObject();
              running.forEach(fault -> all.put(fault.id(), fault.asJson()));
              return all;
            });
  }
}
