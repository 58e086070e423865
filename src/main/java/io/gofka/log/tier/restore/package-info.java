/**
 * Finds in the bucket what a topic is restored from; nothing there is changed. {@link BucketSearch}
 * lists folders and chooses each partition's manifest, {@link FoundFolder} makes the controller's
 * command of them, and {@link RestoreVerticle} runs both within a request's time.
 */
package io.gofka.log.tier.restore;
