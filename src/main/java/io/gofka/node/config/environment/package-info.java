/**
 * Reads environment variables into settings, and follows the conventions of Kafka's container
 * images.
 *
 * <p>Start with {@link EnvironmentSettings}. {@link ContainerDefaults} does what the images do
 * unasked, {@link BitnamiImage} and {@link BitnamiUsers} read Bitnami's variables, and {@link
 * SecretsFolder} and {@link JaasOption} those that name files. {@link UnknownVariables} reports all
 * others.
 */
package io.gofka.node.config.environment;
