/** {@code gofka doctor}. Its checks are in {@link io.gofka.tools.doctor}. */
package io.gofka.cli.doctor;
