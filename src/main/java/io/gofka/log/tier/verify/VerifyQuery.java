package io.gofka.log.tier.verify;

import io.gofka.metadata.image.TierPointer;

/**
 * Asks for one page of a partition's check.
 *
 * @param fromOffset 0, or where the previous page has ended
 * @param readsContent otherwise only existence and size are checked
 */
public record VerifyQuery(TierPointer pointer, long fromOffset, boolean readsContent) {}
