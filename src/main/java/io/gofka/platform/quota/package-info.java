/**
 * What requests cost, and how long clients wait for it.
 *
 * <p>{@link io.gofka.platform.quota.QuotaRules} finds the quota that applies to a client, and
 * {@link io.gofka.platform.quota.ClientQuotas} adds up what clients use. Each connection reports
 * the cost of every answered request to it, and reads no further requests for as long as it says.
 * {@link io.gofka.platform.quota.SampledRate} and {@link io.gofka.platform.quota.MutationCredit}
 * compute the throttle times.
 */
package io.gofka.platform.quota;
