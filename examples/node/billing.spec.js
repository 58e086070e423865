import { start } from 'gofka';
import { expect, onTestFinished, test } from 'vitest';
import { read, send } from './billing.js';

test('orders outlive a crash', { timeout: 120_000 }, async () => {
  const cluster = await start({ topics: { orders: 6 } });
  onTestFinished(() => cluster.close());

  await send(cluster.brokers, 'orders', 'o-1', 'two books');
  await cluster.kill(1);
  await cluster.start(1);
  expect(await read(cluster.brokers, 'orders', 1)).toEqual([{ key: 'o-1', value: 'two books' }]);
});
