// The API of the package for npm, as PackagesIT has installed it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { test } from 'node:test';
import { start } from 'gofka';
import { Kafka } from 'kafkajs';

/** @param {string} address */
function listens(address) {
  const [host, port] = address.split(':');
  return new Promise(resolve => {
    const client = connect(Number(port), host, () => client.end(() => resolve(true)));
    client.on('error', () => resolve(false));
  });
}

test('options reach the cluster', async t => {
  const clusterFile = "a 'cluster' file.yaml";
  writeFileSync(clusterFile, 'topics:\n  declared:\n    partitions: 2\n');
  const cluster = await start({ topics: { orders: 6 }, settings: { 'num.partitions': 4 }, clusterFile });
  t.after(() => cluster.close());
  const admin = new Kafka({ brokers: cluster.brokers }).admin();
  await admin.createTopics({ topics: [{ topic: 'new' }] });
  const { topics } = await admin.fetchTopicMetadata({ topics: ['orders', 'declared', 'new'] });
  await admin.disconnect();
  const partitions = Object.fromEntries(topics.map(topic => [topic.name, topic.partitions.length]));
  assert.deepEqual(partitions, { orders: 6, declared: 2, new: 4 });
  assert.deepEqual(await (await fetch(`${cluster.schemaRegistry}/subjects`)).json(), []);
});

test('each verb reaches its node, and each answer its caller', async () => {
  const cluster = await start({ nodes: 3 });
  const node = cluster.nodes[2];
  for (const [end, begin] of [
    [cluster.kill, cluster.restart],
    [cluster.stop, cluster.start],
  ]) {
    await Promise.all([end(node.id), assert.rejects(cluster.kill(7), /7/)]);
    assert.deepEqual(await Promise.all(cluster.brokers.map(listens)), [true, true, false]);
    await begin(node.id);
    assert.ok(await listens(node.bootstrap));
  }
  await cluster.close();
  await cluster.close();
  assert.ok(!(await listens(node.bootstrap)));
  await assert.rejects(cluster.kill(1), /closed/);
});

test('a failed start has the message of Gofka', async () => {
  await assert.rejects(start({ clusterFile: 'no-such-file.yaml' }), /exit code [12][^{]*no-such-file/);
  // @ts-expect-error The types refuse it, too.
  await assert.rejects(start({ topic: 'orders' }), /Unknown option topic\./);
  // @ts-expect-error The types refuse it, too.
  await assert.rejects(start({ topics: new Set(['orders']) }), /topics must be/);
});

test('a cluster that nobody closes lets a CommonJS program end', () => {
  const program = "require('gofka').start().then(cluster => console.log(cluster.nodes.length))";
  assert.equal(execFileSync(process.execPath, ['--eval', program], { encoding: 'utf8' }), '1\n');
});
