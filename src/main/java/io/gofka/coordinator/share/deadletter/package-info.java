/**
 * Writes records that a share group has given up to its dead-letter topic (KIP-1191). The share
 * partition decides which records these are, and repeats its request until it succeeds.
 */
package io.gofka.coordinator.share.deadletter;
