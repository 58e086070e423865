import assert from 'node:assert/strict';
import { test } from 'node:test';
import { start } from 'gofka';
import { bill, read, send } from './billing.js';

test('each order is billed', async t => {
  const cluster = await start({ topics: ['orders', 'bills'] });
  t.after(() => cluster.close());

  await send(cluster.brokers, 'orders', 'o-1', 'two books');
  await bill(cluster.brokers, 1);
  assert.deepEqual(await read(cluster.brokers, 'bills', 1), [{ key: 'o-1', value: 'bill for two books' }]);
});
