/** {@link io.gofka.streams.TestDriver}: the real tasks on one thread, above topics in memory. */
package io.gofka.streams.driver;
