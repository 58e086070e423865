/**
 * An immutable view of the cluster's metadata at one offset of the metadata log.
 *
 * <p>Start with {@link ClusterImage}. A changed image shares nearly everything with the one before
 * ({@link PersistentList}), so that a change of one partition among 100,000 is cheap. {@link
 * ImageChange} tells what has changed. {@link TopicWriters} says who may write to a topic. {@link
 * TiersImage} has the folders and pointers of tiered topics.
 */
package io.gofka.metadata.image;
