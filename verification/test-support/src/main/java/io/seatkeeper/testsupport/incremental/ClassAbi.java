package io.seatkeeper.testsupport.incremental;

import static java.lang.classfile.ClassFile.ACC_ANNOTATION;
import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Serializable;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.constantpool.ClassEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The ABI of a class: the parts that other classes are compiled against. While it is unchanged,
 * they need no recompilation.
 *
 * @param above the class and the interfaces that it extends
 * @param ownOnly whether only its own source can name it
 * @param kind what it is, and what it extends, in short
 * @param members what others can call and read, but for the values of constants, in short
 * @param constants their values, which the compiler copies into the classes that use them
 */
record ClassAbi(
    List<String> above, boolean ownOnly, String kind, String members, Map<String, String> constants)
    implements Serializable {
  private static final int UNSEEN = ACC_PRIVATE | ACC_SYNTHETIC;

  static ClassAbi of(byte[] bytes) {
    ClassModel type = ClassFile.of().parse(bytes);
    List<String> supertypes = new ArrayList<>();
    type.superclass().ifPresent(parent -> supertypes.add(parent.asInternalName()));
    type.interfaces().forEach(parent -> supertypes.add(parent.asInternalName()));
    int flags = type.flags().flagsMask();
    Map<String, String> constants = new TreeMap<>();
    List<String> members = new ArrayList<>();
    for (FieldModel field : type.fields()) {
      if ((field.flags().flagsMask() & UNSEEN) == 0) {
        members.add(signatureOf(field));
        field
            .findAttribute(Attributes.constantValue())
            .map(ConstantValueAttribute::constant)
            .ifPresent(value -> constants.put(name(field), value.constantValue().toString()));
      }
    }
    for (MethodModel method : type.methods()) {
      if ((method.flags().flagsMask() & UNSEEN) == 0) {
        members.add(signatureOf(method));
      }
    }
    type.findAttribute(Attributes.permittedSubclasses())
        .ifPresent(attribute -> members.add("permits " + names(attribute.permittedSubclasses())));
    type.findAttribute(Attributes.record())
        .ifPresent(record ->
            record
                .components()
                .forEach(part -> members.add(part.name() + " " + part.descriptor())));
    int nestedFlags =
        type.findAttribute(Attributes.innerClasses()).stream()
            .flatMap(inner -> inner.classes().stream())
            .filter(info -> info.innerClass().equals(type.thisClass()))
            .mapToInt(InnerClassInfo::flagsMask)
            .findAny()
            .orElse(0);
    members.add("nested " + nestedFlags);
    if ((flags & ACC_ANNOTATION) != 0) {
      members.add("annotation " + Arrays.hashCode(bytes));
    }
    String types =
        type.findAttribute(Attributes.signature())
            .map(signature -> signature.signature().stringValue())
            .orElse("");
    return new ClassAbi(
        List.copyOf(supertypes),
        (nestedFlags & ACC_PRIVATE) != 0,
        digest(flags + " " + supertypes + types),
        digest(String.join("\n", members)),
        constants);
  }

  private static String digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
  }

  private static String signatureOf(FieldModel field) {
    return field.flags().flagsMask()
        + " "
        + name(field)
        + " "
        + field.fieldType().stringValue()
        + field
            .findAttribute(Attributes.signature())
            .map(signature -> signature.signature().stringValue())
            .orElse("");
  }

  private static String signatureOf(MethodModel method) {
    return method.flags().flagsMask()
        + " "
        + method.methodName().stringValue()
        + method.methodType().stringValue()
        + method
            .findAttribute(Attributes.signature())
            .map(signature -> signature.signature().stringValue())
            .orElse("")
        + method
            .findAttribute(Attributes.exceptions())
            .map(thrown -> " throws " + names(thrown.exceptions()))
            .orElse("");
  }

  private static String name(FieldModel field) {
    return field.fieldName().stringValue();
  }

  private static List<String> names(List<ClassEntry> types) {
    return types.stream().map(ClassEntry::asInternalName).toList();
  }
}
