/**
 * Consumer groups: members, lag, and moving their positions.
 *
 * <p>{@code GroupSource} reports the groups that this broker coordinates, each as a {@link
 * io.gofka.dashboard.report.ReportedGroup}.
 *
 * <p>{@link io.gofka.dashboard.area.group.GroupLags} turns the reports of all nodes into what
 * people ask for: who is behind, and how far. {@link io.gofka.dashboard.area.group.GroupTrouble}
 * decides which groups are a warning, and {@code TroubleEvents} tells when that begins and ends.
 * {@code StreamsView} shows the application of Gofka Streams that a group belongs to.
 *
 * <p>{@link io.gofka.dashboard.area.group.OwnLagsShell} calculates the same lag for the metrics,
 * without reports.
 *
 * <p>A group has lost its members if its last member left at least 10 seconds ago, and records have
 * arrived since, one of them in the last hour. That doesn't apply to a group that never had
 * members, has committed without members in the last 10 minutes, or has a name that is generated
 * for one run. Unread partitions aren't reported in the first minute of a rebalance, and for 10
 * seconds after it.
 */
package io.gofka.dashboard.area.group;
