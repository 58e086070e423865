/**
 * Mirrors as their users see them: a source and a target in processes of their own ({@code
 * MirrorFixture}), the command line, and Kafka's clients at each {@code Side}.
 */
package io.gofka.system.mirror;
