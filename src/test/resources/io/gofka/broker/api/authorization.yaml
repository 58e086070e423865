# What each API asks the authorizer for, and what a client gets that is refused everything. Requests and responses
# hold the fields that differ from their defaults, but for error messages and the cluster's id. "topic" and "group" exist; "none" doesn't, and gets the same answer.
# Questions stand in the order in which they are first asked. The version is the latest one, unless it is given.
# AuthorizationIT sends the same requests to Apache Kafka and compares the answers.

ApiVersions:
  request: {clientSoftwareName: test, clientSoftwareVersion: "1"}
  asks: [] # A client needs it before it can log in.

Produce:
  version: 12
  request:
    acks: -1
    topicData:
      - {name: topic, partitionData: [{index: 0}]}
      - {name: none, partitionData: [{index: 0}]}
  asks: [WRITE TOPIC topic, WRITE TOPIC none]
  refusal:
    responses:
      - {name: topic, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]}
      - {name: none, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]}

Fetch:
  version: 12
  request:
    topics:
      - {topic: topic, partitions: [{partition: 0}]}
      - {topic: none, partitions: [{partition: 0}]}
  asks: [READ TOPIC topic, READ TOPIC none]
  refusal:
    responses:
      - topic: topic
        partitions:
          - {errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: 0}
      - topic: none
        partitions:
          - {errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: 0}

ShareFetch: # Then READ for each topic; ShareHandlersTest has that, since topics are named by id.
  request: {groupId: group, memberId: member}
  asks: [READ GROUP group]
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

ShareAcknowledge: # The same.
  request: {groupId: group, memberId: member, shareSessionEpoch: 1}
  asks: [READ GROUP group]
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

ListOffsets:
  request:
    topics:
      - {name: topic, partitions: [{partitionIndex: 0, timestamp: -1}]}
      - {name: none, partitions: [{partitionIndex: 0, timestamp: -1}]}
  asks: [DESCRIBE TOPIC topic, DESCRIBE TOPIC none]
  refusal:
    topics:
      - {name: topic, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}
      - {name: none, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}

Metadata:
  version: 10
  request:
    topics: [{name: topic}, {name: none}]
    allowAutoTopicCreation: true
    includeClusterAuthorizedOperations: true
    includeTopicAuthorizedOperations: true
  asks: [DESCRIBE TOPIC topic, DESCRIBE TOPIC none, DESCRIBE CLUSTER kafka-cluster]
  refusal:
    brokers: [{nodeId: 1, host: 127.0.0.7, port: 9092, rack: rack-a}]
    controllerId: 1
    topics:
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, name: topic}
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, name: none}
    clusterAuthorizedOperations: 0

OffsetCommit:
  version: 9
  request: {groupId: group, topics: [{name: topic, partitions: [{committedOffset: 5}]}]}
  asks: [READ GROUP group]
  refusal: {topics: [{name: topic, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}]}

TxnOffsetCommit:
  version: 5
  request: {transactionalId: id, groupId: group, topics: [{name: topic, partitions: [{committedOffset: 5}]}]}
  asks: [WRITE TRANSACTIONAL_ID id]
  refusal: {topics: [{name: topic, partitions: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]}]}

OffsetFetch:
  request: {groups: [{groupId: group, topics: null}, {groupId: none, topics: null}]}
  asks: [DESCRIBE GROUP group, DESCRIBE GROUP none]
  refusal:
    groups:
      - {groupId: group, errorCode: GROUP_AUTHORIZATION_FAILED}
      - {groupId: none, errorCode: GROUP_AUTHORIZATION_FAILED}

FindCoordinator:
  request: {keyType: 0, coordinatorKeys: [group, none]}
  asks: [DESCRIBE GROUP group, DESCRIBE GROUP none]
  refusal:
    coordinators:
      - {key: group, nodeId: -1, port: -1, errorCode: GROUP_AUTHORIZATION_FAILED}
      - {key: none, nodeId: -1, port: -1, errorCode: GROUP_AUTHORIZATION_FAILED}

JoinGroup:
  request: {groupId: group, sessionTimeoutMs: 10000, protocolType: consumer}
  asks: [READ GROUP group]
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

SyncGroup:
  request: {groupId: group, protocolType: consumer, protocolName: range}
  asks: [READ GROUP group]
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

Heartbeat:
  request: {groupId: group}
  asks: [READ GROUP group]
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

LeaveGroup:
  request: {groupId: group, members: [{memberId: member}]}
  asks: [READ GROUP group]
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

