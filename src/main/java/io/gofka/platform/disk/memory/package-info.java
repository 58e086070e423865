/**
 * Files in the heap, for clusters inside a test: {@link io.gofka.platform.disk.memory.MemoryDisks}.
 *
 * <p>They behave like those of a disk, also after a crash: a killed node leaves all that it has
 * written, a power failure takes what was not synced. They are in the heap because then nothing has
 * to be released: what nobody refers to any more is gone, whichever way a node ended.
 */
package io.gofka.platform.disk.memory;
