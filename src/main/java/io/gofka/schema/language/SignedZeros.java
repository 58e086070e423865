package io.gofka.schema.language;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NumericNode;
import com.fasterxml.jackson.databind.node.ValueNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;

/** Keeps the sign of -0 and -0.0 for floats and doubles. Neither an int nor a BigDecimal has it. */
@SuppressWarnings("serial") // Never serialized.
final class SignedZeros extends JsonNodeFactory {
  private static final NumericNode NEGATIVE_INT =
      new IntNode(0) {
        @Override
        public float floatValue() {
          return -0.0f;
        }

        @Override
        public double doubleValue() {
          return -0.0;
        }
      };

  private final JsonParser parser;

  SignedZeros(JsonParser parser) {
    this.parser = parser;
  }

  @Override
  public NumericNode numberNode(int value) {
    return value == 0 && hasMinus() ? NEGATIVE_INT : super.numberNode(value);
  }

  @Override
  public ValueNode numberNode(BigDecimal value) {
    if (value.signum() != 0 || !hasMinus()) {
      return super.numberNode(value);
    }
    return new DecimalNode(value) {
      @Override
      public float floatValue() {
        return -0.0f;
      }

      @Override
      public double doubleValue() {
        return -0.0;
      }
    };
  }

  private boolean hasMinus() {
    try {
      return parser.getText().startsWith("-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
