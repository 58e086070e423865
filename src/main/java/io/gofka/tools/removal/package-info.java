/**
 * Takes a node out of its cluster, for the command line and the dashboard, with Kafka's APIs only.
 *
 * <p>A {@link io.gofka.tools.removal.RemovalSurvey} reads the cluster. From it, the pure {@link
 * io.gofka.tools.removal.RemovalPlanner} derives the remaining steps, or the reasons to refuse. A
 * {@link io.gofka.tools.removal.RemovalRun} takes the first step and reads the cluster again. No
 * progress is stored, so a run that was killed can be started again.
 */
package io.gofka.tools.removal;
