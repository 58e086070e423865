/**
 * The records of the metadata log.
 *
 * <p>They are generated from the schemas of the type {@code metadata} in {@code
 * src/main/resources/schemas}; start there. Decisions return them, {@link MetadataRecordCodec}
 * reads and writes them, {@link ImageUpdate} applies them to an image, {@link MetadataSnapshot}
 * stores a whole image as records. They are mutable, but nothing may change one after it is
 * proposed, and the image keeps none of them ({@link ToImage}).
 *
 * <p><b>To add a record:</b>
 *
 * <ol>
 *   <li>Write its schema, with {@code "type": "metadata"} and an {@code apiKey} that no other
 *       record has. The build generates its class in {@code io.gofka.protocol.message}.
 *   <li>Apply it in {@link ImageUpdate}. If it adds state to {@code ClusterImage}, write that in
 *       {@link MetadataSnapshot}.
 *   <li>In the tests, add an example to {@code RecordBytesTest} and its bytes to {@code
 *       released-bytes.properties}, and new state to {@code RandomImages}.
 * </ol>
 *
 * <p><b>New state gets a record, behind a feature level.</b> The previous release can't read a log
 * with a new kind of record, and runs during a rolling upgrade. So add a level of {@code
 * gofka.version} to {@code Features}, and write the record only from that level on: see {@code
 * FeatureDecisions.allowing}. The previous release can read a known record with a new tagged field,
 * but drops the field from its snapshots.
 *
 * <p>Don't encode new state in strings. {@code BrokerFacts} does so in the names of features, and
 * {@code DeclarationNote} in the settings of topics that can't exist. They stay only because
 * clusters have stored them.
 */
package io.gofka.metadata.record;
