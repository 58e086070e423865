/**
 * The archive of {@code gofka doctor --bundle}. It is made only of answers that contain no record,
 * and every setting passes {@link io.gofka.tools.doctor.SecretValues}.
 */
package io.gofka.tools.doctor.bundle;
