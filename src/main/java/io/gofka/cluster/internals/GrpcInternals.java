package io.gofka.cluster.internals;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.UnpooledHttpClientConnection;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.impl.GrpcClientImpl;

/** The connections and buffers below Vert.x's gRPC. */
public final class GrpcInternals {
  private GrpcInternals() {}

  /** A client on one connection. The public factories take either a connection or options. */
  public static GrpcClient client(
      Vertx vertx, GrpcClientOptions options, HttpClientConnection connection) {
    return new GrpcClientImpl(vertx, options, connection, false) {};
  }

  /** The channel of an accepted connection, or of a client's connection outside a pool. */
  public static Channel channel(HttpConnection connection) {
    return connection instanceof UnpooledHttpClientConnection client
        ? client.unwrap().channelHandlerContext().channel()
        : ((ConnectionBase) connection).channel();
  }

  /** The bytes of a message, without a copy. */
  public static ByteBuf bytes(Buffer payload) {
    return ((BufferInternal) payload).getByteBuf();
  }
}
