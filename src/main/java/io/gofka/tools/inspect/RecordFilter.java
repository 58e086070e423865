package io.gofka.tools.inspect;

import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Predicate;

/** Which records are looked for: a search for text, and a filter by field. */
public final class RecordFilter {
  public static final int NOT_FOUND = -1;

  private final TextSearch search;
  private final Optional<Predicate<DecodedRecord>> condition;

  private RecordFilter(TextSearch search, Optional<Predicate<DecodedRecord>> condition) {
    this.search = search;
    this.condition = condition;
  }

  /**
   * @param search words and "phrases" that a record must hold; blank for any record
   * @param filter such as {@code value.status = FAILED and value.amount > 100}; blank for any
   * @param zone of the filter's times that name none
   * @throws IllegalArgumentException with the place of the mistake and its remedy
   */
  public static RecordFilter of(String search, String filter, ZoneId zone) {
    return new RecordFilter(
        new TextSearch(search),
        filter.isBlank() ? Optional.empty() : Optional.of(FilterParser.parse(filter, zone)));
  }

  /** Only the records with this key, as the format prints or reads it. */
  public RecordFilter withKey(Optional<String> key, DataFormat format) {
    if (key.isEmpty()) {
      return this;
    }
    var hasKey = new KeyMatch(key.get(), format);
    return new RecordFilter(search, Optional.of(condition.map(hasKey::and).orElse(hasKey)));
  }

  /** Whether only some records are looked for. */
  public boolean filters() {
    return !search.isEmpty() || condition.isPresent();
  }

  public boolean matches(DecodedRecord record) {
    return (condition.isEmpty() || condition.get().test(record))
        && (search.isEmpty() || search.matches(record));
  }

  /**
   * The byte of a decoded key or value where a word of the search begins, or {@link #NOT_FOUND}.
   */
  public int indexIn(byte[] text) {
    return search.indexIn(text);
  }
}
