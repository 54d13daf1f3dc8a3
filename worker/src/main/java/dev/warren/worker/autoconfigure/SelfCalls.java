package dev.warren.worker.autoconfigure;

import dev.warren.worker.bean.StoredMethod;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Refuses a stored method that is called through its bean's {@code this}. Such a call would run at
 * once, also if its transaction rolls back. No proxy sees it, so only the class files can tell.
 *
 * <p>This class follows {@code this} from the bean's methods into lambdas, inner classes and
 * whatever else takes it by the bean's type. {@link ThisTracker} follows it within one method.
 */
final class SelfCalls implements ThisTracker.Uses {
  private final StoredMethod stored;
  private final String storedSignature;

  /** The bean's class, and those of its supertypes that belong to the application. */
  private final Set<ClassDesc> own = new HashSet<>();

  private final Map<ClassDesc, Optional<ClassModel>> classes = new LinkedHashMap<>();
  private final Map<String, BitSet> parametersWithThis = new HashMap<>(); // slots, by method
  private final Set<String> fieldsWithThis = new HashSet<>();
  private final Set<String> callers = new LinkedHashSet<>();
  private boolean hasLearned;

  private SelfCalls(StoredMethod stored) {
    this.stored = stored;
    this.storedSignature =
        stored.method().getName()
            + MethodType.methodType(
                    stored.method().getReturnType(), stored.method().getParameterTypes())
                .descriptorString();
    addOwn(stored.owner());
  }

  static void requireNone(StoredMethod stored) {
    SelfCalls calls = new SelfCalls(stored);
    do {
      calls.hasLearned = false;
      List.copyOf(calls.classes.values()).forEach(code -> code.ifPresent(calls::search));
    } while (calls.hasLearned);
    if (!calls.callers.isEmpty()) {
      throw stored.refused(
          "it is called through this in %s, which would run it at once, and also before a rollback. Move it to another bean, or inject the bean into itself with @Lazy. To run the code at once, move it to a method without @Stored"
              .formatted(calls.callers));
    }
  }

  private void addOwn(@Nullable Class<?> type) {
    if (type != null && !type.getName().startsWith("java.")) {
      type.describeConstable()
          .ifPresent(name -> {
            own.add(name);
            include(name);
          });
      addOwn(type.getSuperclass());
      List.of(type.getInterfaces()).forEach(this::addOwn);
    }
  }

  private void include(ClassDesc type) {
    if (!classes.containsKey(type)) {
      classes.put(type, read(type));
      hasLearned = true;
    }
  }

  private Optional<ClassModel> read(ClassDesc type) {
    String file = type.descriptorString().replaceAll("^L|;$", "") + ".class";
    try (InputStream code = stored.owner().getClassLoader().getResourceAsStream(file)) {
      return code == null
          ? Optional.empty()
          : Optional.of(ClassFile.of().parse(code.readAllBytes()));
    } catch (IOException | IllegalArgumentException e) {
      LoggerFactory.getLogger(SelfCalls.class).debug("Failed to read {}", file, e);
      return Optional.empty();
    }
  }

  private void search(ClassModel code) {
    ClassDesc type = code.thisClass().asSymbol();
    // An inner class of an inner class reaches the bean through the one around it.
    String prefix = code.thisClass().asInternalName() + "$";
    code.findAttribute(Attributes.innerClasses()).stream()
        .flatMap(attribute -> attribute.classes().stream())
        .map(InnerClassInfo::innerClass)
        .filter(inner -> inner.asInternalName().startsWith(prefix))
        .forEach(inner -> include(inner.asSymbol()));
    for (MethodModel method : code.methods()) {
      String name = method.methodName().stringValue();
      BitSet slots = new BitSet();
      slots.or(parametersWithThis.getOrDefault(key(type, name, method.methodTypeSymbol()), slots));
      // A bridge passes a call on, and makes none.
      if (own.contains(type)
          && !method.flags().has(AccessFlag.STATIC)
          && !method.flags().has(AccessFlag.BRIDGE)) {
        slots.set(0);
      }
      String caller = own.contains(type) ? name : type.displayName() + "." + name;
      method.code().ifPresent(body -> ThisTracker.follow(body, slots, caller, this));
    }
  }

  /** A method of the bean has one key, whichever of its types declares it. */
  private String key(ClassDesc type, String name, MethodTypeDesc signature) {
    return (own.contains(type) ? "" : type.descriptorString())
        + name
        + signature.descriptorString();
  }

  @Override
  public void call(
      String caller,
      ClassDesc type,
      String name,
      MethodTypeDesc signature,
      BitSet slots,
      boolean isVirtual) {
    // An override may call the method of its superclass, which is no virtual call.
    if (slots.get(0) && isVirtual && storedSignature.equals(name + signature.descriptorString())) {
      callers.add(caller);
    } else if (own.contains(type) || signature.parameterList().stream().anyMatch(own::contains)) {
      include(type);
      BitSet known =
          parametersWithThis.computeIfAbsent(key(type, name, signature), _ -> new BitSet());
      int before = known.cardinality();
      known.or(slots);
      hasLearned |= known.cardinality() > before;
    }
  }

  /** Spring may put the proxy into a field of the bean itself. */
  @Override
  public void store(ClassDesc type, String field) {
    hasLearned |= !own.contains(type) && fieldsWithThis.add(type.descriptorString() + field);
  }

  @Override
  public boolean holdsThis(ClassDesc type, String field) {
    return fieldsWithThis.contains(type.descriptorString() + field);
  }
}
