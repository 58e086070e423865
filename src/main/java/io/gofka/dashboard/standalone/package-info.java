/**
 * The dashboard outside a node, for {@code gofka dashboard}: one person's page for any Kafka
 * cluster.
 *
 * <p>{@link io.gofka.dashboard.standalone.StandaloneVerticle} serves the same areas as a node, on a
 * polled cluster. Every request runs with the command's login, so the brokers decide what is
 * allowed. {@code SecretPath} keeps other users of the machine from using that login.
 *
 * <p>No view asks which server it shows. {@code Gaps} adds the field {@code gaps} to each view and
 * to the call {@code me}: the parts that the cluster hasn't told, and each {@code Feature} that the
 * page lacks. Scripts read the field with {@code js/gaps.js}.
 */
package io.gofka.dashboard.standalone;
