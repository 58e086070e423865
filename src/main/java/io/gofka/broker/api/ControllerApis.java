package io.gofka.broker.api;

import io.gofka.broker.api.acl.AclApis;
import io.gofka.broker.api.cluster.AlterConfigsHandler;
import io.gofka.broker.api.cluster.BrokerLoggers;
import io.gofka.broker.api.cluster.DescribeClusterHandler;
import io.gofka.broker.api.cluster.DescribeConfigsHandler;
import io.gofka.broker.api.cluster.DescribeQuorumHandler;
import io.gofka.broker.api.cluster.IncrementalAlterConfigsHandler;
import io.gofka.broker.api.cluster.UpdateFeaturesHandler;
import io.gofka.broker.api.quota.DescribeClientQuotasHandler;
import io.gofka.broker.api.topic.CreatePartitionsHandler;
import io.gofka.broker.api.topic.CreateTopicsHandler;
import io.gofka.broker.api.topic.DeleteTopicsHandler;
import io.gofka.broker.api.topic.ElectLeadersHandler;
import io.gofka.broker.api.topic.ListPartitionReassignmentsHandler;
import io.gofka.broker.api.user.UserApis;
import io.gofka.protocol.ApiKey;

/**
 * The APIs that every node offers, whether it is a broker or not: administration, and the state of
 * the controllers. A listener for controllers offers only these; Kafka's tools connect to it with
 * {@code --bootstrap-controller}.
 */
public final class ControllerApis {
  private ControllerApis() {}

  /** The handlers of one data loop for a listener that leads to controllers. */
  public static ApiRegistry create(BrokerContext node) {
    ApiRegistry apis = new ApiRegistry();
    register(apis, node.forControllers(), loggers());
    return apis;
  }

  static BrokerLoggers loggers() {
    return BrokerLoggers.ofThisProcess();
  }

  static void register(ApiRegistry apis, BrokerContext node, BrokerLoggers loggers) {
    apis.register(ApiKey.API_VERSIONS, new ApiVersionsHandler(apis, node));
    apis.register(ApiKey.CREATE_TOPICS, new CreateTopicsHandler(node));
    apis.register(ApiKey.DELETE_TOPICS, new DeleteTopicsHandler(node));
    apis.register(ApiKey.CREATE_PARTITIONS, new CreatePartitionsHandler(node));
    apis.register(ApiKey.DESCRIBE_CONFIGS, new DescribeConfigsHandler(node, loggers));
    apis.register(ApiKey.ALTER_CONFIGS, new AlterConfigsHandler(node, loggers));
    apis.register(
        ApiKey.INCREMENTAL_ALTER_CONFIGS, new IncrementalAlterConfigsHandler(node, loggers));
    AclApis.register(apis, node);
    apis.register(ApiKey.DESCRIBE_CLIENT_QUOTAS, new DescribeClientQuotasHandler(node));
    apis.registerLazily(
        ApiKey.ALTER_CLIENT_QUOTAS, () -> ForwardingHandler.alterClientQuotas(node));
    apis.register(ApiKey.DESCRIBE_CLUSTER, new DescribeClusterHandler(node));
    apis.register(ApiKey.DESCRIBE_QUORUM, new DescribeQuorumHandler(node));
    apis.registerLazily(ApiKey.ADD_RAFT_VOTER, () -> ForwardingHandler.addRaftVoter(node));
    apis.registerLazily(ApiKey.REMOVE_RAFT_VOTER, () -> ForwardingHandler.removeRaftVoter(node));
    apis.registerLazily(ApiKey.UNREGISTER_BROKER, () -> ForwardingHandler.unregisterBroker(node));
    apis.registerLazily(
        ApiKey.UNREGISTER_CONTROLLER, () -> ForwardingHandler.unregisterController(node));
    UserApis.register(apis, node);
    apis.register(ApiKey.UPDATE_FEATURES, new UpdateFeaturesHandler(node));
    apis.register(ApiKey.ELECT_LEADERS, new ElectLeadersHandler(node));
    apis.registerLazily(
        ApiKey.ALTER_PARTITION_REASSIGNMENTS,
        () -> ForwardingHandler.alterPartitionReassignments(node));
    apis.register(ApiKey.LIST_PARTITION_REASSIGNMENTS, new ListPartitionReassignmentsHandler(node));
  }
}
