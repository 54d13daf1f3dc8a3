package dev.warren.process;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds in the bytecode of a class how it uses its static fields. Follows a method into the other
 * methods, lambdas and nested classes of that class, and nowhere else. Not thread-safe.
 */
@NullMarked
final class FieldAccesses {
  private final Set<ClassDesc> owners = new HashSet<>();
  private final Map<ClassDesc, ClassModel> code = new HashMap<>();
  private final Set<ClassDesc> created = new HashSet<>();
  private final Set<String> visited = new HashSet<>();
  private final Set<String> read = new HashSet<>();
  private final Set<String> initialized = new HashSet<>();
  private final Set<String> assigned = new HashSet<>();
  private boolean isComplete = true;

  /**
   * @param classes the class of the method's object, and its superclasses
   */
  FieldAccesses(List<Class<?>> classes, Method method) {
    for (Class<?> type : classes) {
      owners.add(ClassDesc.of(type.getName()));
      for (Class<?> member : type.getNestHost().getNestMembers()) {
        load(member);
      }
    }
    code.values().forEach(type -> type.methods().forEach(this::findAssignments));
    follow(
        method.getName(),
        MethodType.methodType(method.getReturnType(), method.getParameterTypes())
            .toMethodDescriptorString());
  }

  /** Returns whether the method may read a field. Without the bytecode, it may read all. */
  boolean isRead(Field field) {
    return !isComplete || read.contains(field.getName());
  }

  /** Returns whether the class begins with another value in a field than zero or null. */
  boolean isInitialized(Field field) {
    return initialized.contains(field.getName());
  }

  /** Returns whether a method assigns a field. */
  boolean isAssigned(Field field) {
    return assigned.contains(field.getName());
  }

  private void load(Class<?> type) {
    try (InputStream bytes =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      if (bytes == null) {
        isComplete = false;
      } else {
        code.put(ClassDesc.of(type.getName()), ClassFile.of().parse(bytes.readAllBytes()));
      }
    } catch (IOException | IllegalArgumentException e) {
      isComplete = false;
    }
  }

  private void findAssignments(MethodModel method) {
    boolean isInitializer = method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
    Instruction previous = null;
    for (Instruction instruction : instructions(method)) {
      if (instruction instanceof FieldInstruction field && isOwn(field, Opcode.PUTSTATIC)) {
        if (!isInitializer) {
          assigned.add(field.name().stringValue());
        } else if (!isZero(previous)) {
          initialized.add(field.name().stringValue());
        }
      }
      previous = instruction;
    }
  }

  private static boolean isZero(@Nullable Instruction instruction) {
    return instruction instanceof ConstantInstruction constant
        && (constant.opcode() == Opcode.ACONST_NULL
            || (constant.constantValue() instanceof Number number && number.doubleValue() == 0));
  }

  /** Follows each method of a signature, because any of them may override the one that is named. */
  private void follow(String name, String descriptor) {
    if (visited.add(name + descriptor)) {
      code.values().stream()
          .flatMap(type -> type.methods().stream())
          .filter(one ->
              one.methodName().equalsString(name) && one.methodType().equalsString(descriptor))
          .forEach(this::findReads);
    }
  }

  private void follow(ClassDesc owner, String name, String descriptor) {
    ClassModel type = code.get(owner);
    if (type == null) {
      return;
    }
    if (!name.equals(ConstantDescs.INIT_NAME)) {
      follow(name, descriptor);
    } else if (created.add(owner)) {
      // Code elsewhere may call any method of a nested class, as a sort calls a comparator.
      type.methods().stream()
          .filter(one -> !owners.contains(owner) || one.methodName().equalsString(name))
          .forEach(this::findReads);
    }
  }

  private void findReads(MethodModel method) {
    for (Instruction instruction : instructions(method)) {
      switch (instruction) {
        case FieldInstruction field when isOwn(field, Opcode.GETSTATIC) ->
            read.add(field.name().stringValue());
        case InvokeInstruction call ->
            follow(call.owner().asSymbol(), call.name().stringValue(), call.type().stringValue());
        case InvokeDynamicInstruction lambda -> {
          for (ConstantDesc argument : lambda.bootstrapArgs()) {
            if (argument instanceof DirectMethodHandleDesc body) {
              follow(body.owner(), body.methodName(), body.lookupDescriptor());
            }
          }
        }
        default -> {}
      }
    }
  }

  private boolean isOwn(FieldInstruction field, Opcode access) {
    return field.opcode() == access && owners.contains(field.owner().asSymbol());
  }

  private static List<Instruction> instructions(MethodModel method) {
    List<Instruction> all = new ArrayList<>();
    method
        .code()
        .ifPresent(body -> {
          for (CodeElement element : body) {
            if (element instanceof Instruction instruction) {
              all.add(instruction);
            }
          }
        });
    return all;
  }
}
