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
 */
package io.gofka.schema.protobuf;
