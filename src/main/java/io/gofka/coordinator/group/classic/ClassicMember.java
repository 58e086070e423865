package io.gofka.coordinator.group.classic;

import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroup.Protocol;
import io.gofka.coordinator.group.story.Who;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.HeapSizes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** One member of a {@link ClassicGroup}: its settings, its assignment, and its waiting requests. */
final class ClassicMember {
  private final String memberId;
  private final Optional<String> groupInstanceId;
  private final String clientId;
  private final String clientHost;
  private List<Protocol> protocols;
  private int sessionTimeoutMs;
  private int rebalanceTimeoutMs;
  private Bytes assignment = Bytes.EMPTY;
  private boolean joinedOnce;
  private OptionalLong parkedJoin = OptionalLong.empty();
  private OptionalLong parkedSync = OptionalLong.empty();
  private final MemberPatience patience = new MemberPatience();

  ClassicMember(String memberId, JoinGroup join) {
    this.memberId = memberId;
    this.groupInstanceId = join.groupInstanceId();
    this.clientId = join.clientId();
    this.clientHost = join.clientHost();
    update(join);
  }

  /** A member as it was saved; its session begins anew. */
  ClassicMember(GroupRecord.Member saved, String protocolName) {
    this.memberId = saved.memberId();
    this.groupInstanceId = saved.groupInstanceId();
    this.clientId = saved.clientId();
    this.clientHost = saved.clientHost();
    this.protocols = List.of(new Protocol(protocolName, saved.subscription()));
    this.sessionTimeoutMs = saved.sessionTimeoutMs();
    this.rebalanceTimeoutMs = saved.rebalanceTimeoutMs();
    this.assignment = saved.assignment();
    this.joinedOnce = true;
  }

  String memberId() {
    return memberId;
  }

  Optional<String> groupInstanceId() {
    return groupInstanceId;
  }

  String clientId() {
    return clientId;
  }

  String clientHost() {
    return clientHost;
  }

  Who who() {
    return new Who(memberId, groupInstanceId.orElse(""), clientId, clientHost);
  }

  int sessionTimeoutMs() {
    return sessionTimeoutMs;
  }

  int rebalanceTimeoutMs() {
    return rebalanceTimeoutMs;
  }

  Bytes assignment() {
    return assignment;
  }

  void assign(Bytes newAssignment) {
    assignment = newAssignment;
  }

  /** An estimate of its memory, without its assignment. */
  long heapBytes() {
    return HeapSizes.MEMBER_BYTES
        + HeapSizes.ofText(groupInstanceId.orElse(""))
        + HeapSizes.ofText(clientId)
        + HeapSizes.ofProtocols(protocols);
  }

  /** Takes over the settings from a new join of the member. */
  void update(JoinGroup join) {
    protocols = join.protocols();
    sessionTimeoutMs = join.sessionTimeoutMs();
    rebalanceTimeoutMs = join.rebalanceTimeoutMs();
  }

  /** Whether these are the protocols and the metadata of its last join. */
  boolean wants(List<Protocol> others) {
    return protocols.equals(others);
  }

  /** Whether a consumer's join names the topics of its last one. */
  boolean subscribesAsIn(JoinGroup join) {
    return ConsumerSubscription.topics(protocols.get(0).metadata())
        .equals(ConsumerSubscription.topics(join.protocols().get(0).metadata()));
  }

  List<Protocol> protocols() {
    return protocols;
  }

  boolean supports(String protocolName) {
    return protocols.stream().anyMatch(protocol -> protocol.name().equals(protocolName));
  }

  /** The member's metadata for this protocol; empty if it doesn't support it. */
  Bytes metadata(String protocolName) {
    for (Protocol protocol : protocols) {
      if (protocol.name().equals(protocolName)) {
        return protocol.metadata();
      }
    }
    return Bytes.EMPTY;
  }

  /** Whether the member has been part of a generation: before that it cannot send heartbeats. */
  boolean joinedOnce() {
    return joinedOnce;
  }

  void joined() {
    joinedOnce = true;
    patience.onRebalance();
  }

  MemberPatience patience() {
    return patience;
  }

  boolean awaitsJoin() {
    return parkedJoin.isPresent();
  }

  boolean awaitsSync() {
    return parkedSync.isPresent();
  }

  void parkJoin(long requestId) {
    parkedJoin = OptionalLong.of(requestId);
  }

  void parkSync(long requestId) {
    parkedSync = OptionalLong.of(requestId);
  }

  /** The join that is to be answered, which from now on isn't parked any more. */
  OptionalLong takeJoin() {
    OptionalLong taken = parkedJoin;
    parkedJoin = OptionalLong.empty();
    return taken;
  }

  /** The sync that is to be answered, which from now on isn't parked any more. */
  OptionalLong takeSync() {
    OptionalLong taken = parkedSync;
    parkedSync = OptionalLong.empty();
    return taken;
  }

  /** For the node's log file. */
  @Override
  public String toString() {
    return memberId
        + groupInstanceId.map(id -> " (instance " + id + ")").orElse("")
        + " of client "
        + clientId
        + " at "
        + clientHost;
  }
}
