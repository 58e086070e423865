/**
 * The broker's part of {@code gofka tiered verify}. {@link PartitionCheck} compares a page of a
 * committed manifest with the bucket, {@link PieceContent} checks the batches of a piece, and
 * {@link VerifyVerticle} runs both on workers. Nothing is kept between pages, so any broker can
 * continue a check. Nothing in the bucket is changed.
 */
package io.gofka.log.tier.verify;
