/**
 * Reads environment variables into settings, and follows the conventions of Kafka's container
 * images.
 *
 * <p>Start with {@link EnvironmentSettings}. {@link ContainerDefaults} does what the images do
 * unasked, {@link BitnamiImage} and {@link BitnamiUsers} read Bitnami's variables, and {@link
 * SecretsFolder} and {@link JaasOption} those that name files. {@link UnknownVariables} reports all
 * others.
 *
 * <h2>Variables and files of Kafka's images</h2>
 *
 * <ul>
 *   <li>{@code KAFKA_CFG_NAME} is the same as {@code KAFKA_NAME}, which takes precedence.
 *   <li>Settings come from {@code server.properties} in {@code /mnt/shared/config}, {@code
 *       /bitnami/kafka/config} or {@code /etc/kafka/docker}, and from {@code
 *       /etc/kafka/kafka.properties}. Variables take precedence.
 *   <li>{@code CLUSTER_ID}, {@code KAFKA_CLUSTER_ID} or {@code KAFKA_KRAFT_CLUSTER_ID} is the id of
 *       a new cluster. {@code KAFKA_INITIAL_CONTROLLERS} is {@code controller.quorum.voters}.
 *   <li>Without {@code KAFKA_LISTENERS}, the node listens at the advertised ports. If {@code
 *       PLAINTEXT} is the only listener, it is open at 9092 too, except on a node with {@code
 *       KAFKA_PROCESS_ROLES=broker} that finds its controllers by Kafka's settings.
 *   <li>{@code -Djava.security.auth.login.config} in {@code KAFKA_OPTS}, {@code EXTRA_ARGS} or
 *       another variable with options of the JVM names the JAAS file.
 *   <li>{@code KAFKA_SSL_KEYSTORE_FILENAME} and {@code KAFKA_SSL_TRUSTSTORE_FILENAME} are stores in
 *       {@code /etc/kafka/secrets}. {@code KAFKA_SSL_KEYSTORE_CREDENTIALS}, {@code
 *       KAFKA_SSL_KEY_CREDENTIALS} and {@code KAFKA_SSL_TRUSTSTORE_CREDENTIALS} are files there
 *       with their passwords.
 *   <li>{@code KAFKA_CLIENT_USERS} and {@code KAFKA_CLIENT_PASSWORDS}, and {@code
 *       KAFKA_INTER_BROKER_…} and {@code KAFKA_CONTROLLER_…} with {@code USER} and {@code
 *       PASSWORD}, are users of PLAIN and, created once, of SCRAM. {@code kafka_jaas.conf} in
 *       Bitnami's folder replaces the PLAIN users.
 *   <li>{@code kafka.keystore.*} and {@code kafka.truststore.*} in {@code
 *       /bitnami/kafka/config/certs} or {@code /opt/bitnami/kafka/config/certs} are stores, with
 *       {@code KAFKA_TLS_TYPE}, {@code KAFKA_CERTIFICATE_PASSWORD}, {@code
 *       KAFKA_TLS_TRUSTSTORE_FILE} and {@code KAFKA_TLS_[LISTENER_]CLIENT_AUTH}.
 *   <li>{@code KAFKA_NODE_ID_COMMAND}, {@code KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND} and the
 *       scripts in {@code /docker-entrypoint-initdb.d} run before the node starts.
 *   <li>Variables for Kafka's clients, such as {@code KAFKA_SECURITY_PROTOCOL}, secure nothing, and
 *       get a warning. Names that Kafka's brokers ignore, such as {@code advertised.host.name}, are
 *       refused unless the effective setting is there too.
 * </ul>
 *
 * <p>The scripts in {@code docker/bin} stand in for the commands of these images: the tools for
 * topics, configs, groups and the console, the usual health checks, {@code kafka-storage}, and the
 * scripts that start a broker.
 */
package io.gofka.node.config.environment;
