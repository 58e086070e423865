package io.gofka.platform.disk.memory;

/** What a name in a folder stands for: a file's content, or another folder. */
interface Entry {
  /** Its space counts as free from now on, although open files can still be read. */
  void delete();

  /** What was not synced is lost. */
  void losePower();
}
