#!/usr/bin/env node
// The pravegagen command. It runs the CLI's WebAssembly module and provides the operations that cmd/pravegagen/wasm/launcher.h lists.
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { sep } from "node:path";
import { isatty } from "node:tty";
import { setFlagsFromString } from "node:v8";

/** @param {fs.BigIntStats} facts */
const status = (facts) => `${facts.mode} ${BigInt.asUintN(64, facts.dev)} ${BigInt.asUintN(64, facts.ino)}`;

/** @param {string} settings @param {Buffer} bytes */
function kubectl(settings, bytes) {
  const [size, timeout, captures] = settings.split(" ").map(Number);
  const done = spawnSync("kubectl", bytes.toString("utf8", 0, size).split("\0").slice(0, -1), {
    input: bytes.subarray(size),
    stdio: ["pipe", "pipe", captures ? "pipe" : "inherit"],
    env: { ...process.env, KUBERC: "off" },
    timeout,
    killSignal: "SIGKILL",
    maxBuffer: Infinity,
  });
  // If kubectl exits before it has read its input, its exit code reports the problem.
  if (done.error && done.status === null) throw done.error;
  return Buffer.concat([Buffer.from(`${done.status ?? 1} ${done.stdout.length}\n`), done.stdout, done.stderr ?? Buffer.alloc(0)]);
}

/** @type {Buffer[]} */
const undelivered = [];

/** @type {Record<string, (first: string, second: Buffer) => unknown>} */
const operations = {
  again: () => undelivered.pop(),
  arguments: () => process.argv.slice(2),
  getenv: (name) => (name in process.env ? [process.env[name]] : []),
  separator: () => sep,
  now: () => process.hrtime.bigint(),
  sleep: (milliseconds) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Number(milliseconds)),
  exit: (code) => process.exit(Number(code)),
  open: (path, how) => fs.openSync(path, `${how}`),
  read(descriptor, size) {
    const bytes = Buffer.allocUnsafe(Number(size));
    return bytes.subarray(0, fs.readSync(Number(descriptor), bytes));
  },
  write(descriptor, bytes) {
    // Only the streams convert UTF-8 for a Windows console.
    if (sep === "/" || !isatty(Number(descriptor))) return fs.writeSync(Number(descriptor), bytes);
    (descriptor === "1" ? process.stdout : process.stderr).write(`${bytes}`);
    return bytes.length;
  },
  close: (descriptor) => fs.closeSync(Number(descriptor)),
  isatty: (descriptor) => Number(isatty(Number(descriptor))),
  columns: () => process.stderr.columns,
  stat: (path) => status(fs.statSync(path, { bigint: true })),
  lstat: (path) => status(fs.lstatSync(path, { bigint: true })),
  list: (path) => fs.readdirSync(path),
  realpath: (path) => fs.realpathSync(path),
  mkdir: (path) => fs.mkdirSync(path),
  rmdir: (path) => fs.rmdirSync(path),
  unlink: (path) => fs.unlinkSync(path),
  rename: (path, target) => fs.renameSync(path, `${target}`),
  chmod: (path, mode) => fs.chmodSync(path, Number(mode)),
  umask: (mask) => process.umask(Number(mask)),
  kubectl,
};

/** @param {number} request @param {number} size @param {number} answer @param {number} capacity */
function call(request, size, answer, capacity) {
  const fields = Buffer.from(exports.memory.buffer, request >>> 0, size);
  const first = fields.indexOf(0) + 1;
  const second = fields.indexOf(0, first) + 1;
  const operation = fields.toString("utf8", 0, first - 1);
  let sign = 1;
  let result;
  try {
    result = operations[operation](fields.toString("utf8", first, second - 1), fields.subarray(second));
  } catch (error) {
    // Windows reports the end of a pipe as an error.
    const { code = "EIO" } = /** @type {NodeJS.ErrnoException} */ (error);
    if (code !== "EOF" || operation !== "read") [sign, result] = [-1, code];
  }
  if (Array.isArray(result)) result = result.map((item) => `${item}\0`).join("");
  const bytes = result instanceof Buffer ? result : Buffer.from(`${result ?? ""}`);
  if (bytes.length <= capacity) new Uint8Array(exports.memory.buffer).set(bytes, answer >>> 0);
  else undelivered.push(bytes);
  return sign * bytes.length;
}

// By default, V8 spends more time on compiling and optimizing the module than a typical command takes.
setFlagsFromString("--wasm-lazy-compilation");
setFlagsFromString("--wasm-tiering-budget=100000000");
const module = new WebAssembly.Module(fs.readFileSync(new URL("../pravegagen-cli.wasm", import.meta.url)));
const instance = new WebAssembly.Instance(module, { launcher: { call } });
const exports = /** @type {{ memory: WebAssembly.Memory, _initialize(): void, run(): void }} */ (instance.exports);
try {
  exports._initialize();
  exports.run();
} catch (error) {
  console.error(`pravegagen: internal error: ${error}`);
  process.exitCode = 70;
}
