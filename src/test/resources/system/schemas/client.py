"""Uses the schema registry through confluent-kafka, for SchemaClientsIT.

  client.py write BOOTSTRAP URL STOP_FILE   evolves three schemas until the file exists
  client.py read BOOTSTRAP URL TOPIC...     prints the orders in these topics

A topic's name ends with the language of its schemas.
"""

import json
import os
import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition, avro
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, timestamp_pb2

ATTEMPTS = 4
FIELD = descriptor_pb2.FieldDescriptorProto

command, bootstrap, url, *arguments = sys.argv[1:]
registry = SchemaRegistryClient({"url": url})
# The newer AvroSerializer needs fastavro, which Debian lacks.
avro_serializer = avro.MessageSerializer(avro.CachedSchemaRegistryClient({"url": url}))


def context(topic):
    return SerializationContext(topic, MessageField.VALUE)


def write_avro(topic, notes, order):
    fields = [
        {"name": "item", "type": "string"},
        {"name": "cents", "type": "string" if isinstance(order["cents"], str) else "int"},
    ] + [{"name": note, "type": "string", "default": ""} for note in notes]
    schema = {"type": "record", "name": "Order", "namespace": "shop", "fields": fields}
    record = dict.fromkeys(notes, "") | order
    return avro_serializer.encode_record_with_schema(topic, avro.loads(json.dumps(schema)), record)


def order_class(notes, cents_type):
    """What protoc would generate. The serializer registers the import as a reference."""
    file = descriptor_pb2.FileDescriptorProto(
        name="order.proto", package="shop", syntax="proto3", dependency=[timestamp_pb2.DESCRIPTOR.name]
    )
    fields = file.message_type.add(name="Order").field
    fields.add(name="item", type=FIELD.TYPE_STRING)
    fields.add(name="cents", type=cents_type)
    fields.add(name="at", type=FIELD.TYPE_MESSAGE, type_name=".google.protobuf.Timestamp")
    for note in notes:
        fields.add(name=note, type=FIELD.TYPE_STRING)
    for number, field in enumerate(fields, 1):
        field.number, field.label = number, FIELD.LABEL_OPTIONAL
    pool = descriptor_pool.DescriptorPool()
    pool.AddSerializedFile(timestamp_pb2.DESCRIPTOR.serialized_pb)
    pool.AddSerializedFile(file.SerializeToString())
    return message_factory.MessageFactory(pool).GetPrototype(pool.FindMessageTypeByName("shop.Order"))


def write_protobuf(topic, notes, order):
    kind = order_class(notes, FIELD.TYPE_STRING if isinstance(order["cents"], str) else FIELD.TYPE_INT32)
    return ProtobufSerializer(kind, registry)(kind(at={"seconds": 1}, **order), context(topic))


def write_json(topic, notes, order):
    properties = {name: {"type": "string"} for name in ["item"] + notes}
    properties["cents"] = {"type": "string" if isinstance(order["cents"], str) else "integer"}
    schema = {"title": "Order", "type": "object", "properties": properties, "additionalProperties": False}
    return JSONSerializer(json.dumps(schema), registry)(order, context(topic))


def attempt(write, *values):
    """The record's bytes, or None if its schema is incompatible. This client repeats no call."""
    for left in reversed(range(ATTEMPTS)):
        try:
            return write(*values)
        except (SchemaRegistryError, avro.ClientError) as refusal:
            if isinstance(refusal, SchemaRegistryError):
                status = refusal.http_status_code
            else:
                status = int(refusal.message.split(":")[1][:3])
            if status == 409:
                return None
            if status < 500 or not left:
                raise


def write_all(stop_file):
    failures = []
    producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True})
    notes = []
    while not os.path.exists(stop_file):
        notes.append(f"python{len(notes) + 1}")
        for language, write in ("avro", write_avro), ("protobuf", write_protobuf), ("json", write_json):
            topic = "python-" + language
            value = attempt(write, topic, notes, {"item": "thé", "cents": len(notes)})
            assert value is not None, f"{topic}: a new field is refused"
            assert attempt(write, topic, notes, {"item": "thé", "cents": "many"}) is None, topic
            producer.produce(topic, value, on_delivery=lambda error, _: error and failures.append(error))
        print(len(notes), flush=True)
    producer.flush()
    assert not failures, failures


def decode(topic, value):
    if topic.endswith("avro"):
        return avro_serializer.decode_message(value)
    if topic.endswith("protobuf"):
        order = ProtobufDeserializer(order_class([], FIELD.TYPE_INT32))(value, context(topic))
        return {"item": order.item, "cents": order.cents}
    schema = registry.get_schema(int.from_bytes(value[1:5], "big"))
    return JSONDeserializer(schema.schema_str)(value, context(topic))


def read_all(topics):
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "python", "enable.auto.commit": False,
                         "enable.partition.eof": True, "fetch.wait.max.ms": 10})
    consumer.assign([TopicPartition(topic, 0, OFFSET_BEGINNING) for topic in topics])
    left = set(topics)
    while left:
        record = consumer.poll()
        if not record.error():
            order = decode(record.topic(), record.value())
            print(record.topic(), order["item"], order["cents"])
        elif record.error().code() == KafkaError._PARTITION_EOF:
            left.discard(record.topic())
        else:
            print(record.error(), file=sys.stderr)
    consumer.close()


if command == "write":
    write_all(*arguments)
else:
    read_all(arguments)
