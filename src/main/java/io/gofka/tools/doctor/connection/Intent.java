package io.gofka.tools.doctor.connection;

import io.gofka.tools.admin.Acl;
import java.util.Optional;
import java.util.Set;

/**
 * What a client wants to do in a cluster.
 *
 * @param operations that it needs on the topic; empty if the user hasn't said it
 */
public record Intent(Optional<String> topic, Optional<String> group, Set<Operation> operations) {
  /** An operation of Kafka's ACLs. */
  public enum Operation {
    READ(3, Acl.Operation.READ, "Read", "consumer"),
    WRITE(4, Acl.Operation.WRITE, "Write", "producer");

    private final int code;
    final Acl.Operation inAcl;
    final String word;

    /** The word of {@code gofka acls allow} for a client that needs the operation. */
    final String role;

    Operation(int code, Acl.Operation inAcl, String word, String role) {
      this.code = code;
      this.inAcl = inAcl;
      this.word = word;
      this.role = role;
    }

    boolean isIn(int authorizedOperations) {
      return (authorizedOperations & (1 << code)) != 0;
    }
  }

  public Intent {
    operations = Set.copyOf(operations);
  }

  /** A group reads its topic. */
  boolean needs(Operation operation) {
    return operations.contains(operation) || (operation == Operation.READ && group.isPresent());
  }
}
