/**
 * System tests: the fat jar in a process of its own, and in front of it unmodified Kafka clients
 * and tools. With {@code -Dgofka.peer=kafka} the same tests run against Apache Kafka, which shows
 * that they ask for what Kafka does.
 *
 * <p>Each subject has a folder, which {@code .ci/run} assigns to a part of the long run. This
 * folder has only the clients and loads that several subjects use.
 *
 * <p>Where to begin for each counterpart:
 *
 * <ul>
 *   <li>Kafka's clients, while nodes are killed, paused or cut off: {@code ReplicationIT}, {@code
 *       TransactionFailoverIT}, {@code ShareFailoverIT}.
 *   <li>Clients that check no CRC, while segments rot: {@code DamageIT}, {@code KcatDamageIT},
 *       {@code BitRotIT}. With {@code -Dgofka.sim.minutes=450}, {@code BitRotIT} takes 20 minutes.
 *   <li>Kafka Streams, Kafka Connect and MirrorMaker 2: {@code KafkaStreamsIT}, {@code
 *       KafkaConnectIT}, {@code MirrorMakerIT}.
 *   <li>PostgreSQL, Debezium, DuckDB and Iceberg: {@code DataGuideIT}, {@code IcebergIT}.
 *   <li>Amazon's library {@code aws-msk-iam-auth}, for the signature of a login at MSK: {@code
 *       MskLoginTest}, {@code SourceLoginIT}.
 *   <li>Several releases of Apache Kafka: {@code KafkaMatrixIT}, and as a mirror's source {@code
 *       CopyingIT}.
 *   <li>SeaweedFS and rclone as the bucket: {@code TieredStorageIT}, {@code TieredRcloneIT}.
 *   <li>Confluent's registry clients for Python and Node.js: {@code SchemaClientsIT}.
 *   <li>npm's oidc-provider and Keycloak as identity providers: {@code SingleSignOnIT}, {@code
 *       KeycloakIT}.
 *   <li>MIT's KDC, also with Apache Kafka as the broker: {@code KerberosIT}, {@code
 *       KerberosRealmsIT}, {@code KerberosSourceIT}.
 *   <li>librdkafka with the consumer protocol, and as a producer that the leader has forgotten:
 *       {@code LibrdkafkaGroupIT}, {@code ForgottenProducerIT}.
 *   <li>Helm with Kubernetes' API server and controllers, and as root their pods: {@code
 *       ChartInstallIT}, {@code ChartPodsIT}, {@code KustomizePodsIT}.
 *   <li>The commands of the manual and the examples: {@code TutorialsIT}, {@code MirrorPageIT},
 *       {@code FrameworkExamplesIT}. Frameworks log to {@code framework.log} below {@code
 *       target/it}.
 * </ul>
 *
 * <p>In the long run, {@code LogAudit} also fails a test whose event loop spends 2 s of processor
 * time on one event. In a class with {@code Alone}, the limits are 500 ms of processor time and 2 s
 * of real time.
 */
package io.gofka.system;
