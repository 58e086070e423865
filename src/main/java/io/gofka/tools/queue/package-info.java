/**
 * Share groups as queues, for the command line and the dashboard: their main settings, and the
 * partitions that a key order has stopped.
 */
package io.gofka.tools.queue;
