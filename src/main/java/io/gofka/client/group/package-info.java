/**
 * Members of consumer groups, and their committed offsets. {@link
 * io.gofka.client.group.GroupMember} is what others use. {@code EpochMemberCore} decides what a
 * member does in the consumer protocol, {@code MemberCore} in the classic one, {@code
 * ProtocolChoice} which is used, {@code ClassicGroup} what a member finds when it comes, {@code
 * Ownership} which partitions it has, {@code CommitQueue} which offsets are committed next. {@code
 * Sharing} shares the partitions of a group that a member leads, and {@code GroupBeginning} finds
 * out where a group begins.
 *
 * <p>{@code assign} has the assignors of the classic protocol; a listener that is an {@link
 * io.gofka.client.group.OwnAssignor} brings another one.
 */
package io.gofka.client.group;
