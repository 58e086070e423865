/**
 * Balancing, draining, replication factors and preferred leaders, with the planners and the run of
 * {@code io.gofka.tools.balance}. The node keeps a previewed plan, and carries it out whether or
 * not a page stays open. Moves and throttles are read from the metadata, so every node shows them,
 * also after a restart. The removal of a node, by {@code io.gofka.tools.removal}, is such a run,
 * too.
 */
package io.gofka.dashboard.area.move;
