/** The page Doctor, which has the cluster's findings of {@code gofka doctor}. */
package io.gofka.dashboard.area.doctor;
