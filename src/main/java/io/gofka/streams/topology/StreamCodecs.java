package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.client.value.TypedTopic;
import java.util.Optional;

/**
 * The codecs with which a stream's records can wait in state.
 *
 * @param input the topic whose unchanged values the stream has. They are stored as they were read.
 */
public record StreamCodecs<K, V>(Codec<K> key, Codec<V> value, Optional<TypedTopic<K, V>> input) {}
