/**
 * Handlers for the cluster as a whole: configurations, the controller quorum, features, brokers,
 * mirrors.
 */
package io.gofka.broker.api.cluster;
