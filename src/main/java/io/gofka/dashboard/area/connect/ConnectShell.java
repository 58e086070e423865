package io.gofka.dashboard.area.connect;

import io.gofka.common.Clock;
import io.gofka.common.internals.Contexts;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.tools.connect.ConnectAddress;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.Overview;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The workers that a dashboard knows, on the loop of its HTTP server. Pages and scrapes share their
 * requests, so a slow worker doesn't get more requests from more viewers.
 */
public final class ConnectShell {
  /** Two requests in a row end before a call does. */
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  /** After this time, a scrape takes the previous overview. */
  private static final long SCRAPE_WAIT_MS = 1_000;

  private static final long TOPICS_KEPT_MS = 15_000;

  /** The topics of each connector, by its name. */
  record Topics(Overview overview, Map<String, List<String>> byConnector) {}

  private final Optional<Connectors> connectors;
  private final boolean showsRecords;
  private Future<Overview> reading;
  private Optional<Overview> latest = Optional.empty();
  private Future<Topics> topics;
  private long topicsAskedMs;

  /**
   * @param showsRecords whether this dashboard shows the content of records at all
   */
  public ConnectShell(Vertx vertx, Optional<ConnectAddress> workers, boolean showsRecords) {
    this.connectors = workers.map(address -> new Connectors(vertx, address.withTimeout(TIMEOUT)));
    this.showsRecords = showsRecords;
  }

  public boolean isConfigured() {
    return connectors.isPresent();
  }

  /**
   * @throws Refused if no worker is configured
   */
  Connectors connectors() {
    return connectors.orElseThrow(
        () ->
            new Refused(
                "No worker of Kafka Connect is named. Set visualizer.connect.url on a node, or"
                    + " give gofka dashboard the option --connect."));
  }

  private Future<Overview> overview() {
    if (reading == null || reading.isComplete()) {
      reading =
          connectors().overview().andThen(read -> latest = Optional.ofNullable(read.result()));
    }
    return reading;
  }

  /**
   * The message of a failure can quote records. A user with Alter on the cluster gets it too, since
   * that user can let a connector read any record.
   */
  public Future<Overview> overviewFor(Caller caller) {
    boolean readsRecords =
        showsRecords
            && (caller.mayOnEvery(Operation.READ, ResourceType.TOPIC)
                || caller.mayOnCluster(Operation.ALTER));
    return overview().map(all -> readsRecords ? all : all.withoutMessages());
  }

  /** Empty until the first answer or timeout. */
  public Future<Optional<Overview>> overviewForScrape() {
    return Contexts.waitFor(overview(), SCRAPE_WAIT_MS).map(waited -> latest);
  }

  /** Kept for a while, also as a failure, because it takes a request for each connector. */
  Future<Topics> topics() {
    long nowMs = Clock.SYSTEM.nowMs();
    if (topics == null || (topics.isComplete() && nowMs - topicsAskedMs > TOPICS_KEPT_MS)) {

      topicsAskedMs = nowMs;
      topics =
          overview()
              .compose(
                  all ->
                      connectors()
                          .topicsOf(all.known().connectors())
                          .map(byConnector -> new Topics(all, byConnector)));
    }
    return topics;
  }

  /** The next page must find the result of a command. */
  void onChanged() {
    reading = null;
    topics = null;
  }

  public Future<Void> close() {
    return connectors.map(Connectors::close).orElseGet(Future::succeededFuture);
  }
}
