package io.gofka.cluster.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.gofka.cluster.internals.GrpcInternals;
import io.gofka.cluster.rpc.proto.ClaimsReply;
import io.gofka.cluster.rpc.proto.ClaimsRequest;
import io.gofka.cluster.rpc.proto.CommandReply;
import io.gofka.cluster.rpc.proto.CopyBatchesReply;
import io.gofka.cluster.rpc.proto.CopyBatchesRequest;
import io.gofka.cluster.rpc.proto.DashboardAnswer;
import io.gofka.cluster.rpc.proto.DashboardCall;
import io.gofka.cluster.rpc.proto.DeadLettersReply;
import io.gofka.cluster.rpc.proto.DeadLettersRequest;
import io.gofka.cluster.rpc.proto.EndOffsetsReply;
import io.gofka.cluster.rpc.proto.EndOffsetsRequest;
import io.gofka.cluster.rpc.proto.ForwardedCommand;
import io.gofka.cluster.rpc.proto.Heartbeat;
import io.gofka.cluster.rpc.proto.HeartbeatReply;
import io.gofka.cluster.rpc.proto.HelloReply;
import io.gofka.cluster.rpc.proto.HelloRequest;
import io.gofka.cluster.rpc.proto.LeaderEpochsReply;
import io.gofka.cluster.rpc.proto.LeaderEpochsRequest;
import io.gofka.cluster.rpc.proto.MetadataFrame;
import io.gofka.cluster.rpc.proto.MetadataRequest;
import io.gofka.cluster.rpc.proto.Nothing;
import io.gofka.cluster.rpc.proto.PromiseReply;
import io.gofka.cluster.rpc.proto.PromiseRequest;
import io.gofka.cluster.rpc.proto.ProofReply;
import io.gofka.cluster.rpc.proto.ProofRequest;
import io.gofka.cluster.rpc.proto.RaftEnvelope;
import io.gofka.cluster.rpc.proto.Report;
import io.gofka.cluster.rpc.proto.ReportRequest;
import io.gofka.cluster.rpc.proto.SchemaIdsReply;
import io.gofka.cluster.rpc.proto.SchemaIdsRequest;
import io.gofka.cluster.rpc.proto.SchemasReply;
import io.gofka.cluster.rpc.proto.SchemasRequest;
import io.gofka.cluster.rpc.proto.ShareStateReply;
import io.gofka.cluster.rpc.proto.ShareStateRequest;
import io.gofka.cluster.rpc.proto.TransactionPartitionsReply;
import io.gofka.cluster.rpc.proto.TransactionPartitionsRequest;
import io.gofka.cluster.rpc.proto.WriteMarkersReply;
import io.gofka.cluster.rpc.proto.WriteMarkersRequest;
import io.gofka.cluster.rpc.replica.ReplicaFrameReader;
import io.gofka.cluster.rpc.replica.ReplicaFrameWriter;
import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.common.CodecException;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.common.WireFormat;
import java.io.IOException;

/**
 * The calls of {@code node.proto}, for client and server.
 *
 * <p>They replace the generated ones, which also accept JSON and copy the bytes of each message
 * once more.
 */
public final class NodeMethods {
  private static final ServiceName NODE = ServiceName.create("gofka", "Node");

  /**
   * One call.
   *
   * @param <Q> the request
   * @param <R> the response
   */
  public record Method<Q extends MessageLite, R extends MessageLite>(
      ServiceMethod<R, Q> client, ServiceMethod<Q, R> server) {
    /** The HTTP path of the call. */
    String path() {
      return "/" + server.fullMethodName();
    }
  }

  static final Method<ProofRequest, ProofReply> PROVE =
      method("Prove", ProofRequest.parser(), ProofReply.parser());
  static final Method<HelloRequest, HelloReply> HELLO =
      method("Hello", HelloRequest.parser(), HelloReply.parser());
  static final Method<RaftEnvelope, Nothing> RAFT =
      method("Raft", RaftEnvelope.parser(), Nothing.parser());
  public static final Method<ForwardedCommand, CommandReply> COMMAND =
      method("Command", ForwardedCommand.parser(), CommandReply.parser());
  public static final Method<MetadataRequest, MetadataFrame> METADATA =
      method("Metadata", MetadataRequest.parser(), MetadataFrame.parser());
  public static final Method<Heartbeat, HeartbeatReply> SESSION =
      method("Session", Heartbeat.parser(), HeartbeatReply.parser());

  static final Method<LeaderEpochsRequest, LeaderEpochsReply> LEADER_EPOCHS =
      method("LeaderEpochs", LeaderEpochsRequest.parser(), LeaderEpochsReply.parser());

