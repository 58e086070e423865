/**
 * Tiered storage: the older part of a partition's log is in a bucket, as pieces that a manifest
 * lists. The controllers keep a pointer to the manifest that counts.
 *
 * <p>{@link LastMetaVerticle} reads what a replica needs to begin at the end of the pieces.
 *
 * <ul>
 *   <li>{@code format}: the objects' keys and bytes.
 * </ul>
 */
package io.gofka.log.tier;
