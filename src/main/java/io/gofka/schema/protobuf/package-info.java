/**
 * Protobuf as a language of schemas: {@link io.gofka.schema.protobuf.ProtobufSchema}.
 *
 * <p>{@code ProtoScanner} checks the limits of a text, Wire parses it, {@code ProtoReader} makes
 * descriptors of that, and {@code Validity} checks them. {@code ProtoPrinter} writes descriptors as
 * the canonical text. {@code Symbols}, {@code Options} and {@code BuiltInFiles} serve both ways.
 * {@code Evolution} has the rules of compatibility. A payload begins with {@link
 * io.gofka.schema.protobuf.MessageIndexes}, which depend on the {@code MapForm}; {@code
 * MessageToJson} and {@code JsonToMessage} convert the rest, with the forms of {@code WellKnown}
 * and within a {@code MemoryBudget}.
 *
 * <h2>Messages behind a map</h2>
 *
 * <p>A schema can have a map as {@code map<…>}, or written out as {@code message TagsEntry}. The
 * registry keeps the written-out form if an index depends on it, unless it normalizes. Gofka's
 * writers and Confluent's Java deserializer count the messages of the stored text.
 *
 * <p>Confluent's serializers differ:
 *
 * <ul>
 *   <li>Java, Python and .NET count the entries, and their schemas are stored with the entries
 *       written out.
 *   <li>Node.js, and Java with {@code normalize.schemas}, don't count the entries. Their schemas
 *       are stored with {@code map<…>}.
 *   <li>Go, and Python and .NET with {@code normalize.schemas}, count the entries, but their
 *       schemas are stored with {@code map<…>}. So do Python, .NET and some Java producers with
 *       {@code normalize} only in a config.
 * </ul>
 *
 * <p>The registry and Gofka's readers follow these rules:
 *
 * <ul>
 *   <li>If an index can mean two messages, Gofka takes the message whose fields fit. If both fit, a
 *       written-out schema decides. With {@code map<…>}, the dashboard and {@code gofka consume}
 *       show both readings as "ambiguous", {@code ProtobufCodec.of} reads its own type, and {@code
 *       ProtobufCodec.dynamic} fails.
 *   <li>Two forms with different indexes are two versions, and a lookup finds only its own form.
 *       Node.js also finds what another registry has written out.
 *   <li>Both forms find a version that release 0.2.0 stored. Registering the written-out form adds
 *       a version if the subject is {@code TOPIC-value}, the old version is the latest, and no
 *       schema imports it. A key keeps its id, which decides its partition.
 *   <li>Go can't parse written-out entries, so it gets {@code map<…>}. The registry recognizes Go
 *       and Node.js by {@code Confluent-Client-Version}, or else by the {@code User-Agent} {@code
 *       Go-http-client} or {@code axios}. Give a tool that copies schemas another {@code
 *       User-Agent}.
 * </ul>
 */
package io.gofka.schema.protobuf;
