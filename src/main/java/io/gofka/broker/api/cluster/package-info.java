/**
 * Handlers for the cluster as a whole: configurations, the controller quorum, features, brokers,
 * mirrors, tiered storage.
 */
package io.gofka.broker.api.cluster;
