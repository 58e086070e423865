/**
 * Every command and every route of the dashboard, while a part of the cluster is missing.
 *
 * <p>{@link io.gofka.system.badday.Situation} lists what can be missing, and {@link
 * io.gofka.system.badday.DamagedCluster} what the cluster contains. The files in this package's
 * resource folder say what each command and route must answer; {@link io.gofka.system.Step} has
 * their format.
 */
package io.gofka.system.badday;
