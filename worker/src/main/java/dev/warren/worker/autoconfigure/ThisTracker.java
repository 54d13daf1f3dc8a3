package dev.warren.worker.autoconfigure;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows a bean's {@code this} through the local variables and the operand stack of one method, in
 * one pass. Where branches meet, a slot holds it only if it does on each of them.
 */
final class ThisTracker {

  /** Hears where {@code this} goes. */
  interface Uses {
    /** Notes a call, with the slots of receiver and arguments that hold {@code this}. */
    void call(
        String caller,
        ClassDesc type,
        String name,
        MethodTypeDesc signature,
        BitSet slots,
        boolean isVirtual);

    void store(ClassDesc type, String field);

    boolean holdsThis(ClassDesc type, String field);
  }

  private record Frame(BitSet slots, int top) {}

  private static final BitSet NONE = new BitSet();

  private final String method;
  private final Uses uses;
  private final int locals;
  private final Map<Label, Frame> jumps = new HashMap<>();

  private BitSet slots; // the local variables, and above them the stack
  private int top;
  private boolean isReached = true; // from the instruction before

  private ThisTracker(String method, Uses uses, int locals, BitSet parameters) {
    this.method = method;
    this.uses = uses;
    this.locals = locals;
    this.slots = parameters;
    this.top = locals;
  }

  /** Reads the code of a method, given the slots of its parameters that hold {@code this}. */
  static void follow(CodeModel code, BitSet parameters, String method, Uses uses) {
    code.forEach(
        new ThisTracker(method, uses, ((CodeAttribute) code).maxLocals(), parameters)::run);
  }

  private void run(CodeElement element) {
    switch (element) {
      case LoadInstruction load ->
          push(slots.get(load.slot(), load.slot() + 1), size(load.typeKind()));
      case StoreInstruction store -> slots.set(store.slot(), pop(size(store.typeKind())).get(0));
      case FieldInstruction field -> access(field);
      case InvokeInstruction call -> invoke(call);
      case InvokeDynamicInstruction call -> capture(call);
      case StackInstruction stack -> shuffle(stack.opcode());
      case ConstantInstruction constant -> replace(0, size(constant.typeKind()));
      case ConvertInstruction convert -> replace(size(convert.fromType()), size(convert.toType()));
      case ArrayLoadInstruction load -> replace(2, size(load.typeKind()));
      case ArrayStoreInstruction store -> replace(2 + size(store.typeKind()), 0);
      case NewObjectInstruction _ -> replace(0, 1);
      case NewMultiArrayInstruction array -> replace(array.dimensions(), 1);
      case MonitorInstruction _ -> replace(1, 0);
      case OperatorInstruction operator -> operate(operator.opcode(), size(operator.typeKind()));
      case BranchInstruction branch -> branch(branch);
      case TableSwitchInstruction table -> select(table.cases(), table.defaultTarget());
      case LookupSwitchInstruction lookup -> select(lookup.cases(), lookup.defaultTarget());
      case ReturnInstruction _, ThrowInstruction _ -> isReached = false;
      case ExceptionCatch handler -> jumps.put(handler.handler(), new Frame(copy(), locals + 1));
      case LabelTarget target -> arrive(target.label());
      default -> {} // casts and the rest leave the stack as high as it is
    }
  }

  private void access(FieldInstruction field) {
    ClassDesc type = field.owner().asSymbol();
    String name = field.name().stringValue();
    int size = size(TypeKind.from(field.typeSymbol()));
    int receiver = field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.PUTFIELD ? 1 : 0;
    if (field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.GETSTATIC) {
      replace(receiver, size);
      slots.set(top - 1, uses.holdsThis(type, name));
    } else if (pop(receiver + size).get(receiver)) {
      uses.store(type, name);
    }
  }

  private void invoke(InvokeInstruction call) {
    MethodTypeDesc signature = call.typeSymbol();
    BitSet arguments = pop(size(signature) + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1));
    if (!arguments.isEmpty()) {
      boolean isVirtual =
          call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE;
      uses.call(
          method,
          call.owner().asSymbol(),
          call.name().stringValue(),
          signature,
          arguments,
          isVirtual);
    }
    push(NONE, size(TypeKind.from(signature.returnType())));
  }

  /** A lambda or a method reference passes what it captures as its method's first arguments. */
  private void capture(InvokeDynamicInstruction call) {
    BitSet captured = pop(size(call.typeSymbol()));
    if (!captured.isEmpty()
        && call.bootstrapArgs().size() > 1
        && call.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target
        && target.lookupDescriptor().startsWith("(")) {
      uses.call(
          method,
          target.owner(),
          target.methodName(),
          MethodTypeDesc.ofDescriptor(target.lookupDescriptor()),
          captured,
          target.kind().name().endsWith("VIRTUAL"));
    }
    push(NONE, size(TypeKind.from(call.typeSymbol().returnType())));
  }

  private void shuffle(Opcode opcode) {
    int size = opcode.name().matches("(POP|DUP)2.*") ? 2 : 1;
    int depth =
        switch (opcode) {
          case DUP_X1, DUP2_X1, SWAP -> 1;
          case DUP_X2, DUP2_X2 -> 2;
          default -> 0;
        };
    BitSet upper = pop(size);
    BitSet lower = pop(depth);
    if (opcode != Opcode.POP && opcode != Opcode.POP2) {
      push(upper, size);
      push(lower, depth);
      push(upper, opcode == Opcode.SWAP ? 0 : size);
    }
  }

  private void operate(Opcode opcode, int size) {
    switch (opcode) {
      case ARRAYLENGTH, INEG, LNEG, FNEG, DNEG -> {}
      case LSHL, LSHR, LUSHR -> replace(1, 0);
      case LCMP, DCMPL, DCMPG -> replace(4, 1);
      default -> replace(2 * size, size);
    }
  }

  private void branch(BranchInstruction branch) {
    boolean isGoto = branch.opcode() == Opcode.GOTO || branch.opcode() == Opcode.GOTO_W;
    replace(isGoto ? 0 : branch.opcode().name().contains("CMP") ? 2 : 1, 0);
    jump(branch.target());
    isReached = !isGoto;
  }

  private void select(List<SwitchCase> cases, Label otherwise) {
    replace(1, 0);
    cases.forEach(one -> jump(one.target()));
    jump(otherwise);
    isReached = false;
  }

  private void jump(Label target) {
    jumps.computeIfAbsent(target, _ -> new Frame(copy(), top)).slots().and(slots);
  }

  private void arrive(Label label) {
    if (isReached) {
      jump(label);
    }
    Frame frame = jumps.remove(label);
    if (frame != null) {
      slots = frame.slots();
      top = frame.top();
      isReached = true;
    }
  }

  private void replace(int popped, int pushed) {
    pop(popped);
    push(NONE, pushed);
  }

  private BitSet pop(int count) {
    int from = Math.max(locals, top - count);
    BitSet popped = slots.get(from, top);
    top = from;
    return popped;
  }

  private void push(BitSet values, int count) {
    for (int i = 0; i < count; i++) {
      slots.set(top++, values.get(i));
    }
  }

  private BitSet copy() {
    return (BitSet) slots.clone();
  }

  private static int size(TypeKind kind) {
    return kind.slotSize();
  }

  private static int size(MethodTypeDesc signature) {
    return signature.parameterList().stream().mapToInt(type -> size(TypeKind.from(type))).sum();
  }
}
