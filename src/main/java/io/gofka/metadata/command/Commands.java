package io.gofka.metadata.command;

import io.gofka.metadata.command.Command.Form;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AddRaftVoterRequest;
import io.gofka.protocol.message.AddRaftVoterResponse;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.gofka.protocol.message.AllocateProducerIdsResponse;
import io.gofka.protocol.message.AlterClientQuotasRequest;
import io.gofka.protocol.message.AlterClientQuotasResponse;
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.AlterConfigsResponse;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorResponse;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse;
import io.gofka.protocol.message.AlterPartitionReply;
import io.gofka.protocol.message.AlterUserGroupsRequest;
import io.gofka.protocol.message.AlterUserGroupsResponse;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.AlterUserScramCredentialsResponse;
import io.gofka.protocol.message.AskToStopCommand;
import io.gofka.protocol.message.BalanceStepCommand;
import io.gofka.protocol.message.BeginRoundCommand;
import io.gofka.protocol.message.BeginRoundReply;
import io.gofka.protocol.message.CreateAclsRequest;
import io.gofka.protocol.message.CreateAclsResponse;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreatePartitionsResponse;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.DeleteAclsRequest;
import io.gofka.protocol.message.DeleteAclsResponse;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsResponse;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectByLogsResponse;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.ElectLeadersResponse;
import io.gofka.protocol.message.FinishRoundCommand;
import io.gofka.protocol.message.FinishRoundReply;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse;
import io.gofka.protocol.message.NoteDeclarationsCommand;
import io.gofka.protocol.message.RaiseSchemaIdCommand;
import io.gofka.protocol.message.RegisterBrokerCommand;
import io.gofka.protocol.message.RegisterControllerCommand;
import io.gofka.protocol.message.RemoveRaftVoterRequest;
import io.gofka.protocol.message.RemoveRaftVoterResponse;
import io.gofka.protocol.message.ReplicasFailedCommand;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.TokenExpiryCommand;
import io.gofka.protocol.message.UnregisterBrokerRequest;
import io.gofka.protocol.message.UnregisterBrokerResponse;
import io.gofka.protocol.message.UnregisterControllerRequest;
import io.gofka.protocol.message.UnregisterControllerResponse;
import io.gofka.protocol.message.UpdateFeaturesRequest;
import io.gofka.protocol.message.UpdateFeaturesResponse;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorReply;
import io.gofka.protocol.message.UpdateTiersCommand;
import io.gofka.protocol.message.UpdateTiersReply;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * All commands of the active controller. If a request fails as a whole, the result is an {@link
 * io.gofka.common.ApiException}; errors of single topics, partitions and resources are in the
 * replies.
 *
 * <p>The number of a command and the meaning of each version never change, because the other node
 * may run a neighbouring release.
 */
public final class Commands {
  /** First number of the commands that only nodes send; those of clients have their API keys. */
  static final int FIRST_OWN = 1_000;

  /** Filled by the declarations below. */
  private static final Map<Short, Command<?, ?>> BY_ID = new HashMap<>();

  /** Create topics. One result for each name, in the order of the request. */
  public static final Command<CreateTopicsRequest, CreateTopicsResponse> CREATE_TOPICS =
      ofClients(ApiKey.CREATE_TOPICS, 7);

  /** Delete topics. TOPIC_DELETION_DISABLED when the cluster is configured so. */
  public static final Command<DeleteTopicsRequest, DeleteTopicsResponse> DELETE_TOPICS =
      ofClients(ApiKey.DELETE_TOPICS, 6);

  /** Add partitions to topics. */
  public static final Command<CreatePartitionsRequest, CreatePartitionsResponse> CREATE_PARTITIONS =
      ofClients(ApiKey.CREATE_PARTITIONS, 3);

  /** Replace all settings of resources, each resource as a whole or not at all. */
  public static final Command<AlterConfigsRequest, AlterConfigsResponse> ALTER_CONFIGS =
      ofClients(ApiKey.ALTER_CONFIGS, 2);

