/**
 * What this node knows of the cluster: its metadata, and the reports of all nodes.
 *
 * <p>A report is made of sections. It travels as JSON, whole at first and then as changes, but
 * sources and readers see only records. To add a section:
 *
 * <ol>
 *   <li>Write its record, in {@link io.gofka.dashboard.report} if the dashboard reads it, and
 *       declare the {@link io.gofka.dashboard.cluster.Section} in it: {@code static final
 *       Section<ReportedTraffic> SECTION = new Section<>("traffic") {}}. What has many entries is a
 *       {@code Map} of records, so that only changed entries are sent and read.
 *   <li>Write a {@link io.gofka.dashboard.cluster.ReportSource} that returns the record, and list
 *       it in {@link io.gofka.dashboard.Area#sources}.
 *   <li>Read it with {@code node.section(ReportedTraffic.SECTION)}, or with {@code node.find} where
 *       it matters whether the node has sent it.
 * </ol>
 *
 * <p>Nodes of other releases read the same JSON, so a field may be added, but never renamed or
 * given another type. A field that may be left out is an {@code Optional}; so is a record within a
 * record. Unknown fields and sections are ignored. What is missing is empty, 0 or false, and so is
 * a section that can't be read; of a map, only the entries that can't be read are left out. {@code
 * ReleasedReportTest} holds recorded JSON.
 */
package io.gofka.dashboard.cluster;
