package dev.warren.worker.autoconfigure;

import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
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
 * Warns of a stored method that its own class calls through {@code this}. No proxy sees such a
 * call, so only the class file can tell. A method that gets another object of its class from
 * anywhere may be calling the proxy, and is left alone.
 */
final class SelfCalls extends ClassVisitor {

  private static final Logger log = LoggerFactory.getLogger(SelfCalls.class);

  private final List<StoredMethod> stored;
  private final Type owner;

  private SelfCalls(List<StoredMethod> stored) {
    super(SpringAsmInfo.ASM_VERSION);
    this.stored = stored;
    this.owner = Type.getType(stored.get(0).owner());
  }

  /** Reads the class that has these methods. */
  static void warn(List<StoredMethod> stored) {
    if (stored.isEmpty()) {
      return;
    }
    Class<?> type = stored.get(0).owner();
    try (InputStream code = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
      if (code != null) {
        new ClassReader(code).accept(new SelfCalls(stored), ClassReader.SKIP_DEBUG);
      }
    } catch (IOException | IllegalArgumentException e) {
      log.debug("Failed to read the code of {}", type, e);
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
    private final Set<StoredMethod> called = new LinkedHashSet<>();
    private boolean hasOther;

    Caller(String name, String descriptor) {
      super(SpringAsmInfo.ASM_VERSION);
      this.caller = name;
      this.hasOther = descriptor.contains(owner.getDescriptor());
    }

    @Override
    public void visitFieldInsn(int opcode, String of, String name, String descriptor) {
      hasOther |= descriptor.equals(owner.getDescriptor());
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      hasOther |= type.equals(owner.getInternalName());
    }

    @Override
    public void visitMethodInsn(
        int opcode, String of, String name, String descriptor, boolean isInterface) {
      hasOther |= Type.getReturnType(descriptor).equals(owner);
      note(of, name, descriptor);
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      for (Object argument : arguments) {
        if (argument instanceof Handle reference) {
          note(reference.getOwner(), reference.getName(), reference.getDesc());
        }
      }
    }

    private void note(String of, String name, String descriptor) {
      for (StoredMethod one : stored) {
        if (of.equals(owner.getInternalName())
            && name.equals(one.method().getName())
            && descriptor.equals(Type.getMethodDescriptor(one.method()))) {
          called.add(one);
        }
      }
    }

    @Override
    public void visitEnd() {
      if (!hasOther) {
        called.forEach(
            one ->
                log.warn(
                    "{} is @Stored, but {} calls it through this, which runs it at once and stores no"
                        + " task. Move it to another bean, or inject the bean into itself with @Lazy",
                    one,
                    caller));
      }
    }
  }
}
