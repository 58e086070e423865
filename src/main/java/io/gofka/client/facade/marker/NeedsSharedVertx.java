package io.gofka.client.facade.marker;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * A public method with a type of Vert.x. It is of no use in {@code gofka-client}, whose Vert.x is
 * relocated: there the build turns this annotation into {@link Deprecated}.
 */
@Target(ElementType.METHOD)
public @interface NeedsSharedVertx {}