  static final Method<CopyBatchesRequest, CopyBatchesReply> COPY_BATCHES =
      method("CopyBatches", CopyBatchesRequest.parser(), CopyBatchesReply.parser());

  public static final Method<ReportRequest, Report> REPORTS =
      method("Reports", ReportRequest.parser(), Report.parser());
  public static final Method<DashboardCall, DashboardAnswer> DASHBOARD =
      method("Dashboard", DashboardCall.parser(), DashboardAnswer.parser());
  static final Method<TransactionPartitionsRequest, TransactionPartitionsReply>
      TRANSACTION_PARTITIONS =
          method(
              "TransactionPartitions",
              TransactionPartitionsRequest.parser(),
              TransactionPartitionsReply.parser());
  static final Method<WriteMarkersRequest, WriteMarkersReply> WRITE_MARKERS =
      method("WriteMarkers", WriteMarkersRequest.parser(), WriteMarkersReply.parser());
  static final Method<ClaimsRequest, ClaimsReply> CLAIM_TRANSACTIONS =
      method("ClaimTransactions", ClaimsRequest.parser(), ClaimsReply.parser());
  static final Method<ShareStateRequest, ShareStateReply> SHARE_STATE =
      method("ShareState", ShareStateRequest.parser(), ShareStateReply.parser());
  static final Method<EndOffsetsRequest, EndOffsetsReply> END_OFFSETS =
      method("EndOffsets", EndOffsetsRequest.parser(), EndOffsetsReply.parser());
  static final Method<DeadLettersRequest, DeadLettersReply> DEAD_LETTERS =
      method("DeadLetters", DeadLettersRequest.parser(), DeadLettersReply.parser());
  static final Method<SchemasRequest, SchemasReply> SCHEMAS =
      method("Schemas", SchemasRequest.parser(), SchemasReply.parser());
  static final Method<SchemaIdsRequest, SchemaIdsReply> SCHEMA_IDS =
      method("SchemaIds", SchemaIdsRequest.parser(), SchemaIdsReply.parser());
  static final Method<PromiseRequest, PromiseReply> PROMISE =
      method("Promise", PromiseRequest.parser(), PromiseReply.parser());

  /**
   * The path of the replication stream, for {@link ReplicaFrameWriter} and {@link
   * ReplicaFrameReader}.
   */
  public static final String REPLICATE_PATH = "/" + NODE.fullyQualifiedName() + "/Replicate";

  private NodeMethods() {}

  /**
   * Loads the message classes. The first time, this takes some hundred milliseconds, so it must not
   * run on an event loop.
   */
  static void load() {
    HelloRequest hello = HelloRequest.newBuilder().setVersion(Limits.VERSION).build();
    GrpcMessage message = HELLO.client().encoder().encode(hello, WireFormat.PROTOBUF);
    HELLO.server().decoder().decode(message);
  }

  private static <Q extends MessageLite, R extends MessageLite> Method<Q, R> method(
      String name, Parser<Q> requests, Parser<R> replies) {
    return new Method<>(
        ServiceMethod.client(NODE, name, new Encoder<Q>(), new Decoder<>(replies)),
        ServiceMethod.server(NODE, name, new Encoder<R>(), new Decoder<>(requests)));
  }

  private static final class Encoder<T extends MessageLite> implements GrpcMessageEncoder<T> {
    @Override
    public GrpcMessage encode(T message, WireFormat format) {
      return GrpcMessage.message("identity", format, Buffer.buffer(message.toByteArray()));
    }

    @Override
    public boolean accepts(WireFormat format) {
      return format == WireFormat.PROTOBUF;
    }
  }

  private record Decoder<T extends MessageLite>(Parser<T> parser) implements GrpcMessageDecoder<T> {
    @Override
    public T decode(GrpcMessage message) {
      if (message.format() != WireFormat.PROTOBUF) {
        throw new CodecException("messages are protobuf, not " + message.format());
      }
      ByteBuf bytes = GrpcInternals.bytes(message.payload());
      try {
        return parser.parseFrom(input(bytes));
      } catch (IOException unreadable) {
        throw new CodecException(unreadable);
      }
    }

    /** Received bytes are on the heap and not shared, so the message may refer to them. */
    private static CodedInputStream input(ByteBuf bytes) {
      ByteString wrapped =
          bytes.hasArray()
              ? UnsafeByteOperations.unsafeWrap(
                  bytes.array(), bytes.arrayOffset() + bytes.readerIndex(), bytes.readableBytes())
              : UnsafeByteOperations.unsafeWrap(bytes.nioBuffer());
      CodedInputStream input = wrapped.newCodedInput();
      input.enableAliasing(true);
      return input;
    }

    @Override
    public boolean accepts(WireFormat format) {
      return format == WireFormat.PROTOBUF;
    }
  }
}