  /** Set and remove client quotas (KIP-546). One result for each entity, in the same order. */
  public static final Command<AlterClientQuotasRequest, AlterClientQuotasResponse>
      ALTER_CLIENT_QUOTAS = ofClients(ApiKey.ALTER_CLIENT_QUOTAS, 1);

  /** Change single settings of resources (KIP-339), each resource as a whole or not at all. */
  public static final Command<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse>
      INCREMENTAL_ALTER_CONFIGS = ofClients(ApiKey.INCREMENTAL_ALTER_CONFIGS, 1);

  /**
   * Move partitions to other replicas, or cancel such moves (KIP-455). Answered when they are
   * accepted, not when they are finished.
   */
  public static final Command<
          AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse>
      ALTER_PARTITION_REASSIGNMENTS = ofClients(ApiKey.ALTER_PARTITION_REASSIGNMENTS, 1);

  /**
   * Elect leaders of partitions (KIP-460). For a request without partitions, which means all, the
   * reply only has those whose leader changed or whose election failed.
   */
  public static final Command<ElectLeadersRequest, ElectLeadersResponse> ELECT_LEADERS =
      ofClients(ApiKey.ELECT_LEADERS, 2);

  /** Create ACLs. One result for each, in the order of the request. */
  public static final Command<CreateAclsRequest, CreateAclsResponse> CREATE_ACLS =
      ofClients(ApiKey.CREATE_ACLS, 3);

  /** Delete the ACLs that filters select. One result for each filter, in the same order. */
  public static final Command<DeleteAclsRequest, DeleteAclsResponse> DELETE_ACLS =
      ofClients(ApiKey.DELETE_ACLS, 3);

  /** Add users to user groups and remove them, all or none. INVALID_REQUEST, POLICY_VIOLATION. */
  public static final Command<AlterUserGroupsRequest, AlterUserGroupsResponse> ALTER_USER_GROUPS =
      ofClients(ApiKey.ALTER_USER_GROUPS, 0);

  /** Unregister a broker that won't come back. BROKER_ID_NOT_REGISTERED. */
  public static final Command<UnregisterBrokerRequest, UnregisterBrokerResponse> UNREGISTER_BROKER =
      ofClients(ApiKey.UNREGISTER_BROKER, 0);

  /** Unregister a controller that has no vote. CONTROLLER_ID_NOT_REGISTERED. */
  public static final Command<UnregisterControllerRequest, UnregisterControllerResponse>
      UNREGISTER_CONTROLLER = ofClients(ApiKey.UNREGISTER_CONTROLLER, 0);

  /**
   * Change finalized feature levels (KIP-584, KIP-1022), all or none. The error is that of the
   * first update that can't be made; its message names the feature. INVALID_UPDATE_VERSION,
   * FEATURE_UPDATE_FAILED, INVALID_REQUEST.
   */
  public static final Command<UpdateFeaturesRequest, UpdateFeaturesResponse> UPDATE_FEATURES =
      ofClients(ApiKey.UPDATE_FEATURES, 2);

  /**
   * Make a controller a voter that so far only follows the metadata log (KIP-853). DUPLICATE_VOTER
   * when it is a voter already, INCONSISTENT_CLUSTER_ID, INVALID_REQUEST when no controller of this
   * id and directory follows the log, REQUEST_TIMED_OUT when it has not caught up in time, or
   * another change of the voters is in progress.
   */
  public static final Command<AddRaftVoterRequest, AddRaftVoterResponse> ADD_RAFT_VOTER =
      ofClients(ApiKey.ADD_RAFT_VOTER, 1);

  /**
   * Remove a voter; the controller continues to follow the log (KIP-853). VOTER_NOT_FOUND,
   * INCONSISTENT_CLUSTER_ID, INVALID_REQUEST for the last voter, REQUEST_TIMED_OUT when another
   * change of the voters is in progress.
   */
  public static final Command<RemoveRaftVoterRequest, RemoveRaftVoterResponse> REMOVE_RAFT_VOTER =
      ofClients(ApiKey.REMOVE_RAFT_VOTER, 0);

