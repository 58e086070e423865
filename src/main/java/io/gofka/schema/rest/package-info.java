/**
 * Confluent's REST API. {@link io.gofka.schema.rest.RemoteRegistry} is its client, which {@code
 * RegistryConnection} sends to one of the URLs of a {@link io.gofka.common.http.RestAddress}.
 * {@link io.gofka.schema.rest.RestApi} answers its requests from any registry. {@code Forms} has
 * the JSON of both.
 *
 * <h2>Registrations and formats</h2>
 *
 * <ul>
 *   <li>An Avro schema with its references written out, as in generated classes, matches the
 *       version that refers to them.
 *   <li>{@code "version": -1} adds a version unless the latest version has that schema. A
 *       registration with a {@code version} gets the property {@code confluent:version}.
 *   <li>A new version inherits {@code metadata} and {@code ruleSet} unless it has its own. A
 *       registration with only these fields adds them to the latest schema. Clients run the rules;
 *       the registry doesn't.
 *   <li>{@code format=serialized} gives a Protobuf schema as its descriptor in Base64. {@code
 *       format=resolved} gives an Avro schema with its references written out. Other formats give
 *       the stored text.
 *   <li>Older Java clients fail on unknown fields. So without the header {@code
 *       Confluent-Accept-Unknown-Properties: true}, a registration returns only its {@code id}, and
 *       versions lack {@code deleted} and {@code guid}.
 * </ul>
 *
 * <h2>Routes</h2>
 *
 * <p>{@code S} is a subject, with {@code %2F} for a slash. {@code V} is a number, {@code latest} or
 * -1. {@code G} is the GUID that serializers write into record headers. Lists are complete without
 * {@code offset} or {@code limit}.
 *
 * <ul>
 *   <li>{@code /subjects}, with {@code subjectPrefix}, {@code deleted} and {@code deletedOnly}
 *   <li>{@code /subjects/S}: POST looks a schema up, and DELETE takes {@code permanent}
 *   <li>{@code /subjects/S/versions}: POST registers, with {@code normalize}
 *   <li>{@code /subjects/S/versions/V}, {@code …/schema} and {@code …/referencedby}
 *   <li>{@code /subjects/S/metadata}: the latest version with the properties {@code key} and {@code
 *       value}
 *   <li>{@code /schemas}, with {@code subjectPrefix}, {@code deleted} and {@code latestOnly}
 *   <li>{@code /schemas/ids/N}, {@code …/schema}, {@code …/subjects} and {@code …/versions}; {@code
 *       /schemas/guids/G} and {@code …/ids}
 *   <li>{@code /compatibility/subjects/S/versions} and {@code …/V}, with {@code verbose} and {@code
 *       normalize}
 *   <li>{@code /config}, {@code /config/S}, {@code /mode} and {@code /mode/S}, with {@code
 *       defaultToGlobal} and {@code force}
 *   <li>{@code /}, {@code /schemas/types}, {@code /contexts}, {@code /v1/metadata/id} and {@code
 *       …/version}
 *   <li>{@code /warnings}: Gofka's own list of what a take-over leaves behind
 * </ul>
 *
 * <h2>Configs</h2>
 *
 * <p>A subject keeps its config and mode until it is deleted permanently.
 *
 * <ul>
 *   <li>{@code normalize} is that parameter for every request.
 *   <li>{@code defaultMetadata}, {@code defaultRuleSet}, {@code overrideMetadata} and {@code
 *       overrideRuleSet} are merged by name into each new version, below or above its own values.
 *       An empty object unsets them. After a change, registering the latest schema again adds a
 *       version with them.
 *   <li>{@code alias} redirects requests below {@code /subjects/S} and {@code /compatibility},
 *       except deletions, to another subject, whose rights apply. It is only for a subject without
 *       versions. An empty text unsets it.
 *   <li>{@code compatibilityGroup} names a property of the metadata; only versions with the same
 *       value are compared. An empty text unsets it.
 *   <li>{@code validateNewSchemas: false} accepts invalid Avro defaults and names, and ambiguous
 *       references of JSON Schema.
 * </ul>
 */
package io.gofka.schema.rest;
