package io.gofka.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.Setting;
import io.gofka.client.Setting.Source;
import io.gofka.client.admin.DescribedSetting;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SettingReportTest {
  private static final SettingReport ORDERS =
      new SettingReport(
          "topic orders",
          Map.of(
              "retention.ms",
              plain(
                  Optional.of("604800000"), Source.OWN, "How long <b>records</b> stay. Then not."),
              "cleanup.policy",
              plain(Optional.of("delete"), Source.DEFAULT, "What happens to old records."),
              "segment.bytes",
              plain(Optional.of("1073741824"), Source.ALL_BROKERS, "")));

  private final StringWriter out = new StringWriter();

  private static DescribedSetting plain(Optional<String> value, Source source, String meaning) {
    return new DescribedSetting(new Setting(value, source, meaning), false, false, List.of());
  }

  @Test
  void secretsAreHiddenAndReadOnlySettingsMarked() {
    Setting told = new Setting(Optional.empty(), Source.FILE, "Of the key.");
    new SettingReport(
            "broker 1",
            Map.of("ssl.key.password", new DescribedSetting(told, true, true, List.of())))
        .print(List.of(), false, false, new PrintWriter(out));
    assertEquals(
        """
        SETTING           VALUE     SOURCE           MEANING
        ssl.key.password  (hidden)  file, read-only  Of the key
        """,
        out.toString());
  }

  private String printed(List<String> names, boolean all) {
    ORDERS.print(names, all, false, new PrintWriter(out));
    return out.toString();
  }

  @Test
  void tableLeavesOutDefaultsAndExplainsLargeNumbers() {
    assertEquals(
        """
        SETTING        VALUE                 SOURCE       MEANING
        retention.ms   604800000 (7 d)       topic        How long records stay
        segment.bytes  1073741824 (1.0 GiB)  all brokers
        """,
        printed(List.of(), false));
  }

  @Test
  void settingThatIsNamedHasItsWholeMeaning() {
    assertEquals(
        """
        retention.ms = 604800000 (7 d)
          Source: topic
          How long records stay. Then not.
        """,
        printed(List.of("retention.ms"), false));
  }

  @Test
  void settingWithoutItsFirstWordComesWithTheWholeName() {
    var refused = assertThrows(GofkaException.Refused.class, () -> printed(List.of("ms"), false));
    assertTrue(refused.getMessage().contains("'retention.ms'"), refused.getMessage());
  }

  @Test
  void misspeltSettingComesWithTheRightOne() {
    var refused =
        assertThrows(GofkaException.Refused.class, () -> printed(List.of("retenton.ms"), false));
    assertEquals(
        "There is no setting 'retenton.ms' for topic orders; did you mean 'retention.ms'?",
        refused.getMessage());
  }
}