  /**
   * Describe the state of the quorum (KIP-595), as the active controller knows it; nothing is
   * written to the log. The reply always describes the metadata log, whatever topic was requested.
   * It has the names of all nodes ({@link io.gofka.protocol.NodeNames}), but not their addresses.
   */
  public static final Command<DescribeQuorumRequest, DescribeQuorumResponse> DESCRIBE_QUORUM =
      ofClients(ApiKey.DESCRIBE_QUORUM, 2);

  /**
   * Allocate a block of producer ids to a broker. Answered when the allocation is committed.
   * BROKER_ID_NOT_REGISTERED.
   */
  public static final Command<AllocateProducerIdsRequest, AllocateProducerIdsResponse>
      ALLOCATE_PRODUCER_IDS = ofClients(ApiKey.ALLOCATE_PRODUCER_IDS, 0);

  /**
   * Register a broker at its start. DUPLICATE_BROKER_REGISTRATION, INVALID_REGISTRATION,
   * UNSUPPORTED_VERSION.
   */
  public static final Command<RegisterBroker, RegisterBroker.Registration> REGISTER_BROKER =
      ofNodes(
          FIRST_OWN,
          "RegisterBroker",
          RegisterBrokerCommand.HIGHEST_VERSION,
          () -> RegistrationForms.BROKER,
          () -> RegistrationForms.REGISTRATION);

  /**
   * Register a controller with its addresses; answered with its numeric id. INVALID_REGISTRATION.
   */
  public static final Command<RegisterController, Integer> REGISTER_CONTROLLER =
      ofNodes(
          FIRST_OWN + 1,
          "RegisterController",
          RegisterControllerCommand.HIGHEST_VERSION,
          () -> RegistrationForms.CONTROLLER,
          () -> RegistrationForms.NUMERIC_ID);

  /**
   * Change the ISR of partitions, requested by their leader (KIP-497, KIP-903). Refused as a whole
   * with STALE_BROKER_EPOCH or BROKER_ID_NOT_REGISTERED.
   *
   * <p>One result for each partition, in the same order: its new state, or NOT_CONTROLLER,
   * FENCED_LEADER_EPOCH, INVALID_UPDATE_VERSION, INELIGIBLE_REPLICA, INVALID_REQUEST,
   * UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION; NEW_LEADER_ELECTED when the ISR was accepted and
   * another broker leads.
   *
   * <p>Every accepted change increases the partition epoch, even if the ISR stays the same: so at
   * most one of several requests with the same epoch is accepted.
   */
  public static final Command<AlterPartitionCommand, AlterPartitionReply> ALTER_PARTITION =
      ofNodes(
          FIRST_OWN + 2,
          "AlterPartition",
          AlterPartitionCommand.HIGHEST_VERSION,
          () -> LeaderForms.ALTER_PARTITION,
          () -> LeaderForms.ALTERED);

  /**
   * Report replicas that a running broker can't use, because a disk has failed. It is removed from
   * their ISR and as their leader if another replica is in sync. Otherwise nothing changes, because
   * no other replica has all records. Later it can rejoin the ISR like any follower that has caught
   * up.
   *
   * <p>Kafka does this for whole log directories (KIP-112, KIP-858). STALE_BROKER_EPOCH,
   * BROKER_ID_NOT_REGISTERED; deleted partitions are ignored.
   */
  public static final Command<ReplicasFailedCommand, Void> REPLICAS_FAILED =
      ofNodes(
          FIRST_OWN + 3,
          "ReplicasFailed",
          ReplicasFailedCommand.HIGHEST_VERSION,
          () -> Form.of(ReplicasFailedCommand::read),
          () -> null);

  /** Ask whether a node may stop now; nothing is written to the log. */
  public static final Command<AskToStop, AskToStop.Answer> ASK_TO_STOP =
      ofNodes(
          FIRST_OWN + 4,
          "AskToStop",
          AskToStopCommand.HIGHEST_VERSION,
          () -> StopForms.ASK,
          () -> StopForms.ANSWER);

