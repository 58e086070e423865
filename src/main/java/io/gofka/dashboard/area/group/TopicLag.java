package io.gofka.dashboard.area.group;

/**
 * How far a group is behind in one topic.
 *
 * @param members of the group
 * @param records not read yet, in all partitions
 * @param behindMs age of the oldest of them; 0 when there are none
 */
public record TopicLag(String group, int members, String topic, long records, long behindMs) {}
