/**
 * The object store of tiered storage. {@link Bucket} is all that a broker asks of it; each failure
 * is a {@link BucketException}, whose message can be shown to users.
 *
 * <p>{@link S3Bucket} implements it with the AWS SDK, which is loaded only by {@link Bucket#open}.
 * {@link BucketCall} is the deadline of a call, {@link SourceRange} the body of an upload, and
 * {@link BucketFailures} has the messages.
 */
package io.gofka.platform.bucket;
