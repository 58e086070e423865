package io.gofka.platform.security.acl;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.Arrays;
import java.util.function.ToIntFunction;

/** Reads the codes of the wire. Each method throws INVALID_REQUEST for any other code. */
final class AclCodes {
  private static final ResourceType[] TYPES = ResourceType.values();
  private static final PatternType[] PATTERNS = PatternType.values();
  private static final Operation[] OPERATIONS = Operation.values();
  private static final Permission[] PERMISSIONS = Permission.values();

  private AclCodes() {}

  static ResourceType type(byte code) {
    return find(TYPES, ResourceType::code, code, "resource type");
  }

  static PatternType pattern(byte code) {
    return find(PATTERNS, PatternType::code, code, "pattern type");
  }

  static Operation operation(byte code) {
    return find(OPERATIONS, Operation::code, code, "operation");
  }

  static Permission permission(byte code) {
    return find(PERMISSIONS, Permission::code, code, "permission type");
  }

  private static <T> T find(T[] values, ToIntFunction<T> codeOf, byte code, String what) {
    for (T value : values) {
      if (codeOf.applyAsInt(value) == code) {
        return value;
      }
    }
    throw new ApiException(
        ErrorCode.INVALID_REQUEST,
        "the " + what + " of an ACL is one of " + Arrays.toString(values) + ", not code " + code);
  }
}
