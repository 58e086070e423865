package io.gofka.cluster.rpc;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.proto.Address;
import io.gofka.cluster.rpc.proto.CommandVersions;
import io.gofka.cluster.rpc.proto.Leader;
import io.gofka.cluster.rpc.proto.Status;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.PartitionId;
import io.gofka.common.Principal;
import io.gofka.common.Role;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.Recovery;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Converts common values to and from the protobuf messages of {@code node.proto}. Invalid messages
 * fail with {@link IllegalArgumentException}.
 */
public final class Forms {
  private static final int MAX_NAME_CHARS = 249;
  private static final int MAX_HOST_CHARS = 255;

  private Forms() {}

  static Address address(HostPort address) {
    return Address.newBuilder().setHost(address.host()).setPort(address.port()).build();
  }

  static HostPort address(Address form) {
    if (form.getHost().isEmpty() || form.getHost().length() > MAX_HOST_CHARS) {
      throw new IllegalArgumentException(
          "a host name can't have " + form.getHost().length() + " characters");
    }
    return new HostPort(form.getHost(), form.getPort());
  }

  public static ByteString uuid(UUID id) {
    ByteBuffer bytes = ByteBuffer.allocate(16);
    bytes.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()).flip();
    return ByteString.copyFrom(bytes);
  }

  public static UUID uuid(ByteString form) {
    if (form.size() != 16) {
      throw new IllegalArgumentException("an id has 16 bytes, not " + form.size());
    }
    ByteBuffer bytes = form.asReadOnlyByteBuffer();
    return new UUID(bytes.getLong(), bytes.getLong());
  }

  public static List<io.gofka.cluster.rpc.proto.PartitionId> partitionIds(List<PartitionId> ids) {
    return ids.stream()
        .map(
            id ->
                io.gofka.cluster.rpc.proto.PartitionId.newBuilder()
                    .setTopicId(uuid(id.topicId()))
                    .setPartition(id.partition())
                    .build())
        .toList();
  }

  /**
   * @param subject what the request asks about these partitions
   * @throws ApiException INVALID_REQUEST when there are more than {@code limit}
   */
  public static List<PartitionId> partitionIds(
      List<io.gofka.cluster.rpc.proto.PartitionId> forms, int limit, String subject) {
    if (forms.size() > limit) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "a request for the %s of %s partitions; the limit is %s"
              .formatted(subject, forms.size(), limit));
    }
    return forms.stream()
        .map(form -> new PartitionId(uuid(form.getTopicId()), form.getPartition()))
        .toList();
  }

  /** Checks a node's name, which may be empty. The result is safe to log. */
  static String name(String form) {
    if (form.length() > MAX_NAME_CHARS || !form.chars().allMatch(Forms::isNameCharacter)) {
      throw new IllegalArgumentException(
          "a node name has letters, digits, dots, underscores and dashes only, at most "
              + MAX_NAME_CHARS);
    }
    return form;
  }

  private static String clusterId(String form) {
    if (form.length() > MAX_NAME_CHARS || !form.chars().allMatch(c -> c > ' ' && c < 127)) {
      throw new IllegalArgumentException(
          "a cluster id has visible characters of ASCII only, at most " + MAX_NAME_CHARS);
    }
    return form;
  }

  private static boolean isNameCharacter(int c) {
    return c < 128 && (Character.isLetterOrDigit(c) || c == '.' || c == '_' || c == '-');
  }

  public static Leader leader(Leaders.Known known) {
    Leader.Builder form = Leader.newBuilder().setNodeId(known.nodeId()).setTerm(known.term());
    known.address().map(Forms::address).ifPresent(form::setAddress);
    return form.build();
  }

  public static Leaders.Known leader(Leader form) {
    Optional<HostPort> address =
        form.hasAddress() ? Optional.of(address(form.getAddress())) : Optional.empty();
    return new Leaders.Known(form.getTerm(), name(form.getNodeId()), address);
  }

  static io.gofka.cluster.rpc.proto.Principal principal(Principal principal) {
    return io.gofka.cluster.rpc.proto.Principal.newBuilder()
        .setType(principal.type())
        .setName(principal.name())
        .build();
  }

  static Principal principal(io.gofka.cluster.rpc.proto.Principal form) {
    return new Principal(form.getType(), form.getName());
  }

  static CommandVersions commandVersions(Command<?, ?> command) {
    return CommandVersions.newBuilder()
        .setCommand(command.id())
        .setLeastVersion(command.versions().min())
        .setVersion(command.versions().max())
        .build();
  }

  static Map<Integer, VersionRange> commandVersions(List<CommandVersions> forms) {
    Map<Integer, VersionRange> versions = new HashMap<>();
    for (CommandVersions form : forms) {
      if (form.getVersion() > Short.MAX_VALUE || form.getLeastVersion() > form.getVersion()) {
        throw new IllegalArgumentException("versions of command " + form.getCommand());
      }
      versions.put(
          form.getCommand(),
          new VersionRange((short) form.getLeastVersion(), (short) form.getVersion()));
    }
    return versions;
  }

  public static Status status(NodeStatus status, Leaders.Known leader) {
    Status.Builder form =
        Status.newBuilder()
            .setClusterId(status.clusterId())
            .setNodeId(status.nodeId())
            .setDirectoryId(uuid(status.directoryId()))
            .setIncarnationId(uuid(status.incarnationId()))
            .setAddress(address(status.address()))
            .setStanding(status.standing().name())
            .setRecovery(Recovery.text(status.recovery()))
            .setLeader(leader(leader));
    status.roles().stream().sorted().forEach(role -> form.addRoles(role.name()));
    status.formedWith().forEach((nodeId, id) -> form.putFormedWith(nodeId, uuid(id)));
    status.peers().forEach((nodeId, at) -> form.putPeers(nodeId, address(at)));
    return form.build();
  }

  static NodeStatus status(Status form) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (Role role : Role.values()) {
      if (form.getRolesList().contains(role.name())) { // A later release may have more.
        roles.add(role);
      }
    }
    SortedMap<String, UUID> formedWith = new TreeMap<>();
    form.getFormedWithMap().forEach((nodeId, id) -> formedWith.put(name(nodeId), uuid(id)));
    SortedMap<String, HostPort> peers = new TreeMap<>();
    form.getPeersMap().forEach((nodeId, at) -> peers.put(name(nodeId), address(at)));
    if (form.getNodeId().isEmpty()) {
      throw new IllegalArgumentException("a node without a name");
    }
    return new NodeStatus(
        clusterId(form.getClusterId()),
        name(form.getNodeId()),
        uuid(form.getDirectoryId()),
        uuid(form.getIncarnationId()),
        roles,
        address(form.getAddress()),
        Standing.valueOf(form.getStanding()),
        formedWith,
        peers,
        name(form.getLeader().getNodeId()),
        Recovery.parse(form.getRecovery()));
  }

  /** The bytes from reader to writer index, without a copy: they must never change. */
  public static ByteString bytes(ByteBuf heap) {
    return UnsafeByteOperations.unsafeWrap(heap.nioBuffer());
  }

  /** The same bytes on the heap; not copied. */
  public static ByteBuf bytes(ByteString form) {
    if (form.isEmpty()) {
      return Unpooled.EMPTY_BUFFER;
    }
    Parts parts = new Parts();
    try {
      UnsafeByteOperations.unsafeWriteTo(form, parts);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return parts.collected == null ? Unpooled.EMPTY_BUFFER : parts.collected;
  }

  /** Collects the arrays behind a byte string. A parsed one has a single array. */
  private static final class Parts extends ByteOutput {
    private ByteBuf collected;

    @Override
    public void write(byte value) {
      add(Unpooled.wrappedBuffer(new byte[] {value}));
    }

    @Override
    public void write(byte[] value, int offset, int length) {
      add(Unpooled.copiedBuffer(value, offset, length));
    }

    @Override
    public void writeLazy(byte[] value, int offset, int length) {
      add(Unpooled.wrappedBuffer(value, offset, length));
    }

    @Override
    public void write(ByteBuffer value) {
      add(Unpooled.copiedBuffer(value));
    }

    @Override
    public void writeLazy(ByteBuffer value) {
      add(value.hasArray() ? Unpooled.wrappedBuffer(value) : Unpooled.copiedBuffer(value));
    }

    private void add(ByteBuf part) {
      collected = collected == null ? part : Unpooled.copiedBuffer(collected, part);
    }
  }
}
