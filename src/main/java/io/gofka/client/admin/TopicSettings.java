package io.gofka.client.admin;

import io.gofka.common.ErrorCode;
import java.util.Map;

/**
 * The settings of one of several topics that were asked for together.
 *
 * @param settings by name, without documentation; none if there is an error
 */
public record TopicSettings(
    String topic, ErrorCode error, Map<String, DescribedSetting> settings) {}
