package io.gofka.broker.api.audit;

import static io.gofka.platform.security.audit.AuditEntry.list;

import io.gofka.common.ApiException;
import io.gofka.common.HostPort;
import io.gofka.common.Scram;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.AclMessages;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.AddRaftVoterRequest;
import io.gofka.protocol.message.AlterClientQuotasRequest;
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterReplicaLogDirsRequest;
import io.gofka.protocol.message.AlterShareGroupOffsetsRequest;
import io.gofka.protocol.message.AlterUserGroupsRequest;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.ClaimBucketRequest;
import io.gofka.protocol.message.CreateAclsRequest;
import io.gofka.protocol.message.CreateDelegationTokenRequest;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.DeleteAclsRequest;
import io.gofka.protocol.message.DeleteGroupsRequest;
import io.gofka.protocol.message.DeleteRecordsRequest;
import io.gofka.protocol.message.DeleteSetAsideRequest;
import io.gofka.protocol.message.DeleteShareGroupOffsetsRequest;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.GiveUpRecordsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.OffsetDeleteRequest;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.RemoveRaftVoterRequest;
import io.gofka.protocol.message.RestoreTopicRequest;
import io.gofka.protocol.message.ScrubLogsRequest;
import io.gofka.protocol.message.UnregisterBrokerRequest;
import io.gofka.protocol.message.UnregisterControllerRequest;
import io.gofka.protocol.message.UpdateFeaturesRequest;
import io.gofka.protocol.message.UpdateRestoreRequest;
import io.gofka.protocol.message.WriteTxnMarkersRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Which requests are administrative, and what the audit log says about each. Only the fields named
 * here are logged: never values of settings, credentials or tokens.
 */
final class AdminRequests {
  private AdminRequests() {}

  /** What a request is about; empty when it isn't administrative. */
  static Optional<String> target(ApiKey key, ApiMessage request) {
    return Optional.ofNullable(
        switch (key) {
          case CREATE_TOPICS -> list(((CreateTopicsRequest) request).topics(), t -> t.name());
          case DELETE_TOPICS -> topics((DeleteTopicsRequest) request);
          case CREATE_PARTITIONS ->
              list(
                  ((CreatePartitionsRequest) request).topics(), t -> t.name() + " to " + t.count());
          case DELETE_RECORDS -> records((DeleteRecordsRequest) request);
          case ALTER_CONFIGS ->
              list(
                  ((AlterConfigsRequest) request).resources(),
                  r ->
                      settings(
                          r.resourceType(), r.resourceName(), list(r.configs(), c -> c.name())));
          case INCREMENTAL_ALTER_CONFIGS ->
              list(
                  ((IncrementalAlterConfigsRequest) request).resources(),
                  r ->
                      settings(
                          r.resourceType(), r.resourceName(), list(r.configs(), c -> c.name())));
          case ALTER_REPLICA_LOG_DIRS ->
              list(((AlterReplicaLogDirsRequest) request).dirs(), dir -> dir.path());
          case ALTER_PARTITION_REASSIGNMENTS ->
              list(((AlterPartitionReassignmentsRequest) request).topics(), t -> t.name());
          case ELECT_LEADERS -> election((ElectLeadersRequest) request);
          case ELECT_BY_LOGS -> election((ElectByLogsRequest) request);
          case UPDATE_FEATURES ->
              list(
                  ((UpdateFeaturesRequest) request).featureUpdates(),
                  update -> update.feature() + " to " + update.maxVersionLevel());
          case ADD_RAFT_VOTER -> "node " + ((AddRaftVoterRequest) request).voterId();
          case REMOVE_RAFT_VOTER -> "node " + ((RemoveRaftVoterRequest) request).voterId();
          case UNREGISTER_CONTROLLER ->
              "node " + ((UnregisterControllerRequest) request).controllerId();
          case UNREGISTER_BROKER -> "node " + ((UnregisterBrokerRequest) request).brokerId();
          case DELETE_GROUPS -> list(((DeleteGroupsRequest) request).groupsNames(), name -> name);
          case OFFSET_DELETE -> offsets((OffsetDeleteRequest) request);
          case ALTER_SHARE_GROUP_OFFSETS -> offsets((AlterShareGroupOffsetsRequest) request);
          case DELETE_SHARE_GROUP_OFFSETS -> offsets((DeleteShareGroupOffsetsRequest) request);
          case WRITE_TXN_MARKERS ->
              list(((WriteTxnMarkersRequest) request).markers(), m -> "producer " + m.producerId());
          case CREATE_ACLS ->
              list(((CreateAclsRequest) request).creations(), c -> valid(() -> AclMessages.acl(c)));
          case DELETE_ACLS ->
              list(
                  ((DeleteAclsRequest) request).filters(), f -> valid(() -> AclMessages.filter(f)));
          case ALTER_USER_GROUPS ->
              list(
                  ((AlterUserGroupsRequest) request).changes(),
                  c ->
                      (c.removed() ? "remove %s from %s" : "add %s to %s")
                          .formatted(c.user(), c.group()));
          case ALTER_USER_SCRAM_CREDENTIALS -> users((AlterUserScramCredentialsRequest) request);
          case CREATE_DELEGATION_TOKEN -> owner((CreateDelegationTokenRequest) request);
          case RENEW_DELEGATION_TOKEN, EXPIRE_DELEGATION_TOKEN -> ""; // They only have its secret.
          case ALTER_CLIENT_QUOTAS -> quotas((AlterClientQuotasRequest) request);
          case ALTER_MIRROR -> mirror((AlterMirrorRequest) request);
          case PROMOTE_MIRROR -> promotion((PromoteMirrorRequest) request);
          case UPDATE_RESTORE -> restore((UpdateRestoreRequest) request);
          case CLAIM_BUCKET, EXPORT_METADATA -> "";
          case DELETE_SET_ASIDE -> ((DeleteSetAsideRequest) request).folder();
          case GIVE_UP_RECORDS -> partition((GiveUpRecordsRequest) request);
          case SCRUB_LOGS ->
              Objects.requireNonNullElse(((ScrubLogsRequest) request).topic(), "all topics");
          case RESTORE_TOPIC -> restore((RestoreTopicRequest) request);
          default -> null;
        });
  }

