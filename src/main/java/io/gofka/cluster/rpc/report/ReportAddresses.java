package io.gofka.cluster.rpc.report;

import io.gofka.common.HostPort;
import io.gofka.platform.bus.Address;
import io.vertx.core.buffer.Buffer;
import java.util.Map;

/** The addresses between the dashboards of different nodes. */
public final class ReportAddresses {
  /**
   * The next report for the dashboard of another node. Answered by DashboardVerticle as soon as
   * there is something new, and after a second in any case. No errors.
   */
  public static final Address<ReportAsked, ReportFrame> DASHBOARD_REPORT =
      new Address<>("dashboard.report");

  /**
   * A call of the dashboard from another node. Answered by DashboardVerticle. Errors: those of the
   * call; INVALID_REQUEST when it was refused.
   */
  public static final Address<PassedCall, Buffer> DASHBOARD_CALL = new Address<>("dashboard.call");

  /**
   * The visualizers that are connected to this node or are configured here, by name, with the
   * address at which other nodes reach them. Answered by RpcVerticle. No errors.
   */
  public static final Address<Visualizers, Map<String, HostPort>> VISUALIZERS =
      new Address<>("rpc.visualizers");

  private ReportAddresses() {}

  /** Request for {@link #VISUALIZERS}. */
  public record Visualizers() {}
}
