package io.gofka.node.packaging;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.process.GofkaProcess;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Unit tests run on the compiler's output. This test lets the JVM check the jar's rewritten
 * classes.
 */
class JarClassesIT {
  private static final Pattern LAMBDA = Pattern.compile("io/gofka/.*\\$\\$\\d+");
  private static final String SUFFIX = ".class";

  @Test
  void everyRewrittenClassPassesTheVerifierAndReachesWhatItCalls() throws Exception {
    Path path = GofkaProcess.jar();
    int lambdas = 0;
    try (JarFile jar = new JarFile(path.toFile());
        URLClassLoader loader =
            new URLClassLoader(
                new URL[] {path.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      for (String owner : rewrittenClasses(jar)) {
        Lookup inOwner = verify(owner, loader);
        for (AbstractInsnNode instruction : instructions(jar, owner)) {
          if (instruction instanceof MethodInsnNode call && isLambda(call.owner)) {
            resolve(inOwner, call);
            Lookup inLambda = verify(call.owner, loader);
            for (AbstractInsnNode generated : instructions(jar, call.owner)) {
              resolve(inLambda, generated);
            }
            lambdas++;
          }
        }
      }
    }
    assertTrue(lambdas > 1_000, "the jar has only " + lambdas + " lambdas with class files");
  }

  private static boolean isLambda(String name) {
    return LAMBDA.matcher(name).matches();
  }

  /** The compiler's classes in each top-level package that has generated classes. */
  private static List<String> rewrittenClasses(JarFile jar) {
    return jar.stream()
        .map(JarEntry::getName)
        .filter(file -> file.startsWith("io/gofka/") && file.endsWith(SUFFIX))
        .map(file -> file.replace(SUFFIX, ""))
        .collect(Collectors.groupingBy(name -> name.split("/", -1)[2]))
        .values()
        .stream()
        .filter(names -> names.stream().anyMatch(JarClassesIT::isLambda))
        .flatMap(List::stream)
        .filter(name -> !isLambda(name))
        .toList();
  }

  private static List<AbstractInsnNode> instructions(JarFile jar, String name) throws IOException {
    ClassNode type = new ClassNode();
    try (InputStream in = jar.getInputStream(jar.getEntry(name + SUFFIX))) {
      new ClassReader(in).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }
    return type.methods.stream()
        .flatMap(method -> Stream.of(method.instructions.toArray()))
        .toList();
  }

  /** Reflection makes the JVM link and verify a class, without running its initializer. */
  private static Lookup verify(String name, ClassLoader loader)
      throws ReflectiveOperationException {
    Class<?> type = Class.forName(name.replace('/', '.'), false, loader);
    assertNotNull(type.getDeclaredConstructors());
    return MethodHandles.privateLookupIn(type, MethodHandles.lookup());
  }

  /** The verifier doesn't check that a class or method exists and is accessible. */
  private static void resolve(Lookup caller, AbstractInsnNode instruction)
      throws ReflectiveOperationException {
    if (instruction instanceof TypeInsnNode use) {
      caller.findClass(use.desc.replace('/', '.'));
    } else if (instruction instanceof MethodInsnNode call) {
      Class<?> owner = caller.findClass(call.owner.replace('/', '.'));
      MethodType type =
          MethodType.fromMethodDescriptorString(call.desc, caller.lookupClass().getClassLoader());
      switch (call.getOpcode()) {
        case Opcodes.INVOKESTATIC -> caller.findStatic(owner, call.name, type);
        case Opcodes.INVOKESPECIAL -> caller.findConstructor(owner, type);
        default -> caller.findVirtual(owner, call.name, type);
      }
    }
  }
}