  private static String partition(GiveUpRecordsRequest request) {
    return request.topic() + "-" + request.partition();
  }

  /** Whether an administrative request only asks if it would succeed. */
  static boolean onlyValidates(ApiKey key, ApiMessage request) {
    return switch (key) {
      case GIVE_UP_RECORDS -> ((GiveUpRecordsRequest) request).confirmed().isEmpty();
      case ELECT_BY_LOGS -> ((ElectByLogsRequest) request).validateOnly();
      case CLAIM_BUCKET -> ((ClaimBucketRequest) request).validateOnly();
      case CREATE_TOPICS -> ((CreateTopicsRequest) request).validateOnly();
      case CREATE_PARTITIONS -> ((CreatePartitionsRequest) request).validateOnly();
      case ALTER_CONFIGS -> ((AlterConfigsRequest) request).validateOnly();
      case INCREMENTAL_ALTER_CONFIGS -> ((IncrementalAlterConfigsRequest) request).validateOnly();
      case UPDATE_FEATURES -> ((UpdateFeaturesRequest) request).validateOnly();
      case ALTER_CLIENT_QUOTAS -> ((AlterClientQuotasRequest) request).validateOnly();
      default -> false;
    };
  }

  private static String topics(DeleteTopicsRequest request) {
    return list(request.topicNames(), name -> name)
        + list(request.topics(), t -> t.name() == null ? "id " + t.topicId() : t.name());
  }

  private static String records(DeleteRecordsRequest request) {
    return list(
        request.topics(),
        t ->
            with(
                t.name(), list(t.partitions(), p -> p.partitionIndex() + " before " + p.offset())));
  }

  private static String settings(byte type, String name, String keys) {
    return with(ConfigResource.Type.of(type) + " " + name, keys);
  }

  private static String election(ElectLeadersRequest request) {
    return with(
        request.electionType() == 0 ? "preferred" : "unclean",
        request.topicPartitions() == null
            ? "all partitions"
            : list(request.topicPartitions(), t -> t.topic()));
  }

