package io.gofka.node.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Makes the folder from which the jars are packed: the compiler's output, with a {@link
 * LambdaClass} for each lambda of some packages. A node links over a thousand lambdas while it
 * starts. Generating their classes then, and compiling the JDK's generator, takes a third of the
 * start's processor time. The code works the same without this step, as in an IDE.
 */
public final class JarClasses {
  private static final String SUFFIX = ".class";

  private JarClasses() {}

  /** Arguments: the compiler's folder, the folder to replace, and packages as paths. */
  public static void main(String[] args) throws IOException {
    Path source = Path.of(args[0]);
    Path target = Path.of(args[1]);
    List<Path> packages = Stream.of(args).skip(2).map(source::resolve).toList();
    for (Path outdated : filesIn(Files.createDirectories(target))) {
      Files.delete(outdated);
    }
    SortedMap<String, ClassNode> classes = new TreeMap<>();
    for (Path file : filesIn(source)) {
      byte[] content = Files.readAllBytes(file);
      if (file.toString().endsWith(SUFFIX) && packages.stream().anyMatch(file::startsWith)) {
        ClassNode read = new ClassNode();
        new ClassReader(content).accept(read, 0);
        classes.put(read.name, read);
      } else {
        write(target.resolve(source.relativize(file)), content);
      }
    }
    for (ClassNode owner : classes.values()) {
      replaceLambdas(owner, classes, target);
    }
    for (ClassNode changed : classes.values()) {
      ClassWriter writer = new ClassWriter(0);
      changed.accept(writer);
      write(target.resolve(changed.name + SUFFIX), writer.toByteArray());
    }
  }

  /** The new classes join the owner's nest, because they call its private methods. */
  private static void replaceLambdas(ClassNode owner, Map<String, ClassNode> classes, Path target)
      throws IOException {
    ClassNode host = owner.nestHostClass == null ? owner : classes.get(owner.nestHostClass);
    int count = 0;
    for (MethodNode method : owner.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (instruction instanceof InvokeDynamicInsnNode site && LambdaClass.canReplace(site)) {
          String name = owner.name + "$$" + count++;
          LambdaClass lambda = new LambdaClass(name, site);
          write(target.resolve(name + SUFFIX), lambda.toBytes(host.name));
          host.visitNestMember(name);
          method.instructions.set(site, lambda.creation());
        }
      }
    }
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static void write(Path file, byte[] content) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, content);
  }
}
