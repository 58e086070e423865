package io.gofka.cluster.rpc.report;

import io.gofka.cluster.rpc.Greetings;
import io.gofka.cluster.rpc.NodeConnection;
import io.gofka.cluster.rpc.NodeDialer;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.proto.DashboardCall;
import io.gofka.cluster.rpc.proto.Report;
import io.gofka.cluster.rpc.proto.ReportRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.client.GrpcClientRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Asks the dashboards of other nodes. Each node gets a connection of its own for that, so that
 * large reports delay neither Raft nor commands. It is opened by the first request and stays open
 * until {@link #close(String)}. To be used on one event loop only.
 */
public final class ReportLinks {
  private final Vertx vertx;
  private final Bus bus;
  private final RpcSettings settings;
  private final Map<String, Link> links = new HashMap<>();
  private NodeDialer dialer;

  public ReportLinks(Vertx vertx, Bus bus, RpcSettings settings) {
    this.vertx = vertx;
    this.bus = bus;
    this.settings = settings;
  }

  /**
   * The next report of a node. Errors: BROKER_NOT_AVAILABLE when it has no process, or closed the
   * connection; REQUEST_TIMED_OUT when it doesn't answer; UNSUPPORTED_VERSION when its release
   * can't work with this release; those of the other node. After an error, the next report is a
   * whole one.
   */
  public Future<ReportFrame> report(String nodeId, HostPort address, long known, Buffer interests) {
    return link(nodeId, address).report(known, interests);
  }

  /**
   * Passes a call to a node. The same errors as {@link #report}, but REQUEST_TIMED_OUT only when
   * the call was sent; COORDINATOR_NOT_AVAILABLE when it could not be sent.
   */
  public Future<Buffer> call(
      String nodeId, HostPort address, String name, Buffer request, long timeoutMs) {
    DashboardCall form =
        DashboardCall.newBuilder().setName(name).setRequest(ReportServer.bytes(request)).build();
    return link(nodeId, address)
        .connection()
        .compose(
            connection -> connection.call(NodeMethods.DASHBOARD, form, timeoutMs),
            ReportLinks::unsent)
        .compose(
            reply ->
                reply.hasRefusal()
                    ? Future.failedFuture(Refusals.read(reply.getRefusal()))
                    : Future.succeededFuture(ReportServer.buffer(reply.getAnswer())),
            cause -> cause instanceof NodeConnection.NotSent ? unsent(cause) : unreachable(cause));
  }

  private static <T> Future<T> unsent(Throwable cause) {
    return ReportLinks.<T>unreachable(cause)
        .recover(
            failure ->
                Future.failedFuture(
                    ((ApiException) failure).errorCode() == ErrorCode.REQUEST_TIMED_OUT
                        ? new ApiException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "can't be reached")
                        : failure));
  }

  /** Closes the connection to a node; what is unanswered fails. */
  public void close(String nodeId) {
    Link link = links.remove(nodeId);
    if (link != null) {
      link.close();
    }
  }

  /** Closes everything. */
  public Future<Void> close() {
    List.copyOf(links.keySet()).forEach(this::close);
    return dialer == null ? Future.succeededFuture() : dialer.close();
  }

  private Link link(String nodeId, HostPort address) {
    Link known = links.get(nodeId);
    if (known != null && (!known.address.equals(address) || known.isBroken())) {
      close(nodeId);
      known = null;
    }
    if (known == null) {
      known = new Link(address, dialer().dial(address, nodeId));
      links.put(nodeId, known);
    }
    return known;
  }

  private NodeDialer dialer() {
    if (dialer == null) {
      dialer = new NodeDialer(vertx, settings, Greetings.forDashboard(bus), new SplittableRandom());
    }
    return dialer;
  }

  private static <T> Future<T> unreachable(Throwable cause) {
    if (cause instanceof ApiException) {
      return Future.failedFuture(cause);
    }
    return Future.failedFuture(
        NodeConnection.isRefusal(cause)
            ? new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "its process has ended")
            : new ApiException(ErrorCode.REQUEST_TIMED_OUT, "it can't be reached"));
  }

  /** The connection to one node, with its stream of reports. */
  private static final class Link {
    private final HostPort address;
    private final Future<NodeConnection> connection;
    private Future<GrpcClientRequest<ReportRequest, Report>> stream;
    private Promise<ReportFrame> next;
    private boolean closed;

    Link(HostPort address, Future<NodeConnection> dialled) {
      this.address = address;
      this.connection =
          dialled.compose(
              made -> {
                if (closed) {
                  made.close();
                  return Future.failedFuture("no longer wanted");
                }
                made.closed().onComplete(gone -> broke("the connection broke"));
                return Future.succeededFuture(made);
              });
    }

    Future<NodeConnection> connection() {
      return connection;
    }

    boolean isBroken() {
      return closed || connection.failed();
    }

    Future<ReportFrame> report(long known, Buffer interests) {
      if (next != null) {
        return Future.failedFuture(new IllegalStateException("the last report is on its way"));
      }
      Promise<ReportFrame> asked = Promise.promise();
      next = asked;
      ReportRequest form =
          ReportRequest.newBuilder()
              .setKnown(known)
              .setInterests(ReportServer.bytes(interests))
              .build();
      if (stream == null) {
        stream = connection.compose(this::open);
      }
      stream.onComplete(
          opened -> opened.write(form),
          cause -> ReportLinks.<ReportFrame>unreachable(cause).onFailure(this::fail));
      return asked.future();
    }

    private Future<GrpcClientRequest<ReportRequest, Report>> open(NodeConnection made) {
      return made.stream(NodeMethods.REPORTS)
          .onSuccess(
              opened -> {
                opened.exceptionHandler(broken -> broke("the connection broke"));
                NodeConnection.replies(opened)
                    .compose(
                        response -> {
                          response.handler(this::onReport);
                          return response.end();
                        })
                    .onComplete(ended -> broke("its reports have ended"));
              });
    }

    private void onReport(Report form) {
      if (form.hasRefusal()) {
        fail(Refusals.read(form.getRefusal()));
      } else if (next != null) {
        Promise<ReportFrame> asked = next;
        next = null;
        asked.complete(
            new ReportFrame(
                form.getNumber(), form.getWhole(), ReportServer.buffer(form.getSections())));
      }
    }

    private void broke(String why) {
      fail(new ApiException(ErrorCode.REQUEST_TIMED_OUT, why));
    }

    /** The next request opens a new connection. */
    private void fail(Throwable cause) {
      Promise<ReportFrame> asked = next;
      next = null; // Before closing, which would fail it for another reason.
      close();
      if (asked != null) {
        asked.fail(cause);
      }
    }

    void close() {
      if (!closed) {
        closed = true;
        connection.onSuccess(NodeConnection::close);
      }
    }
  }
}
