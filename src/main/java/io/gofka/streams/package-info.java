/**
 * Stream processing on Gofka's client: {@link io.gofka.streams.Streams} describes an application,
 * {@link io.gofka.streams.RunningStreams} is one instance of it, {@link
 * io.gofka.streams.TestDriver} runs it without a broker. The guide is {@code docs/streams.md}.
 *
 * <p>Users implement {@link io.gofka.streams.Processor}, and only call the other interfaces. A
 * mistake in a description throws from the call that makes it, and names the remedy.
 *
 * <p>The folders below are not public. Each imports only those before it: {@code state}, {@code
 * operator}, {@code topology}, {@code task}, {@code access}, {@code query}, {@code assign}, {@code
 * status}, {@code instance}, {@code driver}.
 */
package io.gofka.streams;
