package io.gofka.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.TypeRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a schema and its imports declare, by full name. It doesn't change once they are read. */
final class Symbols {
  private static final int MAX_NAMES_IN_MESSAGE = 20;

  /** A package is there with one of its files. */
  private final Map<String, GenericDescriptor> byName = new HashMap<>();

  private final Set<FileDescriptor> files = new HashSet<>();
  private final Map<String, Map<Integer, FieldDescriptor>> extensionsByType = new HashMap<>();
  final ExtensionRegistry extensions = ExtensionRegistry.newInstance();

  /** The full names of the entries that a text has declared by {@code map<…>}. */
  final Set<String> foldedEntries = new HashSet<>();

  /** Null until an option needs it. */
  private TypeRegistry types;

  /** Confluent's tools write these options without their import. */
  static Symbols withConfluentOptions() {
    Symbols symbols = new Symbols();
    symbols.add(BuiltInFiles.find(BuiltInFiles.META).orElseThrow());
    return symbols;
  }

  void add(FileDescriptor file) {
    if (!files.add(file)) {
      return;
    }
    types = null;
    file.getDependencies().forEach(this::add);
    for (String name = file.getPackage(); !name.isEmpty(); name = parent(name)) {
      byName.putIfAbsent(name, file);
    }
    Stream.of(messages(file), enums(file), file.getServices(), extensions(file))
        .flatMap(List::stream)
        .forEach(symbol -> byName.put(symbol.getFullName(), symbol));
    for (FieldDescriptor field : extensions(file)) {
      extensionsByType
          .computeIfAbsent(field.getContainingType().getFullName(), type -> new TreeMap<>())
          .put(field.getNumber(), field);
      if (field.getJavaType() == JavaType.MESSAGE) {
        extensions.add(field, DynamicMessage.getDefaultInstance(field.getMessageType()));
      } else {
        extensions.add(field);
      }
    }
  }

  Map<Integer, FieldDescriptor> extensionsOf(Descriptor type) {
    return extensionsByType.getOrDefault(type.getFullName(), Map.of());
  }

  /** For an Any in an option, while a file is read. */
  TypeRegistry types() {
    if (types == null) {
      types =
          TypeRegistry.newBuilder()
              .add(
                  byName.values().stream()
                      .filter(Descriptor.class::isInstance)
                      .map(Descriptor.class::cast)
                      .toList())
              .build();
    }
    return types;
  }

  <T> Optional<T> find(String fullName, Class<T> kind) {
    return Optional.ofNullable(byName.get(fullName)).filter(kind::isInstance).map(kind::cast);
  }

  /** The full name that a name has in a scope: its first part is looked up from there outwards. */
  String resolve(String name, String scope) {
    if (name.startsWith(".")) {
      return name.substring(1);
    }
    String first = name.split("\\.", 2)[0];
    for (String outer = scope; !outer.isEmpty(); outer = parent(outer)) {
      GenericDescriptor found = byName.get(join(outer, first));
      if (found != null && (first.equals(name) || !(found instanceof FieldDescriptor))) {
        return join(outer, name);
      }
    }
    return name;
  }

  /** The full name, with a leading dot where it would mean something else in this scope. */
  String unambiguous(String fullName, String scope) {
    return resolve(fullName, scope).equals(fullName) ? fullName : "." + fullName;
  }

  static String join(String scope, String name) {
    return scope.isEmpty() ? name : scope + "." + name;
  }

  static String parent(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('.')));
  }

  /** Also the nested ones. */
  static List<Descriptor> messages(FileDescriptor file) {
    List<Descriptor> all = new ArrayList<>(file.getMessageTypes());
    for (int i = 0; i < all.size(); i++) {
      all.addAll(all.get(i).getNestedTypes());
    }
    return all;
  }

  static List<EnumDescriptor> enums(FileDescriptor file) {
    List<EnumDescriptor> all = new ArrayList<>(file.getEnumTypes());
    messages(file).forEach(message -> all.addAll(message.getEnumTypes()));
    return all;
  }

  static List<FieldDescriptor> extensions(FileDescriptor file) {
    List<FieldDescriptor> all = new ArrayList<>(file.getExtensions());
    messages(file).forEach(message -> all.addAll(message.getExtensions()));
    return all;
  }

  /** False for the message that stands for the entries of a map. */
  static boolean isDeclared(Descriptor message) {
    return !message.getOptions().getMapEntry();
  }

  /** The first names, for an error message. */
  static <T> String some(List<T> all, Function<T, String> name) {
    return all.stream().limit(MAX_NAMES_IN_MESSAGE).map(name).collect(Collectors.joining(", "))
        + (all.size() > MAX_NAMES_IN_MESSAGE ? " and more" : "");
  }

  /** With "_" left out and the letter behind it in upper case. */
  static String camelCase(String name) {
    StringBuilder camel = new StringBuilder();
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c != '_') {
        camel.append(i > 0 && name.charAt(i - 1) == '_' ? Character.toUpperCase(c) : c);
      }
    }
    return camel.toString();
  }
}
