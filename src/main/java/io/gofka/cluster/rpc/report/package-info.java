/**
 * What the dashboards of the nodes tell each other: reports and calls. {@link
 * io.gofka.cluster.rpc.report.ReportServer} answers other nodes with what this node's dashboard
 * says; {@link io.gofka.cluster.rpc.report.ReportLinks} asks them. JSON stays bytes here.
 */
package io.gofka.cluster.rpc.report;
