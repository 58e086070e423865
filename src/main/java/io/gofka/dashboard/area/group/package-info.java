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
 */
package io.gofka.dashboard.area.group;
