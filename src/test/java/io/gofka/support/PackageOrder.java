package io.gofka.support;

import java.util.List;

/** The order in which the packages below {@code io.gofka} may import each other. */
public final class PackageOrder {
  /** Each imports only those before it. */
  public static final List<String> TOP_LEVEL =
      List.of(
          "common",
          "protocol",
          "schema",
          "platform",
          "metadata",
          "log",
          "coordinator",
          "broker",
          "cluster",
          "client",
          "streams",
          "tools",
          "mirror",
          "backup",
          "balancing",
          "dashboard",
          "chaos",
          "node",
          "local",
          "cli",
          "testing");

  private PackageOrder() {}
}
