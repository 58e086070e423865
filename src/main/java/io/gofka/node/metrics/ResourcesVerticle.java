package io.gofka.node.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import io.gofka.common.internals.Contexts;
import io.gofka.common.tls.FileTls;
import io.gofka.node.metrics.ResourceMetrics.OpenFiles;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.security.audit.AuditLog;
import io.vertx.core.Future;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Measures disks, certificates, logins and open files for each scrape. */
public final class ResourcesVerticle extends BusVerticle {
  /** Request for {@link #RESOURCES_MEASURE}. */
  public record MeasureResources() {}

  /** Asks for the current figures. Answered by this verticle. */
  public static final Address<MeasureResources, ResourceMetrics> RESOURCES_MEASURE =
      new Address<>("node.measure-resources");

  /** A disk that hangs for longer is reported with its last figures. */
  private static final long DISK_TIMEOUT_MS = 1_000;

  private final Disks disks;
  private final Set<String> directories;
  private final Supplier<Map<String, FileTls>> tls;
  private final AuditLog audit;
  private final Map<String, Disks.Space> spaces = new HashMap<>();

  /** The latest measurement of each directory, so that a hanging disk takes only one worker. */
  private final Map<String, Future<?>> measurements = new HashMap<>();

  /**
   * @param tls the keys in use at the moment, by listener or setting
   */
  public ResourcesVerticle(
      Bus bus,
      Disks disks,
      Set<String> directories,
      Supplier<Map<String, FileTls>> tls,
      AuditLog audit) {
    super(bus);
    this.disks = disks;
    this.directories = Set.copyOf(directories);
    this.tls = tls;
    this.audit = audit;
  }

  @Override
  public Future<?> start() {
    return handlers.serve(RESOURCES_MEASURE, asked -> measure());
  }

  private Future<ResourceMetrics> measure() {
    List<Future<?>> all = new ArrayList<>();
    directories.forEach(directory -> all.add(measureDisk(directory)));
    Future<Optional<OpenFiles>> files = vertx.executeBlocking(ResourcesVerticle::openFiles, false);
    return Contexts.waitFor(Future.join(all), DISK_TIMEOUT_MS)
        .compose(measured -> files)
        .map(
            open ->
                new ResourceMetrics(
                    version(),
                    Map.copyOf(spaces),
                    silentDisks(),
                    certificateEnds(),
                    audit.failedLogins(),
                    open));
  }

  private Future<?> measureDisk(String directory) {
    Future<?> latest = measurements.get(directory);
    if (latest == null || latest.isComplete()) {
      latest =
          vertx
              .executeBlocking(() -> disks.space(directory), false)
              .andThen(space -> spaces.compute(directory, (path, old) -> space.result()));
      measurements.put(directory, latest);
    }
    return latest;
  }

  private List<String> silentDisks() {
    return directories.stream().filter(path -> !measurements.get(path).succeeded()).toList();
  }

  private Map<String, Instant> certificateEnds() {
    Map<String, Instant> ends = new HashMap<>();
    tls.get()
        .forEach(
            (user, files) ->
                files.current().chainsValidUntil().ifPresent(end -> ends.put(user, end)));
    return ends;
  }

  private static String version() {
    return Objects.requireNonNullElse(
        ResourcesVerticle.class.getPackage().getImplementationVersion(), "unknown");
  }

  /** Blocks, because the JVM counts the entries of a folder. */
  private static Optional<OpenFiles> openFiles() {
    if (ModuleLayer.boot().findModule("jdk.management").isEmpty()
        || !(ManagementFactory.getOperatingSystemMXBean()
            instanceof UnixOperatingSystemMXBean system)) {
      return Optional.empty();
    }
    long limit = system.getMaxFileDescriptorCount();
    try {
      return Optional.of(new OpenFiles(countOpenFiles(system), limit));
    } catch (InternalError noFileLeft) { // Counting needs a file of its own.
      return Optional.of(new OpenFiles(limit, limit));
    }
  }

  /** From version 6.2 on, Linux gives the count as the size of a folder; before, the size is 0. */
  private static long countOpenFiles(UnixOperatingSystemMXBean system) {
    boolean isLinux = System.getProperty("os.name").equals("Linux");
    long count = isLinux ? new File("/proc/self/fd").length() : 0;
    return count > 0 ? count : system.getOpenFileDescriptorCount();
  }
}
