package io.gofka.schema.json;

import static io.gofka.schema.json.JsonSchemaTest.json;
import static io.gofka.schema.json.JsonSchemaTest.parse;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource.Named;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CLOSED stands for additionalProperties false, and NEWEST for the $schema of draft 2020-12. */
class JsonCompatibilityTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'type':'integer'} | {'type':'number'} | can have the type number
      {'type':'string'} | {'type':['string','null']} | can have the type null
      {'type':'string'} | {'oneOf':[{'type':'null'},{'type':'string'}]} | can have the type null
      {'enum':['a']} | {'enum':['a','b']} | can be "b"
      {'enum':['a']} | {'type':'string'} | limited to a list of values
      {'maxLength':1} | {'maxLength':2} | has maxLength 1
      {'exclusiveMinimum':1} | {'minimum':1} | has exclusiveMinimum 1
      {'maximum':1} | {'exclusiveMaximum':2} | has maximum 1
      {'multipleOf':0.2} | {'multipleOf':0.1} | has multipleOf 0.2
      {'pattern':'a'} | {} | has pattern "a"
      {'uniqueItems':true} | {'uniqueItems':false} | has uniqueItems
      {CLOSED} | {'properties':{'a':{}},CLOSED} | field a is allowed in the writer's schema, but not
      {'properties':{'a':{'type':'string'}}} | {'properties':{}} | field a is declared only in the reader's schema
      {CLOSED} | {} | stricter about additional properties
      {'additionalProperties':{'type':'string'}} | {'properties':{'a':{'type':['string','null']}},'additionalProperties':{'type':'string'}} | field a can have the type null
      {'patternProperties':{'^x':{'type':'integer'}},CLOSED} | {'patternProperties':{'^x':{'type':'number'}},CLOSED} | properties that match ^x
      {'properties':{'a':{}},'required':['a']} | {'properties':{'a':{}}} | field a is required without a default
      {'dependencies':{'a':['b','c']}} | {'dependencies':{'a':['b']}} | "dependencies"
      {'propertyNames':{'maxLength':1}} | {'propertyNames':{'maxLength':2}} | "propertyNames"
      {'items':{'properties':{'a':{'minimum':1}}}} | {'items':{'properties':{'a':{'minimum':0}}}} | field [].a has minimum 1
      {'items':[{}],'additionalItems':false} | {'items':[{},{}],'additionalItems':false} | field [1] is allowed
      {'contains':{'const':1}} | {'contains':{'type':'integer'}} | "contains"
      {'not':{'type':'number'}} | {'not':{'type':'integer'}} | "not"
      {'allOf':[{'minimum':1},{'maximum':2}]} | {'allOf':[{'minimum':1}]} | has maximum 2
      {'if':{'minimum':1},'then':{'maximum':2}} | {'if':{'minimum':1},'then':{'maximum':3}} | "then"
      {'oneOf':[{'required':['a']},{'required':['b']}]} | {'oneOf':[{'required':['a']},{'required':['b']},{'required':['c']}]} | has an alternative in the writer's schema that fits none
      {'properties':{'n':{'$ref':'#'},'v':{'type':'integer'}}} | {'properties':{'n':{'$ref':'#'},'v':{'type':'number'}}} | field v can have
      {NEWEST,'allOf':[{'properties':{'a':{}}}],'unevaluatedProperties':false} | {NEWEST,'allOf':[{'properties':{'a':{},'b':{}}}],'unevaluatedProperties':false} | field b is allowed
      {NEWEST,'$ref':'#/$defs/a','$defs':{'a':{}},'minimum':1} | {'$ref':'#/$defs/a','$defs':{'a':{}},'minimum':1} | has minimum 1
      """)
  void widerSchemaReadsTheNarrowerButNotTheOtherWayRound(
      String narrow, String wide, String reason) {
    assertEquals(List.of(), schema(wide).whyItCantRead(schema(narrow)));
    List<String> reasons = schema(narrow).whyItCantRead(schema(wide));
    assertTrue(reasons.toString().contains(reason), reasons.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      {'title':'A','description':'a','default':1,'format':'date'} | {'title':'B'}
      {'type':['null','string']} | {'anyOf':[{'type':'string'},{'type':'null'}]}
      {'items':{'$ref':'#/definitions/a'},'definitions':{'a':{'minimum':1}}} | {'items':{'minimum':1.0}}
      {'properties':{'a':{'default':1}},'required':['a']} | {'properties':{'a':{}}}
      """)
  void theseChangesAreCompatibleInBothDirections(String one, String other) {
    assertEquals(List.of(), schema(one).whyItCantRead(schema(other)));
    assertEquals(List.of(), schema(other).whyItCantRead(schema(one)));
  }

  @Test
  void ruleThatAllowsTheSameValuesMayChange() {
    for (String rule :
        List.of("{'additionalItems':{'type':'T'}}", "{'dependencies':{'a':{'type':'T'}}}")) {
      assertEquals(
          List.of(),
          parse(rule.replace("T", "null")).whyItCantRead(parse(rule.replace("T", "array"))));
    }
  }

  @Test
  void changeInAReferenceIsSeen() {
    String text = "{'properties':{'age':{'$ref':'age.json'}}}";
    ParsedSchema reader = parse(text, new Named("age.json", json("{'type':'integer'}")));
    ParsedSchema writer = parse(text, new Named("age.json", json("{'type':'string'}")));

    assertEquals(
        List.of(
            "The field age can have the type string in the writer's schema, but not in the reader's schema."),
        reader.whyItCantRead(writer));
  }

  @Test
  void whatRestedOnAFailedAlternativeIsJudgedAgain() {
    String text =
        "{'properties':{'p':P,'q':{'$ref':'#/definitions/b'}},'definitions':{'a':{'properties':{'b':{'$ref':'#/definitions/b'},'v':V}},'b':{'properties':{'a':{'$ref':'#/definitions/a'}}}}}";
    ParsedSchema reader =
        parse(
            text.replace("P", "{'anyOf':[{'$ref':'#/definitions/a'},{}]}")
                .replace("V", "{'type':'integer'}"));
    ParsedSchema writer =
        parse(text.replace("P", "{'$ref':'#/definitions/a'}").replace("V", "{'type':'number'}"));

    assertTrue(reader.whyItCantRead(writer).toString().contains("field q."));
  }

  @Test
  void whatCannotBeJudgedInTimeIsIncompatible() {
    String choices = "{'anyOf':[{'minimum':1},{'maximum':1}]},".repeat(40);

    List<String> reasons =
        parse("{'type':'number'}")
            .whyItCantRead(parse("{'allOf':[" + choices + "{'type':'integer'}]}"));

    assertTrue(reasons.toString().contains("too complex"), reasons.toString());
  }

  private static ParsedSchema schema(String text) {
    return parse(
        text.replace("CLOSED", "'additionalProperties':false")
            .replace("NEWEST", "'$schema':'https://json-schema.org/draft/2020-12/schema'"));
  }
}
