/**
 * The object store of tiered storage. {@link Bucket} is all that a broker asks of it; each failure
 * is a {@link BucketException}, whose message can be shown to users.
 */
package io.gofka.platform.bucket;
