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
 *
 * <p>So if only a config has {@code normalize}, set {@code normalize.schemas} in Java's
 * serializers. If a file is registered with {@code map<…>}, a Java or Python serializer that
 * doesn't register needs {@code normalize.schemas} or {@code use.latest.version}.
 *
 * <h2>Compatibility</h2>
 *
 * <p>Fields are matched by number, also in imported messages. A reader's schema can read a writer's
 * unless:
 *
 * <ul>
 *   <li>the package differs, or a message of the writer's file is missing;
 *   <li>a field's type changes, other than within {@code int32}, {@code int64}, {@code uint32},
 *       {@code uint64}, {@code bool} and enums; {@code sint32} and {@code sint64}; {@code fixed32}
 *       and {@code sfixed32}; {@code fixed64} and {@code sfixed64}; {@code string} and {@code
 *       bytes}. A narrower type cuts large values off;
 *   <li>a field's message gets another name. An imported message may move to another package;
 *   <li>a repeated number, {@code bool} or enum stops being repeated. Of repeated strings, the
 *       reader keeps the last, and messages are merged;
 *   <li>the reader requires a field that the writer doesn't;
 *   <li>a {@code oneof} stays and loses a field, or holds two fields that the writer can set
 *       together.
 * </ul>
 *
 * <p>Confluent's registry is stricter: it also refuses a reader that drops a {@code required}
 * field, or changes the label of a number, as from {@code optional} to {@code repeated}.
 *
 * <h2>Texts and JSON</h2>
 *
 * <p>A schema is {@code .proto} text, or a {@code FileDescriptorProto} in Base64. Both are stored
 * as text, without comments. {@code normalize} also sorts imports, fields and enums, but not
 * messages, whose index is in each record. An import needs a reference of its name, except the
 * files of protobuf-java in {@code google/protobuf}, the files in {@code google/type} and {@code
 * confluent/type}, and {@code confluent/meta.proto}. A custom option needs the import that declares
 * it. Editions are refused. So are groups that are extensions, have options, or hold more than
 * plain fields.
 *
 * <p>JSON follows Protobuf's mapping, with the schema's field names and with default values. What
 * the schema doesn't know is under {@code "@unknown"} in Base64, and can be sent again. A
 * well-known type that the mapping can't express, such as a {@code Value} with NaN, is under {@code
 * "@bytes"}.
 */
package io.gofka.schema.protobuf;
