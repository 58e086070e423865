/** {@code gofka dashboard}, which runs {@link io.gofka.dashboard.standalone}. */
package io.gofka.cli.dashboard;
