/**
 * {@code gofka topics copy}: reads a range of a topic as a consumer does, and writes it as a
 * producer does. Unlike a mirror, it needs no Gofka on either side, and keeps no offsets.
 */
package io.gofka.cli.copy;
