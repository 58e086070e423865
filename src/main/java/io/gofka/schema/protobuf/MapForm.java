package io.gofka.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How a text spells its maps: as {@code map<…>}, or with the entry written out as a nested message.
 * Only a written-out entry counts in the indexes of the messages behind it.
 */
@FunctionalInterface
interface MapForm {
  MapForm WRITTEN_OUT = entry -> true;
  MapForm FOLDED = entry -> false;

  boolean writesOut(Descriptor entry);

  /**
   * protoc and the parsers for Go refuse written-out entries, so they stay only if an index needs
   * them.
   */
  default MapForm foldedIfEqual(FileDescriptor file) {
    return indexes(file).equals(FOLDED.indexes(file)) ? FOLDED : this;
  }

  static boolean hasAllJsonNames(FileDescriptor file) {
    return Symbols.messages(file).stream()
        .flatMap(message -> message.getFields().stream())
        .allMatch(field -> field.toProto().hasJsonName());
  }

  /** The nested messages that have an index. */
  default List<Descriptor> counted(Descriptor parent) {
    return parent.getNestedTypes().stream()
        .filter(type -> Symbols.isDeclared(type) || writesOut(type))
        .toList();
  }

  /** The index of each nested message, by its full name. */
  default Map<String, Integer> indexes(FileDescriptor file) {
    Map<String, Integer> indexes = new HashMap<>();
    for (Descriptor parent : Symbols.messages(file)) {
      List<Descriptor> nested = counted(parent);
      for (int i = 0; i < nested.size(); i++) {
        if (Symbols.isDeclared(nested.get(i))) {
          indexes.put(nested.get(i).getFullName(), i);
        }
      }
    }
    return indexes;
  }
}
