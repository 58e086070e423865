/**
 * Handlers for the cluster as a whole: configurations, the controller quorum, features, brokers.
 */
package io.gofka.broker.api.cluster;
