// Uses the schema registry through @confluentinc/schemaregistry, for SchemaClientsIT.
//
//   client.cjs write URLS STOP_FILE   evolves three schemas until the file exists, and prints records
//   client.cjs read URLS FILE         prints the orders in these records
//
// A record is a line with its topic and its value in Base64. A topic's name ends with the language of its schemas.

const assert = require('node:assert');
const fs = require('node:fs');
const confluent = require('@confluentinc/schemaregistry');
const { create, createFileRegistry, createMutableRegistry } = require('@bufbuild/protobuf');
const { FieldDescriptorProto_Label: Label, FieldDescriptorProto_Type: Type, FileDescriptorProtoSchema } =
  require('@bufbuild/protobuf/wkt');

const VALUE = confluent.SerdeType.VALUE;

const [command, urls, file] = process.argv.slice(2);
const registry = new confluent.SchemaRegistryClient({
  baseURLs: urls.split(','),
  maxRetries: 1,
  retriesWaitMs: 10,
});

async function writeAvro(topic, notes, order) {
  const fields = [
    { name: 'item', type: 'string' },
    { name: 'cents', type: typeof order.cents === 'string' ? 'string' : 'int' },
    ...notes.map((name) => ({ name, type: 'string', default: '' })),
  ];
  const schema = JSON.stringify({ type: 'record', name: 'Order', namespace: 'shop', fields });
  const useSchemaId = await registry.register(`${topic}-value`, { schemaType: 'AVRO', schema });
  const record = { ...Object.fromEntries(notes.map((name) => [name, ''])), ...order };
  return new confluent.AvroSerializer(registry, VALUE, { useSchemaId }).serialize(topic, record);
}

/** What protoc would make. */
function protoFile(name, message, fields, dependency = []) {
  const field = fields.map((one, index) => ({ ...one, number: index + 1, label: Label.OPTIONAL }));
  const messageType = [{ name: message, field }];
  return create(FileDescriptorProtoSchema, { name, package: 'shop', syntax: 'proto3', dependency, messageType });
}

/** The serializer registers the import as a reference. */
function writeProtobuf(topic, notes, order) {
  const customer = protoFile('shop/customer.proto', 'Customer', [{ name: 'name', type: Type.STRING }]);
  const fields = [
    { name: 'item', type: Type.STRING },
    { name: 'cents', type: typeof order.cents === 'string' ? Type.STRING : Type.INT32 },
    { name: 'customer', type: Type.MESSAGE, typeName: '.shop.Customer' },
    ...notes.map((name) => ({ name, type: Type.STRING })),
  ];
  const types = createFileRegistry(protoFile('order.proto', 'Order', fields, [customer.name]), () => customer);
  const settings = { autoRegisterSchemas: true, registry: createMutableRegistry(types) };
  const message = create(types.getMessage('shop.Order'), { ...order, customer: { name: 'c-1' } });
  return new confluent.ProtobufSerializer(registry, VALUE, settings).serialize(topic, message);
}

async function writeJson(topic, notes, order) {
  const properties = Object.fromEntries(['item', ...notes].map((name) => [name, { type: 'string' }]));
  properties.cents = { type: typeof order.cents === 'string' ? 'string' : 'integer' };
  const schema = JSON.stringify({ title: 'Order', type: 'object', properties, additionalProperties: false });
  const useSchemaId = await registry.register(`${topic}-value`, { schemaType: 'JSON', schema });
  return new confluent.JsonSerializer(registry, VALUE, { useSchemaId, validate: true }).serialize(topic, order);
}

async function writeAll() {
  const notes = [];
  while (!fs.existsSync(file)) {
    notes.push(`node${notes.length + 1}`);
    for (const [language, write] of Object.entries({ avro: writeAvro, protobuf: writeProtobuf, json: writeJson })) {
      const topic = `node-${language}`;
      const value = await write(topic, notes, { item: 'thé', cents: notes.length });
      await assert.rejects(write(topic, notes, { item: 'thé', cents: 'many' }), { status: 409 });
      console.log(topic, value.toString('base64'));
    }
  }
}

async function readAll() {
  const readers = {
    avro: new confluent.AvroDeserializer(registry, VALUE, {}),
    protobuf: new confluent.ProtobufDeserializer(registry, VALUE, {}),
    json: new confluent.JsonDeserializer(registry, VALUE, { validate: true }),
  };
  for (const line of fs.readFileSync(file, 'utf8').trim().split('\n')) {
    const [topic, value] = line.split(' ');
    const order = await readers[topic.split('-').pop()].deserialize(topic, Buffer.from(value, 'base64'));
    console.log(`${topic} ${order.item} ${order.cents}`);
  }
}

void (command === 'write' ? writeAll() : readAll());
