// Runs `gofka dev --json --until-input-ends`, and talks to it by lines. types.d.ts describes the API.
const { createInterface } = require('node:readline');
const { launch } = require('./launcher.js');

/** @import { Socket } from 'node:net' */
/** @import { Cluster, Options } from './types' */
/** @typedef {Pick<Cluster, 'bootstrap' | 'dashboard' | 'schemaRegistry' | 'nodes'>} Ready */
/** @typedef {{ ok: true } | { ok: false, error: string }} Answer */

const KEPT_ERROR_CHARACTERS = 8_000;
const CLOSE_TIMEOUT_MS = 60_000;

/**
 * False for a Map or a Set, which would look empty.
 * @param {unknown} value
 */
function isPlainObject(value) {
  return Object.prototype.toString.call(value) === '[object Object]';
}

/** @param {Options} options */
function argumentsFor({ nodes, topics = [], settings = {}, clusterFile, port, httpPort, ...others }) {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) {
    throw new TypeError(
      `Unknown option ${unknown}. The options are nodes, topics, settings, clusterFile, port and httpPort.`,
    );
  }
  if (!isPlainObject(settings)) throw new TypeError('settings must be an object with names and values.');
  if (!Array.isArray(topics) && !isPlainObject(topics)) {
    throw new TypeError('topics must be an array of names, or an object with numbers of partitions.');
  }
  const names = Array.isArray(topics) ? topics : Object.entries(topics).map(topic => topic.join(':'));
  return Object.entries({ nodes, file: clusterFile, port, 'http-port': httpPort })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `--${name}=${value}`)
    .concat(names.map(name => `--topic=${name}`))
    .concat(Object.entries(settings).map(([name, value]) => `--config=${name}=${value}`));
}

/** The process of a cluster. It keeps Node.js alive only while somebody waits for it. */
class DevProcess {
  #child;
  #input;
  #streams;
  /** @type {Promise<Error>} */
  #ended;
  /** @type {((line: string) => void)[]} */
  #awaitingAnswers = [];
  #waiters = 0;
  #errors = '';

  /** @param {string[]} words */
  constructor(words) {
    // In a session of its own, the cluster outlasts Ctrl-C, so that tests can still close their clients.
    const options = { detached: process.platform !== 'win32', windowsHide: true };
    const child = (this.#child = launch(['dev', '--json', '--until-input-ends', ...words], options));
    this.#ended = new Promise(resolve => {
      child.on('error', resolve);
      child.on('close', (code, signal) => {
        resolve(new Error(`The cluster has ended with ${signal ?? `exit code ${code}`}.\n${this.#errors}`.trim()));
      });
    });
    const [input, output, errors] = (this.#streams = /** @type {Socket[]} */ (child.stdio.slice(0, 3)));
    this.#input = input.on('error', () => {}); // The missing answer reports that the cluster has ended.
    createInterface({ input: errors }).on('line', line => {
      const isRefusal = line.startsWith('{"error":') && line.endsWith('}');
      this.#report(`${isRefusal ? JSON.parse(line).error.message : line}\n`);
    });
    createInterface({ input: output }).on('line', line => {
      // Options of the JVM, such as -verbose:gc, write to the same stream.
      if (line.startsWith('{"')) this.#awaitingAnswers.shift()?.(line);
      else this.#report(`${line}\n`);
    });
  }

  /** @param {string} text */
  #report(text) {
    this.#errors = (this.#errors + text).slice(-KEPT_ERROR_CHARACTERS);
    process.stderr.write(text);
  }

  /**
   * @template T
   * @param {Promise<T>} result
   */
  async #waitFor(result) {
    const handles = [this.#child, ...this.#streams];
    if (this.#waiters++ === 0) handles.forEach(handle => handle.ref());
    try {
      return await result;
    } finally {
      if (--this.#waiters === 0) handles.forEach(handle => handle.unref());
    }
  }

  /** @returns {Promise<unknown>} */
  async nextAnswer() {
    /** @type {Promise<string>} */
    const line = new Promise(resolve => this.#awaitingAnswers.push(resolve));
    const first = await this.#waitFor(Promise.race([line, this.#ended]));
    if (typeof first !== 'string') throw first;
    return JSON.parse(first);
  }

  /**
   * @param {string} verb
   * @param {number} nodeId
   */
  async ask(verb, nodeId) {
    if (!Number.isInteger(nodeId)) throw new TypeError(`The id of a node must be a whole number, not ${nodeId}.`);
    if (this.#input.writableEnded) throw new Error('The cluster is closed.');
    this.#input.write(`${verb} ${nodeId}\n`);
    const answer = /** @type {Answer} */ (await this.nextAnswer());
    if (!answer.ok) throw new Error(answer.error);
  }

  async close() {
    this.#input.end();
    const deadline = setTimeout(() => this.#child.kill('SIGKILL'), CLOSE_TIMEOUT_MS);
    await this.#waitFor(this.#ended);
    clearTimeout(deadline);
  }
}

/** @type {typeof import('./types').start} */
exports.start = async (options = {}) => {
  const dev = new DevProcess(argumentsFor(options));
  const { bootstrap, dashboard, schemaRegistry, nodes } = /** @type {Ready} */ (await dev.nextAnswer());
  return {
    bootstrap,
    brokers: bootstrap.split(','),
    dashboard,
    schemaRegistry,
    nodes,
    kill: nodeId => dev.ask('kill', nodeId),
    stop: nodeId => dev.ask('stop', nodeId),
    start: nodeId => dev.ask('start', nodeId),
    restart: nodeId => dev.ask('restart', nodeId),
    close: () => dev.close(),
    [Symbol.asyncDispose]: () => dev.close(),
  };
};
