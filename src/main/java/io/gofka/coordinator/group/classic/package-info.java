/**
 * Groups of the classic protocol, in which one of the members computes the assignment. {@code
 * ClassicGroup} is the state, {@code ClassicMembership} handles the requests of its members, and
 * {@code ClassicRebalance} leads it to the next generation.
 */
package io.gofka.coordinator.group.classic;