DescribeGroups:
  request: {groups: [group, none], includeAuthorizedOperations: true}
  asks: [DESCRIBE GROUP group, DESCRIBE GROUP none]
  refusal:
    groups:
      - {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: group}
      - {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: none}

ConsumerGroupHeartbeat:
  request: {groupId: group, memberId: member, rebalanceTimeoutMs: 1000, subscribedTopicNames: [topic], topicPartitions: []}
  asks: [READ GROUP group]
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

ConsumerGroupDescribe:
  request: {groupIds: [group, none]}
  asks: [DESCRIBE GROUP group, DESCRIBE GROUP none]
  refusal:
    groups:
      - {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: group}
      - {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: none}

ShareGroupHeartbeat:
  request: {groupId: group, memberId: member, subscribedTopicNames: [topic]}
  asks: [READ GROUP group] # Then DESCRIBE for each topic.
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

ShareGroupDescribe:
  request: {groupIds: [group, none]}
  asks: [DESCRIBE GROUP group, DESCRIBE GROUP none]
  refusal:
    groups:
      - {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: group}
      - {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: none}

DescribeShareGroupOffsets:
  request: {groups: [{groupId: group, topics: [{topicName: topic, partitions: [0]}]}]}
  asks: [DESCRIBE GROUP group] # Then DESCRIBE for each topic.
  refusal:
    groups:
      - {groupId: group, errorCode: GROUP_AUTHORIZATION_FAILED}

AlterShareGroupOffsets:
  request: {groupId: group, topics: [{topicName: topic, partitions: [{partitionIndex: 0}]}]}
  asks: [READ GROUP group] # Then READ for each topic.
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

DeleteShareGroupOffsets:
  request: {groupId: group, topics: [{topicName: topic}]}
  asks: [DELETE GROUP group] # Then READ for each topic.
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

StreamsGroupHeartbeat:
  request:
    groupId: group
    memberId: member
    rebalanceTimeoutMs: 1000
    topology: {subtopologies: [{subtopologyId: "0", sourceTopics: [topic]}]}
    activeTasks: []
    standbyTasks: []
    warmupTasks: []
  asks: [READ GROUP group] # Then DESCRIBE for each topic of the topology.
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

StreamsGroupTopologyDescriptionUpdate:
  request: {groupId: group, memberId: member}
  asks: [READ GROUP group]
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

StreamsGroupDescribe:
  request: {groupIds: [group, none]}
  asks: [DESCRIBE GROUP group, DESCRIBE GROUP none]
  refusal:
    groups:
      - {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: group}
      - {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: none}

ListGroups:
  request: {}
  asks: [DESCRIBE CLUSTER kafka-cluster, DESCRIBE GROUP group]
  refusal: {}

DeleteGroups:
  request: {groupsNames: [group, none]}
  asks: [DELETE GROUP group, DELETE GROUP none]
  refusal:
    results:
      - {groupId: group, errorCode: GROUP_AUTHORIZATION_FAILED}
      - {groupId: none, errorCode: GROUP_AUTHORIZATION_FAILED}

OffsetDelete:
  request: {groupId: group, topics: [{name: topic, partitions: [{partitionIndex: 0}]}]}
  asks: [DELETE GROUP group]
  refusal: {errorCode: GROUP_AUTHORIZATION_FAILED}

CreateTopics:
  request: {topics: [{name: topic}, {name: none, numPartitions: 1, replicationFactor: 1}]}
  asks: [CREATE CLUSTER kafka-cluster, CREATE TOPIC topic, CREATE TOPIC none]
  refusal:
    topics:
      - {name: topic, errorCode: TOPIC_AUTHORIZATION_FAILED}
      - {name: none, errorCode: TOPIC_AUTHORIZATION_FAILED}

DeleteTopics:
  request: {topics: [{name: topic}, {name: none}], timeoutMs: 60000}
  asks: [DELETE CLUSTER kafka-cluster, DESCRIBE TOPIC topic, DESCRIBE TOPIC none]
  refusal:
    responses:
      - {name: topic, errorCode: TOPIC_AUTHORIZATION_FAILED}
      - {name: none, errorCode: TOPIC_AUTHORIZATION_FAILED}

CreatePartitions:
  request: {topics: [{name: topic, count: 5}, {name: none, count: 5}]}
  asks: [ALTER TOPIC topic, ALTER TOPIC none]
  refusal:
    results:
      - {name: topic, errorCode: TOPIC_AUTHORIZATION_FAILED}
      - {name: none, errorCode: TOPIC_AUTHORIZATION_FAILED}

