/**
 * The share sessions of a broker (KIP-932): which partitions each member of a share group fetches
 * from here. They have one owner for the whole broker, because their number is limited for the
 * broker, and a member that connects again may reach another data loop.
 */
package io.gofka.coordinator.share.session;
