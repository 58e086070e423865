/**
 * Administrative requests. {@link io.gofka.client.admin.ClientAdmin} implements the public {@code
 * Admin}. Behind it is a class for each subject; {@code AdminCalls} has what they share: further
 * attempts, errors, connections. Previews, differences and lags are calculated by classes without
 * I/O.
 *
 * <p>Each answer is decoded once, for all tools: DescribeLogDirs in {@code LogDirectories},
 * DescribeConfigs in {@code ResourceSettings}, and ListOffsets in {@code fetch.LeaderOffsets},
 * which consumers share.
 */
package io.gofka.client.admin;
