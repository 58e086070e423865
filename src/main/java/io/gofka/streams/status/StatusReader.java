package io.gofka.streams.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.streams.topology.InternalTopics;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Folds the records of {@code APP.streams}, in bounded memory. Never throws: it ignores keys that
 * it doesn't know, and tells which values it can't read. For one thread.
 */
public final class StatusReader {
  static final int MAX_KEY_BYTES = 500;
  private static final int MAX_VALUE_BYTES = 1 << 20;

  // Of versions, and of reports. Beyond them, those that were written first are left out.
  private static final int MAX_KEYS = 1_000;
  private static final int MAX_BYTES = 8 << 20;

  /** An instance writes the identity before it reports. */
  private static final int MAX_RECORDS_WITHOUT_IDENTITY = 1_000;

  private static final Pattern IDENTITY =
      Pattern.compile(
          "(%s|%s)(\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12})"
              .formatted(StatusRecords.IDENTITY, StatusRecords.RESET));

  private final String application;
  private final LastValues versions = new LastValues(StatusRecords.VERSION);
  private final LastValues reports = new LastValues(StatusRecords.INSTANCE);
  private final LastValues stops = new LastValues(LastStop.KEY, 1);
  private Optional<UUID> identity = Optional.empty();
  private int recordsWithoutIdentity;

  public StatusReader(String application) {
    this.application = application;
  }

  /** The next record. Key and value may be {@code null}. */
  public void add(byte[] key, byte[] value) {
    recordsWithoutIdentity += identity.isEmpty() ? 1 : 0;
    if (key == null || key.length > MAX_KEY_BYTES) {
      return;
    }
    String text = new String(key, UTF_8);
    Matcher id = IDENTITY.matcher(text);
    if (value != null
        && id.matches()
        && (identity.isEmpty() || id.group(1).equals(StatusRecords.RESET))) {
      identity = Optional.of(UUID.fromString(id.group(2)));
    }
    versions.maybePut(text, value);
    reports.maybePut(text, value);
    if (text.equals(LastStop.KEY)) {
      stops.maybePut(text, value);
    }
  }

  /** Whether the topic only has the name of an application's topic, and needn't be read on. */
  public boolean isOtherTopic() {
    return recordsWithoutIdentity > MAX_RECORDS_WITHOUT_IDENTITY;
  }

  String topic() {
    return InternalTopics.streams(application);
  }

  /** What the records so far say. Decodes them, so call it once they have been read. */
  public Application application() {
    List<String> unreadVersions = new ArrayList<>();
    List<String> unreadReports = new ArrayList<>();
    return new Application(
        application,
        identity,
        versions.read((hash, json) -> VersionJson.read(application, hash, json), unreadVersions),
        reports.read(ReportJson::read, unreadReports),
        stops.read((key, json) -> LastStop.read(json), unreadReports).stream().findAny(),
        unreadVersions,
        unreadReports);
  }

  /** The last value of each key that has a prefix, in the order in which they were written. */
  static final class LastValues {
    private final String prefix;
    private final int maxKeys;
    private final Map<String, byte[]> values = new LinkedHashMap<>();
    private int bytes;
    private boolean hasLeftOut;

    LastValues(String prefix) {
      this(prefix, MAX_KEYS);
    }

    LastValues(String prefix, int maxKeys) {
      this.prefix = prefix;
      this.maxKeys = maxKeys;
    }

    void maybePut(String key, byte[] value) {
      if (!key.startsWith(prefix)) {
        return;
      }
      byte[] before = values.remove(key);
      bytes -= before == null ? 0 : before.length;
      if (value != null) {
        byte[] kept = value.length > MAX_VALUE_BYTES ? new byte[0] : value;
        values.put(key, kept);
        bytes += kept.length;
      }
      Iterator<byte[]> oldest = values.values().iterator();
      while (values.size() > maxKeys || bytes > MAX_BYTES) {
        bytes -= oldest.next().length;
        oldest.remove();
        hasLeftOut = true;
      }
    }

    <T> List<T> read(BiFunction<String, Fields, T> reader, List<String> unread) {
      if (hasLeftOut) {
        unread.add(
            "%s…: there are more than %s, or more than %s bytes"
                .formatted(prefix, maxKeys, MAX_BYTES));
      }
      List<T> all = new ArrayList<>();
      values.forEach(
          (key, value) -> {
            try {
              all.add(reader.apply(key.substring(prefix.length()), Fields.parse(value)));
            } catch (IllegalArgumentException unreadable) {
              unread.add(key + ": " + unreadable.getMessage());
            }
          });
      return all;
    }
  }
}
