package io.gofka.metadata.command;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.List;
import java.util.Locale;

/** The direction in which a feature level may change (KIP-778). */
public enum UpgradeType {
  UPGRADE(1),
  /** A downgrade, refused if metadata would be lost. */
  SAFE_DOWNGRADE(2),
  /** A downgrade that may lose metadata. */
  UNSAFE_DOWNGRADE(3);

  private final byte code;

  UpgradeType(int code) {
    this.code = (byte) code;
  }

  /** Its code in Kafka's requests. */
  public byte code() {
    return code;
  }

  /**
   * @throws ApiException INVALID_UPDATE_VERSION when the code is unknown
   */
  public static UpgradeType of(String feature, byte code) {
    return List.of(values()).stream()
        .filter(type -> type.code == code)
        .findFirst()
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.INVALID_UPDATE_VERSION,
                    String.format(
                        Locale.ROOT, "feature %s: there is no upgrade type %d", feature, code)));
  }
}