DeleteRecords:
  request:
    topics:
      - {name: topic, partitions: [{partitionIndex: 0}]}
      - {name: none, partitions: [{partitionIndex: 0}]}
  asks: [DELETE TOPIC topic, DELETE TOPIC none]
  refusal:
    topics:
      - {name: topic, partitions: [{lowWatermark: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]}
      - {name: none, partitions: [{lowWatermark: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]}

OffsetForLeaderEpoch:
  request:
    topics:
      - {topic: topic, partitions: [{partition: 0}]}
      - {topic: none, partitions: [{partition: 0}]}
  asks: [CLUSTER_ACTION CLUSTER kafka-cluster, DESCRIBE TOPIC topic, DESCRIBE TOPIC none]
  refusal:
    topics:
      - {topic: topic, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}
      - {topic: none, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}

InitProducerId:
  request: {transactionalId: null}
  asks: [WRITE any TOPIC, IDEMPOTENT_WRITE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED, producerEpoch: -1}

AddPartitionsToTxn:
  version: 3
  request:
    v3AndBelowTransactionalId: billing
    v3AndBelowTopics: [{name: topic, partitions: [0]}]
  asks: [WRITE TRANSACTIONAL_ID billing]
  refusal:
    resultsByTopicV3AndBelow:
      - {name: topic, resultsByPartition: [{partitionErrorCode: 53}]} # TRANSACTIONAL_ID_AUTHORIZATION_FAILED

AddOffsetsToTxn:
  request: {transactionalId: billing, groupId: group}
  asks: [WRITE TRANSACTIONAL_ID billing]
  refusal: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}

EndTxn:
  request: {transactionalId: billing}
  asks: [WRITE TRANSACTIONAL_ID billing]
  refusal: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}

DescribeProducers:
  request:
    topics:
      - {name: topic, partitionIndexes: [0]}
      - {name: none, partitionIndexes: [0]}
  asks: [READ TOPIC topic, READ TOPIC none]
  refusal:
    topics:
      - {name: topic, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}
      - {name: none, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}

DescribeTransactions:
  request: {transactionalIds: [transaction, none]}
  asks: [DESCRIBE TRANSACTIONAL_ID transaction, DESCRIBE TRANSACTIONAL_ID none]
  refusal:
    transactionStates:
      - {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, transactionalId: transaction}
      - {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, transactionalId: none}

ListTransactions:
  request: {}
  asks: [DESCRIBE TRANSACTIONAL_ID transaction]
  refusal: {}

