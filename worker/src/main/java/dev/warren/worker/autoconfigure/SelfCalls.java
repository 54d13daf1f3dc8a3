package dev.warren.worker.autoconfigure;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Refuses a stored method that its own class calls through {@code this}. Such a call would run at
 * once, also if its transaction rolls back. No proxy sees it, so only the class file can tell. A
 * method that gets another object of its class from anywhere may be calling the proxy, and is left
 * alone.
 */
final class SelfCalls extends ClassVisitor {
  private final StoredMethod stored;
  private final Set<Type> own = new HashSet<>(); // the bean's class and its superclasses
  private final Set<String> callers = new LinkedHashSet<>();

  private SelfCalls(StoredMethod stored) {
    super(SpringAsmInfo.ASM_VERSION);
    this.stored = stored;
  }

  /** Reads the class of a method's bean, and its superclasses. */
  static void requireNone(StoredMethod stored) {
    SelfCalls calls = new SelfCalls(stored);
    List<Class<?>> types =
        Stream.<Class<?>>iterate(
                stored.owner(), type -> type != null && type != Object.class, Class::getSuperclass)
            .toList();
    types.forEach(type -> calls.own.add(Type.getType(type)));
    types.forEach(calls::read);
    if (!calls.callers.isEmpty()) {
      throw stored.refused(
          "it is called through this in %s, which would run it at once, and also before a rollback. Move it to another bean, or inject the bean into itself with @Lazy. To run the code at once, move it to a method without @Stored"
              .formatted(calls.callers));
    }
  }

  private void read(Class<?> type) {
    try (InputStream code = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
      if (code != null) {
        new ClassReader(code).accept(this, ClassReader.SKIP_DEBUG);
      }
    } catch (IOException | IllegalArgumentException e) {
      LoggerFactory.getLogger(SelfCalls.class).debug("Failed to read the code of {}", type, e);
    }
  }

  @Override
  public @Nullable MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] thrown) {
    // Bridges and Kotlin's default arguments pass a call on; they make none.
    return (access & (Opcodes.ACC_BRIDGE | Opcodes.ACC_STATIC)) != 0
        ? null
        : new Caller(name, descriptor);
  }

  private final class Caller extends MethodVisitor {
    private final String caller;
    private boolean isCalled;
    private boolean hasOther;

    Caller(String name, String descriptor) {
      super(SpringAsmInfo.ASM_VERSION);
      this.caller = name;
      this.hasOther = Stream.of(Type.getArgumentTypes(descriptor)).anyMatch(own::contains);
    }

    @Override
    public void visitFieldInsn(int opcode, String of, String name, String descriptor) {
      hasOther |= own.contains(Type.getType(descriptor));
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      hasOther |= own.contains(Type.getObjectType(type));
    }

    @Override
    public void visitMethodInsn(
        int opcode, String of, String name, String descriptor, boolean isInterface) {
      hasOther |= own.contains(Type.getReturnType(descriptor));
      if (opcode != Opcodes.INVOKESPECIAL) { // an override may call the method of its superclass
        note(of, name, descriptor);
      }
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      for (Object argument : arguments) {
        // A reference that captures no object gets its receiver from elsewhere.
        if (argument instanceof Handle reference && Type.getArgumentCount(descriptor) > 0) {
          note(reference.getOwner(), reference.getName(), reference.getDesc());
        }
      }
    }

    private void note(String of, String name, String descriptor) {
      isCalled |=
          own.contains(Type.getObjectType(of))
              && name.equals(stored.method().getName())
              && descriptor.equals(Type.getMethodDescriptor(stored.method()));
    }

    @Override
    public void visitEnd() {
      if (isCalled && !hasOther) {
        callers.add(caller);
      }
    }
  }
}
