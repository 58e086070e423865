/** Tiered storage with real buckets. */
package io.gofka.system.tiered;
