/**
 * Consumer groups: members, lag, and moving their positions.
 *
 * <p>{@code GroupSource} is the section {@code groups} of a node's report: the groups that this
 * broker coordinates.
 *
 * <pre>{@code
 * {group: {type, state, protocol, members,
 *     positions: {topic: {partition: {offset, at}}}, unowned: {count, text}}}
 * }</pre>
 *
 * <p>{@code offset} is that of the next record that the group reads, {@code at} when it was
 * committed; {@code type}, {@code state} and {@code protocol} are Kafka's words, such as {@code
 * classic}, {@code Stable} and {@code consumer}. For groups named in the interest {@code {names:
 * {group: true}}}, there are also
 *
 * <pre>{@code
 * {who: {memberId: {client, host, instance, partitions: {topic: [number]}, has, target, epoch}},
 *     named: [topic], history, news: [{at, text}]}
 * }</pre>
 *
 * <p>For a share group, {@code offset} is the start offset, and {@code lag} beside it counts the
 * records after it that are not done.
 *
 * <p>{@code history} is written by {@link io.gofka.broker.api.group.HistoryJson}; {@code named} has
 * the topics in it. {@code unowned} and {@code target} are missing when there is nothing to tell.
 *
 * <p>{@link io.gofka.dashboard.area.group.GroupLags} turns the reports of all nodes into what
 * people ask for: who is behind, and how far.
 */
package io.gofka.dashboard.area.group;
