package io.gofka.dashboard.area.figures;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.report.ReportedDamage;
import io.gofka.dashboard.report.ReportedSetAside;
import io.gofka.dashboard.report.ReportedStall;
import io.gofka.log.aside.SetAsideAddresses;
import io.gofka.log.aside.SetAsideAddresses.ListFolders;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.LogAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.gofka.platform.disk.watch.DiskStates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/** What a node measures of itself while somebody looks: the sections of its report. */
public final class FiguresArea implements Area {
  private static final long SET_ASIDE_EVERY_MS = 5_000;
  private static final long DAMAGE_EVERY_MS = 2_000;
  private static final long STALL_EVERY_MS = 1_000;
  private static final long DISK_TIMEOUT_MS = 1_000;

  private final List<ReportSource<?>> sources;

  public FiguresArea(DashboardContext context) {
    this(context.vertx(), context.bus(), context.cluster());
  }

  /**
   * @param cluster tells the image and the name of this node
   */
  public FiguresArea(Vertx vertx, Bus bus, Cluster cluster) {
    NodePartsShell parts = new NodePartsShell(bus);
    ShardsShell shards = new ShardsShell(bus, parts);
    TrafficShell traffic = new TrafficShell(bus, parts, shards);
    DamageEvents events = new DamageEvents(cluster);
    sources =
        List.of(
            new ProcessShell(),
            new DisksShell(vertx, shards),
            ReportSource.of(ReportedSetAside.SECTION, SET_ASIDE_EVERY_MS, () -> setAside(bus)),
            ReportSource.of(
                ReportedDamage.SECTION,
                DAMAGE_EVERY_MS,
                () -> damage(shards).onSuccess(events::onReport)),
            ReportSource.of(ReportedStall.SECTION, STALL_EVERY_MS, () -> stall(bus)),
            traffic,
            traffic.requests(),
            new ConnectionsShell(bus, parts),
            new PushedShell(bus),
            new ProducersShell(shards),
            new SamplesShell(shards),
            new PartitionsShell(vertx, bus, cluster, parts),
            new QuorumShell(bus));
  }

  /** Only a broker that has started answers. */
  private static Future<ReportedSetAside> setAside(Bus bus) {
    return bus.request(SetAsideAddresses.SET_ASIDE_LIST, new ListFolders(DISK_TIMEOUT_MS))
        .map(ReportedSetAside::of)
        .otherwise(new ReportedSetAside(0, 0, 0, List.of(), List.of("the broker hasn't started")));
  }

  /** A node without data probes no disk. */
  private static Future<ReportedStall> stall(Bus bus) {
    return bus.request(DiskAddresses.DISK_STATES, new DiskAddresses.CurrentStates())
        .otherwise(DiskStates.NONE)
        .map(disks -> new ReportedStall(disks.worst().code()));
  }

  private static Future<ReportedDamage> damage(ShardsShell shards) {
    return shards
        .ask(LogAddresses.LOG_DESCRIBE_DAMAGE, new DescribeDamage(Optional.empty()))
        .map(DescribeDamage.Report::ofAll)
        .map(
            all ->
                new ReportedDamage(
                    all.damagedLogs(),
                    all.counts().foundRanges(),
                    all.counts().repairedRanges(),
                    all.counts().givenUpRanges()));
  }

  @Override
  public List<ReportSource<?>> sources() {
    return sources;
  }
}
