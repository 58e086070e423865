/**
 * Reads the files of a node's configuration into settings, each with its file and line.
 *
 * <p>{@link FileSettings} chooses between {@link YamlSettings} and Kafka's {@code
 * server.properties} ({@link PropertiesSettings}); {@link JaasFile} reads the logins of Kafka's
 * broker. {@link References} expands values that refer to variables or other files, and {@link
 * MirrorReferences} those in the logins of mirrors.
 */
package io.gofka.node.config.file;
