package io.gofka.streams.topology;

import io.gofka.client.Codec;

/** The codecs with which a stream's records can wait in state. */
public record StreamCodecs<K, V>(Codec<K> key, Codec<V> value) {}
