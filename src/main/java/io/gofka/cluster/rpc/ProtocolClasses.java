package io.gofka.cluster.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gofka.cluster.rpc.proto.HelloReply;
import io.gofka.cluster.rpc.proto.HelloRequest;

/**
 * Preloads the protobuf classes. Their first use creates all descriptors, which blocks a thread for
 * hundreds of milliseconds; on the control loop, that would delay votes and heartbeats.
 */
public final class ProtocolClasses {
  private ProtocolClasses() {}

  /** Blocks until they are loaded. Not needed on a node without peers. */
  public static void load() {
    HelloRequest request = HelloRequest.newBuilder().setVersion(1).build();
    HelloReply reply = HelloReply.newBuilder().setVersion(1).build();
    try {
      if (!HelloRequest.parseFrom(request.toByteString()).equals(request)
          || !HelloReply.parseFrom(reply.toByteString()).equals(reply)) {
        throw new IllegalStateException("a decoded message differs from the encoded one");
      }
    } catch (InvalidProtocolBufferException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
