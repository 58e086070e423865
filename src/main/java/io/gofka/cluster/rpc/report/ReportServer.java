package io.gofka.cluster.rpc.report;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.gofka.cluster.rpc.IncomingCall;
import io.gofka.cluster.rpc.NodeServer;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.proto.DashboardAnswer;
import io.gofka.cluster.rpc.proto.DashboardCall;
import io.gofka.cluster.rpc.proto.Report;
import io.gofka.cluster.rpc.proto.ReportRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.server.GrpcServerRequest;

/** Answers the dashboards of other nodes. Runs on the control loop, which only passes bytes on. */
public final class ReportServer {
  private final Bus bus;
  private final NodeServer server;
  private long lastViewer;

  public ReportServer(Bus bus, NodeServer server) {
    this.bus = bus;
    this.server = server;
  }

  /** A dashboard wants reports. */
  public void onReports(GrpcServerRequest<ReportRequest, Report> stream) {
    new Viewer(stream, server.sender(stream).nodeId() + '/' + ++lastViewer);
  }

  /** One stream of reports. Each request is answered before the next one may come. */
  private final class Viewer {
    private final String name;
    private final IncomingCall<ReportRequest, Report> call;
    private boolean busy;

    Viewer(GrpcServerRequest<ReportRequest, Report> stream, String name) {
      this.name = name;
      this.call = new IncomingCall<>(server, stream);
      stream.endHandler(ended -> call.end());
      stream.handler(this::onRequest);
    }

    private void onRequest(ReportRequest request) {
      if (busy) {
        call.write(
            refusal(
                new ApiException(
                    ErrorCode.INVALID_REQUEST, "the last report is still on its way")));
        return;
      }
      busy = true;
      ReportAsked asked = new ReportAsked(name, request.getKnown(), buffer(request.getInterests()));
      bus.request(ReportAddresses.DASHBOARD_REPORT, asked)
          .onComplete(
              frame -> {
                busy = false;
                call.write(
                    Report.newBuilder()
                        .setNumber(frame.number())
                        .setWhole(frame.whole())
                        .setSections(bytes(frame.sections()))
                        .build());
              },
              this::refuse);
    }

    /** Leaves the end to the client: it may not see the reason on a stream that is closed here. */
    private void refuse(Throwable cause) {
      busy = false;
      call.write(refusal(cause));
    }

    private Report refusal(Throwable cause) {
      return Report.newBuilder().setRefusal(Refusals.of(cause)).build();
    }
  }

  /** A call has come from another node. */
  public void onCall(GrpcServerRequest<DashboardCall, DashboardAnswer> stream) {
    IncomingCall<DashboardCall, DashboardAnswer> call = new IncomingCall<>(server, stream);
    stream.handler(
        request ->
            answer(request)
                .onComplete(
                    answer ->
                        call.end(DashboardAnswer.newBuilder().setAnswer(bytes(answer)).build()),
                    refused ->
                        call.end(
                            DashboardAnswer.newBuilder()
                                .setRefusal(Refusals.of(refused))
                                .build())));
  }

  private Future<Buffer> answer(DashboardCall request) {
    return bus.request(
        ReportAddresses.DASHBOARD_CALL,
        new PassedCall(request.getName(), buffer(request.getRequest())));
  }

  static Buffer buffer(ByteString form) {
    return Buffer.buffer(form.toByteArray());
  }

  static ByteString bytes(Buffer buffer) {
    return UnsafeByteOperations.unsafeWrap(buffer.getBytes());
  }
}