  /** Set and delete SCRAM credentials (KIP-554), those of each user together or not at all. */
  public static final Command<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse>
      ALTER_USER_SCRAM_CREDENTIALS = ofClients(ApiKey.ALTER_USER_SCRAM_CREDENTIALS, 0);

  /** Create the users of a configuration file that no file has named before. */
  public static final Command<FirstUsers, Void> FIRST_USERS =
      ofNodes(FIRST_OWN + 5, "FirstUsers", 0, () -> UserForms.FIRST_USERS, () -> null);

  /** Store a new delegation token. POLICY_VIOLATION when there are too many. */
  public static final Command<DelegationTokenImage, Void> CREATE_TOKEN =
      ofNodes(FIRST_OWN + 6, "CreateToken", 0, () -> UserForms.TOKEN, () -> null);

  /**
   * Renew, shorten or remove a delegation token. DELEGATION_TOKEN_NOT_FOUND,
   * DELEGATION_TOKEN_OWNER_MISMATCH, DELEGATION_TOKEN_EXPIRED.
   */
  public static final Command<TokenExpiryCommand, DelegationTokenImage> SET_TOKEN_EXPIRY =
      ofNodes(
          FIRST_OWN + 7,
          "TokenExpiry",
          0,
          () -> Form.of(TokenExpiryCommand::read),
          () -> UserForms.TOKEN);

  /**
   * Create, change or remove a mirror. DUPLICATE_RESOURCE, RESOURCE_NOT_FOUND, INVALID_REQUEST,
   * POLICY_VIOLATION, TOPIC_DELETION_DISABLED.
   */
  public static final Command<AlterMirrorRequest, AlterMirrorResponse> ALTER_MIRROR =
      ofClients(ApiKey.ALTER_MIRROR, 0);

  /**
   * Create and change the topics of a mirror, in the order of the schema's fields. Repeating it
   * does no harm. Refused as a whole with RESOURCE_NOT_FOUND, INVALID_UPDATE_VERSION when the
   * mirror has another version, or POLICY_VIOLATION for more than 10,000 topics, new partitions and
   * settings together.
   */
  public static final Command<UpdateMirrorCommand, UpdateMirrorReply> UPDATE_MIRROR =
      ofNodes(
          FIRST_OWN + 8,
          "UpdateMirror",
          0,
          () -> Form.of(UpdateMirrorCommand::read),
          () -> Form.of(UpdateMirrorReply::read));

  /**
   * Commit manifests, raise the starts of tiered partitions, and forget emptied folders. Repeating
   * it does no harm. Refused as a whole with POLICY_VIOLATION for more than 10,000 changes.
   *
   * <p>A partition's change is refused with UNKNOWN_TOPIC_ID unless the topic has that folder,
   * UNKNOWN_TOPIC_OR_PARTITION, FENCED_LEADER_EPOCH, INVALID_UPDATE_VERSION unless it has the next
   * generation, INVALID_REQUEST for a lower end or a manifest outside the partition's folder, or
   * INVALID_CONFIG for any manifest while the brokers have different buckets.
   */
  public static final Command<UpdateTiersCommand, UpdateTiersReply> UPDATE_TIERS =
      ofNodes(
          FIRST_OWN + 9,
          "UpdateTiers",
          0,
          () -> Form.of(UpdateTiersCommand::read),
          () -> Form.of(UpdateTiersReply::read));

  /**
   * Create a tiered topic that begins with the manifests of an old folder. The errors of {@link
   * #CREATE_TOPICS}; POLICY_VIOLATION for a folder that this cluster writes or is deleting,
   * INVALID_REQUEST.
   */
  public static final Command<RestoreTopicCommand, Void> RESTORE_TOPIC =
      ofNodes(
          FIRST_OWN + 10, "RestoreTopic", 0, () -> Form.of(RestoreTopicCommand::read), () -> null);

