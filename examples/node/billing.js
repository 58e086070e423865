import { Kafka, Partitioners } from 'kafkajs';

/**
 * Writes a bill for each order, and resolves when it has billed this number of orders.
 * @param {string[]} brokers
 * @param {number} count
 */
export async function bill(brokers, count) {
  for (const order of await read(brokers, 'orders', count)) {
    await send(brokers, 'bills', order.key, `bill for ${order.value}`);
  }
}

/**
 * @param {string[]} brokers
 * @param {string} topic
 * @param {string} key
 * @param {string} value
 */
export async function send(brokers, topic, key, value) {
  const producer = new Kafka({ brokers }).producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  await producer.send({ topic, messages: [{ key, value }] }).finally(() => producer.disconnect());
}

/**
 * The first records of a topic.
 * @param {string[]} brokers
 * @param {string} topic
 * @param {number} count
 */
export async function read(brokers, topic, count) {
  const consumer = new Kafka({ brokers }).consumer({ groupId: `${topic}-reader`, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  /** @type {{ key: string, value: string }[]} */
  const records = [];
  await new Promise((resolve, reject) => {
    /** @type {import('kafkajs').EachMessageHandler} */
    const eachMessage = async ({ message }) => {
      if (records.push({ key: `${message.key}`, value: `${message.value}` }) === count) resolve(undefined);
    };
    consumer.run({ eachMessage }).catch(reject);
  }).finally(() => consumer.disconnect());
  return records.slice(0, count);
}
