package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.streams.state.StateFormat;

/** A state in which an operator looks up the keys of its records. */
public record KeyedState<K>(String changelog, StateFormat format, Codec<K> keyCodec) {}