  /**
   * Issue the next mark for the bucket. INVALID_CONFIG while the brokers have different buckets.
   */
  public static final Command<BeginRoundCommand, BeginRoundReply> BEGIN_ROUND =
      ofNodes(
          FIRST_OWN + 11,
          "BeginRound",
          0,
          () -> Form.of(BeginRoundCommand::read),
          () -> Form.of(BeginRoundReply::read));

  /**
   * Judge a listing of the bucket's marks. Repeating it does no harm. INVALID_CONFIG while the
   * brokers have different buckets, INVALID_UPDATE_VERSION for a round that began before a claim.
   */
  public static final Command<FinishRoundCommand, FinishRoundReply> FINISH_ROUND =
      ofNodes(
          FIRST_OWN + 12,
          "FinishRound",
          0,
          () -> Form.of(FinishRoundCommand::read),
          () -> Form.of(FinishRoundReply::read));

  /**
   * Raise the highest schema id in the metadata. Repeating it does no harm. UNKNOWN_TOPIC_ID if
   * that {@code _schemas} is deleted.
   */
  public static final Command<RaiseSchemaIdCommand, Void> RAISE_SCHEMA_ID =
      ofNodes(
          FIRST_OWN + 13,
          "RaiseSchemaId",
          0,
          () -> Form.of(RaiseSchemaIdCommand::read),
          () -> null);

  /**
   * Carry out one decision of self-balancing. INVALID_UPDATE_VERSION if it is based on outdated
   * metadata, so repeating it does no harm; UNSUPPORTED_VERSION while a node is too old.
   */
  public static final Command<BalanceStepCommand, Void> BALANCE_STEP =
      ofNodes(
          FIRST_OWN + 14, "BalanceStep", 0, () -> Form.of(BalanceStepCommand::read), () -> null);

  /**
   * Report the losses of a broker's replicas, and the logs of partitions without a leader.
   * Repeating it does no harm. STALE_BROKER_EPOCH; deleted partitions are ignored.
   */
  public static final Command<ReportReplicasCommand, Void> REPORT_REPLICAS =
      ofNodes(
          FIRST_OWN + 15,
          "ReportReplicas",
          0,
          () -> Form.of(ReportReplicasCommand::read),
          () -> null);

  /**
   * Say why partitions have no leader, and elect the best logs without some brokers.
   * UNKNOWN_TOPIC_OR_PARTITION, BROKER_ID_NOT_REGISTERED.
   */
  public static final Command<ElectByLogsRequest, ElectByLogsResponse> ELECT_BY_LOGS =
      ofClients(ApiKey.ELECT_BY_LOGS, 0);

  /** Remember which declarations a broker's cluster file has. Repeating it does no harm. */
  public static final Command<NoteDeclarationsCommand, Void> NOTE_DECLARATIONS =
      ofNodes(
          FIRST_OWN + 16,
          "NoteDeclarations",
          0,
          () -> Form.of(NoteDeclarationsCommand::read),
          () -> null);

  private Commands() {}

  private static <Q extends ApiMessage, R extends ApiMessage> Command<Q, R> ofClients(
      ApiKey api, int firstVersion) {
    return register(Command.ofClients(api, firstVersion));
  }

  private static <Q, R> Command<Q, R> ofNodes(
      int id,
      String name,
      int latestVersion,
      Supplier<Form<Q, ?>> request,
      Supplier<Form<R, ?>> reply) {
    return register(Command.ofNodes(id, name, latestVersion, request, reply));
  }

  private static <Q, R> Command<Q, R> register(Command<Q, R> command) {
    if (BY_ID.put(command.id(), command) != null) {
      throw new IllegalStateException("two commands have the number " + command.id());
    }
    return command;
  }

  /** All commands of this release. */
  public static Collection<Command<?, ?>> all() {
    return Collections.unmodifiableCollection(BY_ID.values());
  }

  /** The command with this number; empty when this release doesn't have it. */
  public static Optional<Command<?, ?>> of(int id) {
    return Optional.ofNullable(BY_ID.get((short) id));
  }
}
