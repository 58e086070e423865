package io.gofka.dashboard.cluster;

import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.report.ReportFrame;
import io.gofka.cluster.rpc.report.ReportLinks;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;

/** The connections to the dashboards of other nodes; see {@link ReportLinks} for the errors. */
public interface NodeLinks {
  /** For a node that has no connections to others. */
  NodeLinks NONE =
      new NodeLinks() {
        @Override
        public Future<ReportFrame> report(
            String nodeId, HostPort address, long known, Buffer interests) {
          return none();
        }

        @Override
        public Future<Buffer> call(
            String nodeId, HostPort address, String name, Buffer request, long timeoutMs) {
          return none();
        }

        private <T> Future<T> none() {
          return Future.failedFuture(
              new ApiException(
                  ErrorCode.UNSUPPORTED_VERSION, "can't be reached: server.port is not open here"));
        }

        @Override
        public void close(String nodeId) {}

        @Override
        public Future<Void> close() {
          return Future.succeededFuture();
        }
      };

  /** Over gRPC. */
  static NodeLinks of(Vertx vertx, Bus bus, RpcSettings settings) {
    ReportLinks links = new ReportLinks(vertx, bus, settings);
    return new NodeLinks() {
      @Override
      public Future<ReportFrame> report(
          String nodeId, HostPort address, long known, Buffer interests) {
        return links.report(nodeId, address, known, interests);
      }

      @Override
      public Future<Buffer> call(
          String nodeId, HostPort address, String name, Buffer request, long timeoutMs) {
        return links.call(nodeId, address, name, request, timeoutMs);
      }

      @Override
      public void close(String nodeId) {
        links.close(nodeId);
      }

      @Override
      public Future<Void> close() {
        return links.close();
      }
    };
  }

  Future<ReportFrame> report(String nodeId, HostPort address, long known, Buffer interests);

  Future<Buffer> call(String nodeId, HostPort address, String name, Buffer request, long timeoutMs);

  void close(String nodeId);

  Future<Void> close();
}
