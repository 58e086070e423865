/**
 * Handlers for the cluster as a whole: configurations, the controller quorum, features, brokers,
 * tiered storage.
 */
package io.gofka.broker.api.cluster;
