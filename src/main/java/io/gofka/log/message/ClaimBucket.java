package io.gofka.log.message;

import io.gofka.platform.bus.WaitingRequest;

/**
 * An operator's statement that no other cluster needs this cluster's folder in the bucket.
 *
 * @param isPreview whether only the consequences are asked for
 */
public record ClaimBucket(boolean isPreview, int maxWaitMs) implements WaitingRequest {}
