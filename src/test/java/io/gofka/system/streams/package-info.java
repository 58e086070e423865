/** Instances of Gofka Streams in processes of their own. */
package io.gofka.system.streams;