WriteTxnMarkers:
  request: {markers: [{producerId: 7, topics: [{name: topic, partitionIndexes: [0]}]}]}
  asks: [ALTER CLUSTER kafka-cluster, CLUSTER_ACTION CLUSTER kafka-cluster]
  refusal:
    markers:
      - {producerId: 7, topics: [{name: topic, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}

InitializeShareGroupState:
  request: {groupId: group, topics: [{partitions: [{partition: 1}]}]}
  asks: [CLUSTER_ACTION CLUSTER kafka-cluster]
  refusal: {results: [{partitions: [{partition: 1, errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}

ReadShareGroupState:
  request: {groupId: group, topics: [{partitions: [{partition: 1}]}]}
  asks: [CLUSTER_ACTION CLUSTER kafka-cluster]
  refusal: {results: [{partitions: [{partition: 1, errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}

WriteShareGroupState:
  request: {groupId: group, topics: [{partitions: [{partition: 1}]}]}
  asks: [CLUSTER_ACTION CLUSTER kafka-cluster]
  refusal: {results: [{partitions: [{partition: 1, errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}

DeleteShareGroupState:
  request: {groupId: group, topics: [{partitions: [{partition: 1}]}]}
  asks: [CLUSTER_ACTION CLUSTER kafka-cluster]
  refusal: {results: [{partitions: [{partition: 1, errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}

ReadShareGroupStateSummary:
  request: {groupId: group, topics: [{partitions: [{partition: 1}]}]}
  asks: [CLUSTER_ACTION CLUSTER kafka-cluster]
  refusal: {results: [{partitions: [{partition: 1, errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}

DescribeConfigs:
  request:
    resources:
      - {resourceType: 2, resourceName: topic}
      - {resourceType: 2, resourceName: none}
      - {resourceType: 4, resourceName: "1"}
      - {resourceType: 8, resourceName: "1"}
      - {resourceType: 16, resourceName: subscription}
      - {resourceType: 32, resourceName: group}
  asks:
    - DESCRIBE_CONFIGS TOPIC topic
    - DESCRIBE_CONFIGS TOPIC none
    - DESCRIBE_CONFIGS CLUSTER kafka-cluster
    - DESCRIBE_CONFIGS GROUP group
  refusal:
    results:
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, resourceType: 2, resourceName: topic}
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, resourceType: 2, resourceName: none}
      - {errorCode: CLUSTER_AUTHORIZATION_FAILED, resourceType: 4, resourceName: "1"}
      - {errorCode: CLUSTER_AUTHORIZATION_FAILED, resourceType: 8, resourceName: "1"}
      - {errorCode: CLUSTER_AUTHORIZATION_FAILED, resourceType: 16, resourceName: subscription}
      - {errorCode: GROUP_AUTHORIZATION_FAILED, resourceType: 32, resourceName: group}

AlterConfigs:
  request:
    resources:
      - {resourceType: 2, resourceName: topic}
      - {resourceType: 2, resourceName: none}
      - {resourceType: 4, resourceName: "1"}
      - {resourceType: 16, resourceName: subscription}
      - {resourceType: 32, resourceName: group}
  asks:
    - ALTER_CONFIGS TOPIC topic
    - ALTER_CONFIGS TOPIC none
    - ALTER_CONFIGS CLUSTER kafka-cluster
    - ALTER_CONFIGS GROUP group
  refusal:
    responses:
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, resourceType: 2, resourceName: topic}
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, resourceType: 2, resourceName: none}
      - {errorCode: CLUSTER_AUTHORIZATION_FAILED, resourceType: 4, resourceName: "1"}
      - {errorCode: CLUSTER_AUTHORIZATION_FAILED, resourceType: 16, resourceName: subscription}
      - {errorCode: GROUP_AUTHORIZATION_FAILED, resourceType: 32, resourceName: group}

IncrementalAlterConfigs:
  request:
    resources:
      - {resourceType: 2, resourceName: topic}
      - {resourceType: 2, resourceName: none}
      - {resourceType: 4, resourceName: "1"}
      - {resourceType: 8, resourceName: "1", configs: [{name: io.gofka.test, configOperation: 0, value: DEBUG}]}
      - {resourceType: 16, resourceName: subscription}
      - {resourceType: 32, resourceName: group}
  asks:
    - ALTER_CONFIGS TOPIC topic
    - ALTER_CONFIGS TOPIC none
    - ALTER_CONFIGS CLUSTER kafka-cluster
    - ALTER_CONFIGS GROUP group
  refusal:
    responses:
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, resourceType: 2, resourceName: topic}
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, resourceType: 2, resourceName: none}
      - {errorCode: CLUSTER_AUTHORIZATION_FAILED, resourceType: 4, resourceName: "1"}
      - {errorCode: CLUSTER_AUTHORIZATION_FAILED, resourceType: 8, resourceName: "1"}
      - {errorCode: CLUSTER_AUTHORIZATION_FAILED, resourceType: 16, resourceName: subscription}
      - {errorCode: GROUP_AUTHORIZATION_FAILED, resourceType: 32, resourceName: group}

DescribeAcls:
  request: {resourceTypeFilter: 1, patternTypeFilter: 1, operation: 1, permissionType: 1}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

CreateAcls:
  request:
    creations:
      - {resourceType: 2, resourceName: topic, principal: "User:eve", host: "*", operation: 2, permissionType: 3}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {results: [{errorCode: CLUSTER_AUTHORIZATION_FAILED}]}

DeleteAcls:
  request: {filters: [{resourceTypeFilter: 1, patternTypeFilter: 1, operation: 1, permissionType: 1}]}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {filterResults: [{errorCode: CLUSTER_AUTHORIZATION_FAILED}]}

AlterReplicaLogDirs:
  request: {dirs: [{path: /elsewhere, topics: [{name: topic, partitions: [0]}]}]}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {results: [{topicName: topic, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}

DescribeLogDirs:
  request: {topics: null}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

ElectLeaders:
  request: {topicPartitions: [{topic: topic, partitions: [0]}]}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal:
    errorCode: CLUSTER_AUTHORIZATION_FAILED
    replicaElectionResults: [{topic: topic, partitionResult: [{errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]

AlterPartitionReassignments:
  request: {topics: [{name: topic, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal:
    errorCode: CLUSTER_AUTHORIZATION_FAILED
    responses: [{name: topic, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]

ListPartitionReassignments:
  request: {topics: null}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

UpdateFeatures:
  request: {featureUpdates: [{feature: group.version, maxVersionLevel: 0, upgradeType: 2}]}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

DescribeCluster:
  request: {includeClusterAuthorizedOperations: true}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal:
    controllerId: 1
    brokers: [{brokerId: 1, host: 127.0.0.7, port: 9092, rack: rack-a}]
    clusterAuthorizedOperations: 0

DescribeQuorum:
  request: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

DescribeClientQuotas:
  request: {}
  asks: [DESCRIBE_CONFIGS CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED, entries: null}

AlterClientQuotas:
  request:
    entries: [{entity: [{entityType: user, entityName: bob}], ops: [{key: producer_byte_rate, remove: true}]}]
  asks: [ALTER_CONFIGS CLUSTER kafka-cluster]
  refusal:
    entries: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, entity: [{entityType: user, entityName: bob}]}]

GetTelemetrySubscriptions:
  request: {}
  asks: [] # As in Kafka, every client may ask what it is to push, and push it.

PushTelemetry:
  request: {}
  asks: []

AddRaftVoter:
  request: {voterId: 2, timeoutMs: 1000}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

RemoveRaftVoter:
  request: {voterId: 1}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

UnregisterBroker:
  request: {brokerId: 1}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

UnregisterController:
  request: {controllerId: 1}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

ListConfigResources:
  request: {}
  asks: [DESCRIBE_CONFIGS CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

DescribeTopicPartitions:
  request: {topics: [{name: none}, {name: topic}]}
  asks: [DESCRIBE TOPIC none, DESCRIBE TOPIC topic]
  refusal:
    topics:
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, name: none}
      - {errorCode: TOPIC_AUTHORIZATION_FAILED, name: topic}

SaslHandshake:
  request: {mechanism: PLAIN}
  asks: [] # Part of the login.

SaslAuthenticate:
  request: {}
  asks: [] # Part of the login.

DescribeUserScramCredentials:
  request: {users: [{name: alice}]}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal:
    errorCode: CLUSTER_AUTHORIZATION_FAILED
    results: [{user: alice, errorCode: CLUSTER_AUTHORIZATION_FAILED}]

AlterUserScramCredentials:
  request: {deletions: [{name: alice, mechanism: 1}]}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {results: [{user: alice, errorCode: CLUSTER_AUTHORIZATION_FAILED}]}

# The APIs for delegation tokens refuse a client without a login before they ask anything. TokenHandlersTest has what they ask
# for others: CREATE_TOKENS on another owner, DESCRIBE on a token or DESCRIBE_TOKENS on its owner.
CreateDelegationToken:
  request: {}
  asks: []
  refusal: {errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, principalType: User, principalName: ANONYMOUS, tokenRequesterPrincipalType: User, tokenRequesterPrincipalName: ANONYMOUS, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1}

RenewDelegationToken:
  request: {}
  asks: []
  refusal: {errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, expiryTimestampMs: -1}

ExpireDelegationToken:
  request: {}
  asks: []
  refusal: {errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, expiryTimestampMs: -1}

DescribeDelegationToken:
  request: {}
  asks: []
  refusal: {errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED}

AlterMirror:
  request: {name: old, source: '127.0.0.1:1', sourceClusterId: other}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

DescribeMirrors:
  request: {}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

PromoteMirror:
  request: {name: old, step: 2}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

UpdateRestore:
  request: {name: old}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

HoldCommits:
  request: {holdId: 1}
  asks: [WRITE TRANSACTIONAL_ID __gofka_backup]
  refusal: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}

WriteRestore:
  request: {name: old}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

ElectByLogs:
  request: {withoutBrokers: [1]}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

ClaimBucket:
  request: {}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

ListSetAside:
  request: {}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

ReadSetAside:
  request: {}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

DeleteSetAside:
  request: {}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

ScrubLogs:
  request: {topic: none}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

DescribeDamage:
  request: {topic: none}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

GiveUpRecords:
  request: {topic: none}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

DescribeNodes:
  request: {}
  asks: [DESCRIBE_CONFIGS CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

AlterUserGroups:
  request: {changes: [{group: payments, user: ann}]}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

DescribeUserGroups:
  request: {}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

ExplainAccess:
  request: {principal: "User:ann", operation: 3, resourceType: 2, resourceName: topic}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

ExportMetadata:
  request: {}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

DescribeTiers:
  request: {}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

VerifyTier:
  request: {topic: clicks, content: true}
  asks: [DESCRIBE CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}

RestoreTopic:
  request: {source: clicks}
  asks: [ALTER CLUSTER kafka-cluster]
  refusal: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
