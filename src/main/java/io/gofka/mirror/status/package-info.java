/**
 * What users are told about a mirror, by the command line, the dashboard and the metrics alike:
 * states, lags, causes and remedies. {@link io.gofka.mirror.status.MirrorStatus} derives them from
 * the brokers' answers, which {@link io.gofka.tools.admin.MirrorParts} has joined.
 */
package io.gofka.mirror.status;
