package io.gofka.common;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logger of a class. Users set levels and appenders by logger name, so a name says the subject
 * and not where its folder lies: {@code io.gofka.broker.network.ClientConnection} logs as {@code
 * io.gofka.network.ClientConnection}. That holds with every back end of SLF4J.
 */
public final class Loggers {
  private static final String OURS = "io.gofka.";

  /** The first that fits counts. Classes in all other packages log under their own names. */
  private static final List<Prefix> PREFIXES =
      List.of(
          new Prefix("common.tls.", "security.tls."),
          new Prefix("protocol.record.", "record."),
          new Prefix("platform.", ""),
          new Prefix("metadata.raft.", "raft."),
          new Prefix("log.replica.", "replica."),
          new Prefix("log.shard.table.", "log.shard."),
          new Prefix("log.shard.work.", "log.shard."),
          new Prefix("log.shard.tier.", "log.shard."),
          new Prefix("log.shard.read.", "log.shard."),
          new Prefix("log.shard.append.", "log.shard."),
          new Prefix("log.shard.cleaning.", "log.shard."),
          new Prefix("log.shard.directory.", "log.shard."),
          new Prefix("log.shard.query.", "log.shard."),
          new Prefix("log.shard.replication.ShardReports", "log.shard.ShardReports"),
          new Prefix("log.shard.replication.ShardRunFiles", "log.shard.ShardRunFiles"),
          new Prefix("log.shard.replication.", "log.replication."),
          new Prefix("log.shard.leader.", "log.replication."),
          new Prefix("coordinator.runtime.", "coordinator."),
          new Prefix("coordinator.", ""),
          new Prefix("broker.", ""),
          new Prefix("cluster.", ""),
          new Prefix("chaos.area.", "dashboard.area.chaos."),
          new Prefix("chaos.story.", "dashboard.area.chaos.story."),
          new Prefix("chaos.traffic.", "dashboard.area.traffic."),
          new Prefix("chaos.", ""),
          new Prefix("node.metrics.", "metrics."),
          new Prefix("local.TestClusterFile", "testing.TestClusterFile"));

  /** The system property that lets every library log below INFO. */
  public static final String WITH_CREDENTIALS = "gofka.log.credentials";

  /** Below INFO, these libraries log URLs, headers or bodies, with keys, tokens and cookies. */
  private static final List<String> OF_HTTP_MESSAGES =
      List.of(
          "org.apache.hc",
          "software.amazon.awssdk",
          "io.vertx.ext",
          "io.netty.handler.codec.http",
          "io.netty.channel.DefaultChannelPipeline");

  /** Has only the status and the id of each response. */
  private static final String AWS_REQUEST_IDS = "software.amazon.awssdk.requestId";

  private record Prefix(String ofPackage, String ofLogger) {}

  private Loggers() {}

  public static Logger of(Class<?> writer) {
    return LoggerFactory.getLogger(nameOf(writer.getName()));
  }

  /** False in a program that has another back end of SLF4J, where Logback may be missing. */
  public static boolean isLogback() {
    return LoggerFactory.getILoggerFactory().getClass().getName().startsWith("ch.qos.logback.");
  }

  /** Whether a logger's DEBUG and TRACE lines are left out, because they can have credentials. */
  public static boolean isLimitedToInfo(String name) {
    return OF_HTTP_MESSAGES.stream().anyMatch(name::startsWith)
        && !name.equals(AWS_REQUEST_IDS)
        && !Boolean.getBoolean(WITH_CREDENTIALS);
  }

  static String nameOf(String className) {
    for (Prefix prefix : PREFIXES) {
      if (className.startsWith(OURS) && className.startsWith(prefix.ofPackage(), OURS.length())) {
        return OURS
            + prefix.ofLogger()
            + className.substring(OURS.length() + prefix.ofPackage().length());
      }
    }
    return className;
  }
}