  private static String election(ElectByLogsRequest request) {
    return with(
        "without brokers " + list(request.withoutBrokers(), String::valueOf),
        request.topics() == null ? "all partitions" : list(request.topics(), t -> t.name()));
  }

  private static String offsets(OffsetDeleteRequest request) {
    return with(request.groupId(), list(request.topics(), t -> t.name()));
  }

  private static String offsets(AlterShareGroupOffsetsRequest request) {
    return with(
        request.groupId(),
        list(
            request.topics(),
            t ->
                with(
                    t.topicName(),
                    list(t.partitions(), p -> p.partitionIndex() + " to " + p.startOffset()))));
  }

  private static String offsets(DeleteShareGroupOffsetsRequest request) {
    return with(request.groupId(), list(request.topics(), t -> t.topicName()));
  }

  private static String valid(Supplier<Object> parsed) {
    try {
      return parsed.get().toString();
    } catch (ApiException invalid) {
      return "invalid";
    }
  }

  private static String users(AlterUserScramCredentialsRequest request) {
    List<String> changes = new ArrayList<>();
    request
        .upsertions()
        .forEach(user -> changes.add("set " + password(user.name(), user.mechanism())));
    request
        .deletions()
        .forEach(
            user ->
                changes.add(
                    GofkaField.USER_REMOVAL.in(user.unknownTaggedFields()).isPresent()
                        ? "remove " + user.name()
                        : "delete " + password(user.name(), user.mechanism())));
    return list(changes, change -> change);
  }

  /** A user has one password for each mechanism, and each is changed by itself. */
  private static String password(String user, byte mechanism) {
    return with(user, Scram.of(mechanism).map(Scram::mechanism).orElse("unknown mechanism"));
  }

  private static String owner(CreateDelegationTokenRequest request) {
    String name = request.ownerPrincipalName();
    return name == null || name.isEmpty() ? "" : request.ownerPrincipalType() + ":" + name;
  }

  private static String quotas(AlterClientQuotasRequest request) {
    return list(
        request.entries(),
        entry ->
            with(
                list(
                    entry.entity(),
                    e -> e.entityType() + " " + Objects.toString(e.entityName(), "<default>")),
                list(entry.ops(), op -> op.key() + (op.remove() ? " removed" : "=" + op.value()))));
  }

  private static String restore(UpdateRestoreRequest request) {
    return with(
        request.name(),
        (request.finishes() ? "finish " : "create ")
            + list(request.topics(), topic -> topic.name()));
  }

  private static String mirror(AlterMirrorRequest request) {
    List<String> details = new ArrayList<>();
    details.add(MirrorAction.of(request.action()).map(MirrorAction::name).orElse("invalid"));
    if (request.source() != null) {
      details.add(
          "source " + list(List.of(request.source().split(",", -1)), AdminRequests::address));
    }
    if (request.clientProperties() != null) {
      details.add("login");
    }
    if (request.acls() >= 0) {
      details.add(request.acls() == 0 ? "without ACLs" : "with ACLs");
    }
    return with(request.name(), list(details, detail -> detail));
  }

  /** Null for the steps that clients repeat while they wait. */
  private static String promotion(PromoteMirrorRequest request) {
    return PromotionStep.of(request.step())
        .filter(
            step ->
                switch (step) {
                  case END, END_BY_FORCE, VERIFIED -> true;
                  case CHECK, CONFIRM, RECHECK -> false;
                })
        .map(step -> with(request.name(), step + " " + list(request.topicIds(), Uuids::toBase64)))
        .orElse(null);
  }

  /** Null for the list of folders. */
  private static String restore(RestoreTopicRequest request) {
    String target = request.source() + (request.name() == null ? "" : " as " + request.name());
    String keys = list(request.configs(), setting -> setting.key());
    return request.source().isEmpty() ? null : keys.isEmpty() ? target : with(target, keys);
  }

  /** What isn't an address may be a URL with a password. */
  private static String address(String text) {
    try {
      return HostPort.parse(text).toString();
    } catch (IllegalArgumentException invalid) {
      return "invalid";
    }
  }

  private static String with(String subject, String details) {
    return subject + " (" + details + ")";
  }
}
