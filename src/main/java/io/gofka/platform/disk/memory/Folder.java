package io.gofka.platform.disk.memory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The names in one folder, and how they were when it was last synced. Needs a lock around it. */
final class Folder implements Entry {
  private final TreeMap<String, Entry> entries = new TreeMap<>();

  /** Changed since the last sync: what had each name then. */
  private final Map<String, Optional<Entry>> before = new HashMap<>();

  List<String> names() {
    return List.copyOf(entries.keySet());
  }

  Optional<Entry> get(String name) {
    return Optional.ofNullable(entries.get(name));
  }

  /**
   * Creates a folder. It survives a power failure: journals of file systems have a folder's name
   * before anything that is synced in it.
   */
  void putFolder(String name) {
    entries.put(name, new Folder());
  }

  /** Returns what had the name before. */
  Optional<Entry> put(String name, Entry entry) {
    return changed(name, entries.put(name, entry));
  }

  Optional<Entry> remove(String name) {
    return changed(name, entries.remove(name));
  }

  private Optional<Entry> changed(String name, Entry replaced) {
    Optional<Entry> old = Optional.ofNullable(replaced);
    before.putIfAbsent(name, old);
    return old;
  }

  void sync() {
    before.clear();
  }

  @Override
  public void delete() {
    entries.values().forEach(Entry::delete);
  }

  /** Names and contents are again as they were synced. */
  @Override
  public void losePower() {
    before.forEach(
        (name, old) -> {
          Optional.ofNullable(entries.remove(name)).ifPresent(Entry::delete);
          old.ifPresent(entry -> entries.put(name, entry));
        });
    before.clear();
    new ArrayList<>(entries.values()).forEach(Entry::losePower);
  }
}
