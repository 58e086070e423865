/**
 * Questions about committed state. Each is a range of keys in one partition of a state, answered in
 * {@link io.gofka.streams.query.Page}s of bytes. {@link io.gofka.streams.query.TypedQueries} makes
 * the questions on the instance that asks, and applies codecs and views there.
 */
package io.gofka.streams.query;
