package io.gofka.platform.security;

import io.gofka.common.ErrorCode;
import java.util.Set;

/** Types of resources that permissions apply to, with Kafka's codes. */
public enum ResourceType {
  TOPIC(
      2,
      ErrorCode.TOPIC_AUTHORIZATION_FAILED,
      Operation.READ,
      Operation.WRITE,
      Operation.CREATE,
      Operation.DELETE,
      Operation.ALTER,
      Operation.DESCRIBE,
      Operation.DESCRIBE_CONFIGS,
      Operation.ALTER_CONFIGS),
  GROUP(
      3,
      ErrorCode.GROUP_AUTHORIZATION_FAILED,
      Operation.READ,
      Operation.DELETE,
      Operation.DESCRIBE,
      Operation.DESCRIBE_CONFIGS,
      Operation.ALTER_CONFIGS),
  /** The cluster as a whole. There is one, {@link #CLUSTER_NAME}. */
  CLUSTER(
      4,
      ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
      Operation.CREATE,
      Operation.ALTER,
      Operation.DESCRIBE,
      Operation.CLUSTER_ACTION,
      Operation.DESCRIBE_CONFIGS,
      Operation.ALTER_CONFIGS,
      Operation.IDEMPOTENT_WRITE),
  TRANSACTIONAL_ID(
      5,
      ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
      Operation.WRITE,
      Operation.DESCRIBE,
      Operation.TWO_PHASE_COMMIT),
  /** Named by the token's id. */
  DELEGATION_TOKEN(6, ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED, Operation.DESCRIBE),
  /** The owner of delegation tokens, named as a principal: {@code User:alice}. */
  USER(
      7,
      ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
      Operation.CREATE_TOKENS,
      Operation.DESCRIBE_TOKENS);

  /** The name of the only resource of type {@link #CLUSTER}. */
  public static final String CLUSTER_NAME = "kafka-cluster";

  private final byte code;
  private final ErrorCode refusal;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of can't be changed.
  private final Set<Operation> operations;

  ResourceType(int code, ErrorCode refusal, Operation... operations) {
    this.code = (byte) code;
    this.refusal = refusal;
    this.operations = Set.of(operations);
  }

  public byte code() {
    return code;
  }

  /** The error for a client without the permission. */
  public ErrorCode refusal() {
    return refusal;
  }

  /** The operations that exist for this type. */
  public Set<Operation> operations() {
    return operations;
  }
}
