package io.gofka.dashboard.cluster;

import io.gofka.cluster.rpc.report.ReportAsked;
import io.gofka.cluster.rpc.report.ReportFrame;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.internals.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Reads this node's report while somebody looks, here or on another node, and sends it to the other
 * nodes that have asked. Each of them gets its next report only after it has asked for it.
 */
final class OwnReportShell {
  private static final Logger LOG = Loggers.of(OwnReportShell.class);

  /** Sections that take longer come with the next report. */
  private static final long PATIENCE_MS = 100;

  /** A viewer that hasn't asked for so long has left. */
  private static final long GONE_MS = 3_000;

  private static final String SELF = "";

  private static final class Viewer {
    private final ReportWriter writer = new ReportWriter();
    private Promise<ReportFrame> waiting;
    private long known;
    private long askedMs;
  }

  private final Vertx vertx;
  private final OwnReport report;
  private final Interests interests = new Interests();
  private final Map<String, Viewer> viewers = new HashMap<>();
  private boolean watchedHere;
  private long timer = -1;

  OwnReportShell(Vertx vertx, List<ReportSource<?>> sources) {
    this.vertx = vertx;
    this.report = new OwnReport(sources);
  }

  /** Somebody looks at this node's page, or nobody any more. */
  void watched(boolean somebody, JsonObject wanted) {
    watchedHere = somebody;
    if (somebody) {
      interests.put(SELF, wanted);
      begin();
    } else {
      interests.remove(SELF);
    }
  }

  Report current() {
    return report.current(nowMs());
  }

  /**
   * See {@link io.gofka.cluster.rpc.report.ReportAddresses#DASHBOARD_REPORT}.
   *
   * @throws io.gofka.common.ApiException when the request can't be read
   */
  Future<ReportFrame> next(ReportAsked asked) {
    JsonObject wanted =
        asked.interests().length() == 0
            ? new JsonObject()
            : ReceivedJson.sections(asked.interests());
    Viewer viewer = viewers.computeIfAbsent(asked.viewer(), name -> new Viewer());
    if (viewer.waiting != null) {
      viewer.waiting.fail("asked again");
    }
    interests.put(asked.viewer(), wanted);
    viewer.waiting = Promise.promise();
    viewer.known = asked.known();
    viewer.askedMs = nowMs();
    Future<ReportFrame> next = viewer.waiting.future();
    begin();
    return next;
  }

  private void begin() {
    if (timer < 0) {
      timer = vertx.setPeriodic(0, ReportSource.FAST_MS, id -> tick());
    }
  }

  private void tick() {
    viewers
        .entrySet()
        .removeIf(
            entry -> {
              Viewer viewer = entry.getValue();
              boolean gone = viewer.waiting == null && nowMs() - viewer.askedMs > GONE_MS;
              if (gone) {
                interests.remove(entry.getKey());
              }
              return gone;
            });
    if (!watchedHere && viewers.isEmpty()) {
      vertx.cancelTimer(timer);
      timer = -1;
      report.rest();
      return;
    }
    Contexts.timeout(report.read(interests, nowMs()), PATIENCE_MS).onComplete(done -> answer());
  }

  private void answer() {
    if (viewers.isEmpty()) {
      return;
    }
    JsonObject current = current().json();
    for (Viewer viewer : List.copyOf(viewers.values())) {
      if (viewer.waiting != null) {
        Optional<ReportWriter.Numbered> next = viewer.writer.next(viewer.known, current, nowMs());
        if (next.isPresent()) {
          Promise<ReportFrame> waiting = viewer.waiting;
          viewer.waiting = null;
          viewer.askedMs = nowMs();
          waiting.complete(frame(viewer, next.get(), current));
        }
      }
    }
  }

  /** Leaves out the largest sections if the other node could not receive all of them. */
  private static ReportFrame frame(Viewer viewer, ReportWriter.Numbered first, JsonObject current) {
    ReportWriter.Numbered next = first;
    JsonObject fitting = current;
    Buffer sections = next.sections().toBuffer();
    while (sections.length() > ReportFrame.MAX_BYTES && !fitting.isEmpty()) {
      fitting = withoutLargest(fitting);
      next = viewer.writer.next(0, fitting, nowMs()).orElseThrow();
      sections = next.sections().toBuffer();
    }
    return new ReportFrame(next.number(), next.whole(), sections);
  }

  private static JsonObject withoutLargest(JsonObject report) {
    String largest = "";
    int most = -1;
    for (String section : report.fieldNames()) {
      int bytes = report.getJsonObject(section).toBuffer().length();
      if (bytes > most) {
        most = bytes;
        largest = section;
      }
    }
    LOG.debug("{} with {} bytes is too large to be reported", largest, most);
    JsonObject rest = new JsonObject();
    for (String section : report.fieldNames()) {
      if (!section.equals(largest)) {
        rest.put(section, report.getJsonObject(section));
      }
    }
    return rest;
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
