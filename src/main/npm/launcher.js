// Calls the script that starts the jar on the Java of this platform's package.
const { spawn } = require('node:child_process');
const { existsSync } = require('node:fs');
const path = require('node:path');

/** The runtime needs glibc's loader, which Alpine and NixOS lack. */
const LOADERS = new Map([
  ['linux-x64', '/lib64/ld-linux-x86-64.so.2'],
  ['linux-arm64', '/lib/ld-linux-aarch64.so.1'],
]);

function findScripts() {
  const platform = `${process.platform}-${process.arch}`;
  const name = `@gofka/${platform}`;
  const loader = LOADERS.get(platform);
  const lacksGlibc = loader !== undefined && !existsSync(loader);
  if (lacksGlibc || !(name in require('./package.json').optionalDependencies)) {
    throw new Error(
      `This package has no Java for ${platform}${lacksGlibc ? ' without glibc' : ''}, ` +
        "so install Java 25 or later and run 'java -jar gofka.jar' with the jar of a release.",
    );
  }
  try {
    return path.join(path.dirname(require.resolve(`${name}/package.json`)), 'bin');
  } catch (cause) {
    throw new Error(`The package ${name} is missing. Install gofka again, with its optional dependencies.`, { cause });
  }
}

/**
 * Doubles quotes, because cmd.exe would take an escaped quote for the end of the quoted text.
 * @param {string} word
 */
function quoted(word) {
  if (/[\r\n]/.test(word)) throw new Error("On Windows, an argument can't contain a line break.");
  return `"${word.replace(/(\\+)(?="|$)/g, '$1$1').replaceAll('"', '""')}"`;
}

/**
 * @param {string[]} words
 * @param {import('node:child_process').SpawnOptions} options
 */
exports.launch = (words, options) => {
  const scripts = findScripts();
  if (process.platform !== 'win32') return spawn('/bin/sh', [path.join(scripts, 'gofka'), ...words], options);

  // The words go in variables: cmd.exe would expand a %NAME% in its command line, but not in a value.
  const variables = [path.join(scripts, 'gofka.cmd'), ...words].map((word, i) => [`_GOFKA_WORD_${i}`, quoted(word)]);
  const line = variables.map(([name]) => `%${name}%`).join(' ');
  return spawn(process.env.ComSpec ?? 'cmd.exe', ['/d', '/v:off', '/s', '/c', `"${line}"`], {
    ...options,
    env: { ...process.env, ...Object.fromEntries(variables) },
    windowsVerbatimArguments: true,
  });
};
