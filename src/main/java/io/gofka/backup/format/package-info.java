/**
 * The objects of a backup. Every later release reads this format, version 1.
 *
 * <p>A <i>pack</i> has batches of one topic, as the cluster has sent them. Each pack names its
 * predecessor, so a topic's packs form a <i>chain</i>. A <i>point</i> describes the cluster after a
 * round: topics, settings, group offsets, and the part of each chain that has the records.
 *
 * <pre>
 * points/TIME-ID.point       a complete point; TIME is the round's end, as 20270102T030405.678Z
 * points/TIME-ID.partial     a point that lacks something, or was written during a long round
 * topics/HASH/CHAIN-NUMBER-ID-PREVIOUS.pack
 * forgotten/UUID             empty; a round keeps no point if such an object appears while it runs
 * </pre>
 *
 * <p>HASH is the first 8 bytes of the SHA-256 of the topic's name. CHAIN and ID are random, and
 * PREVIOUS is the ID of the pack before, or 0. These four have 16 hexadecimal digits. NUMBER has 12
 * decimal digits and counts from 1. Killed or overlapping runs leave several packs with one NUMBER.
 * The right packs are found from the point's last pack backwards. In a folder, a file that ends in
 * .tmp is half-written, and must be ignored.
 *
 * <p>If a point's TIME is not later than its predecessor's, the clock has gone back, and a new
 * <i>clock epoch</i> begins. From epoch 1 on, the decimal epoch follows the point's ID, as in
 * TIME-ID-1.point. The order of points is by epoch, then by TIME, and then by ID as a signed
 * number.
 *
 * <h2>Bytes</h2>
 *
 * <p>Numbers are signed and big-endian. A string is an int32 length and UTF-8. A list is an int32
 * count and its elements. A bool is a byte, 0 or 1. Times are milliseconds since 1970. An end
 * offset is the first offset that isn't included.
 *
 * <p>Every object has this frame. Later versions keep the magic, the version and the checksum, so a
 * reader can tell a newer object from a damaged object. They also keep the keys of points: a
 * release that overlooked a point would delete its packs.
 *
 * <pre>
 * 8 bytes  "GOFKABAK"
 * int16    version: 1
 * string   the object's own key
 * ...      body
 * int32    CRC-32C of all bytes before
 * </pre>
 *
 * <p>The body of a pack is a list of pieces. A partition's pieces are in the order of its offsets.
 *
 * <pre>
 * int32    partition
 * int64    the partition's end offset before the piece; compaction may have removed records there
 * int32    length
 * ...      whole record batches in Kafka's format with magic 2, transaction markers included
 * </pre>
 *
 * <p>The body of a point is compressed with zlib (RFC 1950):
 *
 * <pre>
 * string   cluster id
 * int64    when the round began
 * int64    for how many milliseconds points are kept, unless a later round names another time
 * list     topics
 *   string   name
 *   int64 x2 topic id; zero if the cluster has none
 *   int32    replication factor
 *   string   why the topic is incomplete; empty if it is complete
 *   list     settings: string name, string value, bool whether it is set for the topic itself
 *   int64    CHAIN
 *   int64    when the chain began
 *   int64    NUMBER of its last pack; 0 for none
 *   int64    ID of that pack
 *   list     partitions, by their index
 *     int64    start offset; it may lie inside a batch
 *     int64    end offset
 *     int64    when the copy began, or last had all records of the partition;
 *              -1 in an incomplete topic if the copy may lack deletions and must not be continued
 *     bool     whether the header of the last batch follows: int64 base offset, int64 last offset,
 *              int64 producer id, int16 producer epoch, int32 base sequence, int64 CRC
 *     list     marks, ascending: int64 NUMBER, int64 offset
 * string   why groups are missing; empty if none is
 * list     groups
 *   string   name
 *   list     offsets: string topic, int32 partition, int64 offset, string metadata
 * string   a cluster file with ACLs, quotas, user groups and groups' settings; may be empty
 * list     warnings: string
 * </pre>
 *
 * <p>A point of release 0.4.0 ends there. A reader ignores what follows the fields that it knows,
 * so that release also reads, continues and expires points with these further fields:
 *
 * <pre>
 * list     share groups, like the groups; the offsets are start offsets, without metadata
 * list     the groups that are missing, if all are known: string
 * string   the guarantee: exactly-once, at-least-once or none
 * string   why the guarantee isn't higher
 * list     exceptions from the guarantee: string
 * list     topics that hold positions: string
 * list     left-out topics: string name, int64 TIME of the last point that has the topic
 * list     left-out groups, likewise
 * </pre>
 *
 * <p>A mark says that the partition's batches from this offset on are in this pack and later packs.
 * Pieces in packs before the first mark must be ignored: the cluster may have had other records at
 * their offsets. A partition without marks has no records.
 */
package io.gofka.backup.format;
