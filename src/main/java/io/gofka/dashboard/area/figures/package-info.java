/**
 * What a node measures of itself while somebody looks: the sources of most sections in {@link
 * io.gofka.dashboard.report}.
 *
 * <p>Everything is asked over the event bus. What costs something is measured only while somebody
 * asks for it, and ends by itself.
 */
package io.gofka.dashboard.area.figures;
