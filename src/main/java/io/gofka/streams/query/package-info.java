/**
 * Questions about committed state. Each is a range of keys in one partition of a state, answered in
 * {@link io.gofka.streams.query.Page}s of bytes. {@link io.gofka.streams.query.TypedQueries} makes
 * the questions on the instance that asks, and applies codecs and views there.
 *
 * <p>In an instance, {@link io.gofka.streams.query.QueryRouter} keeps each question until it has an
 * answer: from {@code LocalPages}, or through the {@code QueryTopic} from the {@code Responder} of
 * another instance. {@code QueryRecords} is the format of that topic.
 */
package io.gofka.streams.query;
