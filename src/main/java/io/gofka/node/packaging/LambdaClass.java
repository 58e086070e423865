package io.gofka.node.packaging;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.H_NEWINVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.V25;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The class of one lambda or method reference, by the rules of {@link
 * java.lang.invoke.LambdaMetafactory#metafactory}: a field for each captured value, and the
 * interface's method, which converts its arguments and calls the target.
 */
final class LambdaClass {
  private static final Type OBJECT = Type.getType(Object.class);
  private static final String CONSTRUCTOR = "<init>";
  private static final String INSTANCE = "INSTANCE";

  private final Type self;
  private final InvokeDynamicInsnNode site;
  private final Type[] captured;
  private final Method factory;
  private final Method constructor;
  private final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);

  LambdaClass(String name, InvokeDynamicInsnNode site) {
    this.self = Type.getObjectType(name);
    this.site = site;
    this.captured = Type.getArgumentTypes(site.desc);
    this.factory = new Method("of", site.desc);
    this.constructor = new Method(CONSTRUCTOR, Type.VOID_TYPE, captured);
  }

  /** Lambdas that are serializable, or have several interfaces or bridges, are left to the JVM. */
  static boolean canReplace(InvokeDynamicInsnNode site) {
    return site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && site.bsm.getName().equals("metafactory");
  }

  /** Takes and leaves the same on the stack as the instruction that it replaces. */
  MethodInsnNode creation() {
    return new MethodInsnNode(INVOKESTATIC, self.getInternalName(), factory.getName(), site.desc);
  }

  byte[] toBytes(String nestHost) {
    String[] implemented = {factory.getReturnType().getInternalName()};
    int access = ACC_FINAL | ACC_SUPER | ACC_SYNTHETIC;
    writer.visit(V25, access, self.getInternalName(), null, OBJECT.getInternalName(), implemented);
    writer.visitNestHost(nestHost);
    writeConstructor();
    writeFactory();
    writeCall((Type) site.bsmArgs[0], (Handle) site.bsmArgs[1], (Type) site.bsmArgs[2]);
    return writer.toByteArray();
  }

  private void writeConstructor() {
    GeneratorAdapter code = begin(ACC_PRIVATE, constructor);
    code.loadThis();
    code.invokeConstructor(OBJECT, new Method(CONSTRUCTOR, "()V"));
    for (int i = 0; i < captured.length; i++) {
      writer.visitField(ACC_PRIVATE | ACC_FINAL, "v" + i, captured[i].getDescriptor(), null, null);
      code.loadThis();
      code.loadArg(i);
      code.putField(self, "v" + i, captured[i]);
    }
    end(code);
  }

  /** A lambda that captures nothing has only one instance. */
  private void writeFactory() {
    boolean single = captured.length == 0;
    GeneratorAdapter code = begin(ACC_STATIC, single ? new Method("<clinit>", "()V") : factory);
    code.newInstance(self);
    code.dup();
    code.loadArgs();
    code.invokeConstructor(self, constructor);
    if (single) {
      int access = ACC_PRIVATE | ACC_STATIC | ACC_FINAL;
      writer.visitField(access, INSTANCE, self.getDescriptor(), null, null);
      code.putStatic(self, INSTANCE, self);
      end(code);
      code = begin(ACC_STATIC, factory);
      code.getStatic(self, INSTANCE, self);
    }
    end(code);
  }

  /**
   * @param erased the signature of the interface's method
   * @param typed the same with the type arguments of this lambda
   */
  private void writeCall(Type erased, Handle target, Type typed) {
    GeneratorAdapter code = begin(ACC_PUBLIC, new Method(site.name, erased.getDescriptor()));
    List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(target.getDesc())));
    Type result = Type.getReturnType(target.getDesc());
    int opcode = INVOKESTATIC;
    if (target.getTag() == H_NEWINVOKESPECIAL) {
      opcode = INVOKESPECIAL;
      result = Type.getObjectType(target.getOwner());
      code.newInstance(result);
      code.dup();
    } else if (target.getTag() != H_INVOKESTATIC) {
      opcode = target.isInterface() ? INVOKEINTERFACE : INVOKEVIRTUAL; // Also for private ones.
      parameters.add(0, Type.getObjectType(target.getOwner()));
    }
    for (int i = 0; i < captured.length; i++) {
      code.loadThis();
      code.getField(self, "v" + i, captured[i]);
    }
    for (int i = 0; i < erased.getArgumentCount(); i++) {
      code.loadArg(i);
      convert(code, erased.getArgumentTypes()[i], typed.getArgumentTypes()[i]);
      convert(code, typed.getArgumentTypes()[i], parameters.get(captured.length + i));
    }
    code.visitMethodInsn(
        opcode, target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
    if (erased.getReturnType().getSort() != Type.VOID) {
      convert(code, result, erased.getReturnType());
    }
    end(code);
  }

  private static void convert(GeneratorAdapter code, Type from, Type to) {
    if (isPrimitive(from) && isPrimitive(to)) {
      code.cast(from, to);
    } else if (isPrimitive(from)) {
      code.valueOf(from);
    } else if (isPrimitive(to) && from.equals(Type.getType(Character.class))) {
      code.unbox(Type.CHAR_TYPE); // It is no Number.
      code.cast(Type.CHAR_TYPE, to);
    } else if (isPrimitive(to)) {
      code.unbox(to);
    } else if (!from.equals(to)) {
      code.checkCast(to);
    }
  }

  private static boolean isPrimitive(Type type) {
    return type.getSort() < Type.ARRAY;
  }

  private GeneratorAdapter begin(int access, Method method) {
    return new GeneratorAdapter(access, method, null, null, writer);
  }

  private static void end(GeneratorAdapter code) {
    code.returnValue();
    code.endMethod();
  }
}
