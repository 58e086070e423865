#!/usr/bin/env node
// The command gofka.
const { launch } = require('./launcher.js');

/** @param {unknown} error */
function fail(error) {
  console.error(`gofka: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 1;
}

try {
  // Under npx, the command is on the PATH, but the user's shell wouldn't find it.
  if (!process.env.npm_execpath) process.env._GOFKA_CALLED = process.argv[1];
  const gofka = launch(process.argv.slice(2), { stdio: 'inherit' });
  const onWindows = process.platform === 'win32';
  /** @type {NodeJS.Signals[]} */
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP', onWindows ? 'SIGBREAK' : 'SIGQUIT'];
  for (const signal of signals) {
    // The console of Windows signals Java, too, and kill() would end only cmd.exe.
    process.on(signal, () => onWindows || gofka.kill(signal));
  }
  gofka.on('error', fail);
  gofka.on('exit', (code, signal) => {
    process.exitCode = code ?? 1;
    if (signal) process.removeAllListeners(signal).kill(process.pid, signal);
  });
} catch (error) {
  fail(error);
}
