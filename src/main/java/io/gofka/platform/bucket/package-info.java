/**
 * The object store of tiered storage. {@link Bucket} is all that a broker asks of it; each failure
 * is a {@link BucketException}, whose message can be shown to users.
 *
 * <p>{@link S3Bucket} implements it with the AWS SDK, which a bucket loads only in {@link
 * Bucket#open}. {@link BucketCall} is the deadline of a call, {@link SourceRange} the body of an
 * upload, and {@link BucketFailures} has the messages.
 *
 * <p>{@link AwsSigner} signs a mirror's login at Amazon MSK with the same keys, or with {@link
 * AwsRoleKeys}.
 */
package io.gofka.platform.bucket;
