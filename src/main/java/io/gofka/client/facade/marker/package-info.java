/** An annotation for the build, which leaves this package out of {@code gofka-client}. */
package io.gofka.client.facade.marker;
