package io.gofka.client.admin;

import io.gofka.client.Setting;

/**
 * A setting, and what can be done with it.
 *
 * @param readOnly whether it can only be changed in the broker's file, with a restart
 * @param secret whether brokers never tell its value
 */
public record DescribedSetting(Setting setting, boolean readOnly, boolean secret) {}
