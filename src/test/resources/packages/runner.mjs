// A test runner that has a cluster until it is killed.
import { start } from 'gofka';

const cluster = await start({ topics: ['orders'] });
console.log(cluster.bootstrap);
setInterval(() => {}, 60_000);
