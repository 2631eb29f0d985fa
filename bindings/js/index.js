// The compiler for JavaScript: a WebAssembly module that gets a request and gives an answer, each a line of JSON with texts behind it, as
// docs/embedding.md has them. What callers see of this is declared in index.d.ts.
import { results } from "./results.js";

/** @typedef {import("./index.d.ts").Diagnostic} Diagnostic */
/** @typedef {{ name: string, bytes: Uint8Array }} Text */

const encoder = new TextEncoder();
const decoder = new TextDecoder();
// An instance that had to grow beyond this is not kept.
const keptBytes = 64 << 20;
const pageBytes = 1 << 16;
const mostBytes = 2 ** 32;
// These commands print manifests or schemas by default. Their `result` is computed when it is first read.
const withLazyResult = ["render", "default", "convert", "crd", "schema"];

export class InvalidInput extends Error {
  name = "InvalidInput";

  /** @param {Diagnostic[]} diagnostics @param {string} output */
  constructor(diagnostics, output) {
    super(diagnostics.map((one) => one.rendered).join("").trimEnd());
    this.diagnostics = diagnostics;
    this.output = output;
  }
}

export class BadArgument extends TypeError {
  name = "BadArgument";
}

export class OutOfMemory extends RangeError {
  name = "OutOfMemory";
}

/** @param {URL | BufferSource | WebAssembly.Module} source @returns {Promise<WebAssembly.Module>} */
async function compile(source) {
  if (source instanceof WebAssembly.Module) return source;
  if (!(source instanceof URL)) return WebAssembly.compile(source);
  // Node's fetch reads no files.
  if (source.protocol === "file:") return WebAssembly.compile(await (await import("node:fs/promises")).readFile(source));
  const response = await fetch(source);
  if (!response.ok) throw new Error(`${source}: ${response.status} ${response.statusText}`);
  return WebAssembly.compile(await response.arrayBuffer());
}

/** @param {WebAssembly.Module} module @param {number} memoryLimit */
function instantiate(module, memoryLimit) {
  // What the C library would need to write to a terminal; there is none, and no file or clock either. 8: no such file is open.
  const wasi = Object.fromEntries(WebAssembly.Module.imports(module).map(({ name }) => [name, () => 8]));
  const { exports } = new WebAssembly.Instance(module, { wasi_snapshot_preview1: wasi });
  const made = /** @type {{ memory: WebAssembly.Memory } & Record<string, (...numbers: number[]) => number>} */ (exports);
  made._initialize();
  if (memoryLimit < mostBytes) made.pvg_limit_memory(Math.floor(memoryLimit / pageBytes));
  return made;
}

/** As C would, with a place for the result's address and for the answer before the request.
 * @param {ReturnType<typeof instantiate>} library @param {Uint8Array[]} request */
function exchange(library, request) {
  const size = request.reduce((sum, part) => sum + part.length, 0);
  const at = library.malloc(size + 16) >>> 0;
  if (at === 0) throw new OutOfMemory("the input is too large");
  let end = at + 16;
  for (const part of request) {
    new Uint8Array(library.memory.buffer).set(part, end);
    end += part.length;
  }
  library.pvg_call(at + 16, size, at);
  /** @param {number} place */
  const read = (place) => new DataView(library.memory.buffer).getUint32(place, true);
  const result = read(at);
  library.pvg_result_answer(result, at + 4);
  const answer = new Uint8Array(library.memory.buffer).slice(read(at + 4), read(at + 4) + read(at + 8));
  library.pvg_result_free(result);
  library.free(at);
  return answer;
}

/** @param {import("./index.d.ts").Source} source @param {string} name @returns {Text} */
function textOf(source, name) {
  if (typeof source === "string") return { name, bytes: encoder.encode(source) };
  if (source instanceof Uint8Array) return { name, bytes: source };
  if (typeof source === "object" && source !== null) {
    if ("kind" in source || "apiVersion" in source) return { name, bytes: encoder.encode(JSON.stringify(source)) };
    if ("name" in source || "text" in source) {
      const { name: given = name, text } = /** @type {import("./index.d.ts").Input} */ (source);
      if (typeof text !== "string" && !(text instanceof Uint8Array)) throw new BadArgument(`the text of ${given} must be a string or a Uint8Array`);
      return textOf(text, given);
    }
  }
  throw new BadArgument(`${name} must be a string, a Uint8Array, an object with apiVersion and kind, or an object with name and text`);
}

/** @param {import("./index.d.ts").Inputs} inputs */
function texts(inputs) {
  return Array.isArray(inputs) ? inputs.map((one, i) => textOf(one, `<input ${i + 1}>`)) : [textOf(inputs, "<input>")];
}

/** The action as results.js names it.
 * @param {string} action @param {object} options */
function titleOf(action, options) {
  const given = Object.entries(options).filter(([, value]) => value !== undefined && value !== false);
  return given.map(([name]) => `${action} --${name}`).find((title) => results.includes(title)) ?? action;
}

/** @type {typeof import("./index.d.ts").load} */
export async function load(source = new URL("../../go/pravegagen.wasm", import.meta.url), { memoryLimit = mostBytes } = {}) {
  if (!(memoryLimit > 0)) throw new BadArgument(`memoryLimit must be a positive number of bytes, got ${memoryLimit}`);
  const module = await compile(source);
  /** @type {ReturnType<typeof instantiate> | undefined} */
  let idle = instantiate(module, memoryLimit);

  /** @param {Uint8Array[]} request */
  function send(request) {
    const library = idle ?? instantiate(module, memoryLimit);
    idle = undefined; // one that stops in the middle is thrown away
    let answer;
    try {
      answer = exchange(library, request);
    } catch (error) {
      if (!(error instanceof WebAssembly.RuntimeError) || !library.pvg_is_out_of_memory()) throw error;
      throw new OutOfMemory(`pravegagen ran out of memory; its limit is ${Math.min(memoryLimit, mostBytes)} bytes`);
    }
    if (library.memory.buffer.byteLength <= keptBytes) idle = library;
    const end = answer.indexOf(10);
    return { head: JSON.parse(decoder.decode(answer.subarray(0, end))), rest: answer.subarray(end + 1) };
  }

  /** @param {string} action @param {import("./index.d.ts").Request<import("./index.d.ts").Options>} request
   * @returns {import("./index.d.ts").Answer<any>} */
  function call(action, request = {}) {
    const { inputs, old, live, overlays, options: given, ...others } = request;
    const options = given ?? {};
    const isKnown = results.includes(titleOf(action, options));
    const output = options.output ?? (isKnown ? "json" : undefined);
    /** @type {Record<string, Text[]>} */
    const lists = Object.fromEntries(Object.entries({ inputs, old, live }).flatMap(([name, list]) => (list === undefined ? [] : [[name, texts(list)]])));
    if (overlays) lists.overlaid = [];
    // An overlay without a name stands for the function itself.
    const overlay = overlays && !options.overlay?.length ? [""] : options.overlay;
    for (;;) {
      const sizes = Object.entries(lists).map(([name, list]) => [name, list.map((one) => ({ name: one.name, size: one.bytes.length }))]);
      const line = JSON.stringify({ action, ...others, options: { ...options, overlay, output }, ...Object.fromEntries(sizes) });
      const { head, rest } = send([encoder.encode(`${line}\n`), ...Object.values(lists).flatMap((list) => list.map((one) => one.bytes))]);
      if (overlays && head.overlays.length > 0) {
        const changed = overlays(JSON.parse(decoder.decode(rest)), head.overlays.filter((/** @type {{ name: string }} */ one) => one.name));
        lists.overlaid.push({ name: "<overlays>", bytes: encoder.encode(JSON.stringify(changed)) });
        continue;
      }
      const { status, diagnostics, objects, claims, findings, blocked } = head;
      if (status === 1) throw new InvalidInput(diagnostics, decoder.decode(rest));
      if (status === 2) {
        throw new BadArgument(diagnostics.map((/** @type {Diagnostic} */ d) => `${d.path}: ${d.message}${d.hint && ` (${d.hint})`}`).join("\n"));
      }
      if (status !== 0) throw new Error(`internal error in the library (status ${status})`);
      let from = 0;
      for (const object of objects) {
        if (object.size !== undefined) object.text = decoder.decode(rest.subarray(from, (from += object.size)));
        delete object.size;
      }
      const text = decoder.decode(rest.subarray(from));
      const result = output === "json" || output === "list" || output === "map" ? JSON.parse(text) : undefined;
      const answer = { text, result, objects, claims, findings, blocked, warnings: diagnostics };
      if (output !== undefined || !withLazyResult.includes(action)) return answer;
      /** @type {unknown} */
      let parsed;
      // The caller can modify its objects before it reads the result, so the second call gets the texts of the first.
      const again = { ...others, overlays, options: structuredClone({ ...options, output: /** @type {const} */ ("json") }) };
      const get = () => (parsed ??= call(action, { ...again, inputs: lists.inputs?.map((one) => ({ name: one.name, text: one.bytes })) }).result);
      return Object.defineProperty(answer, "result", { get, enumerable: false });
    }
  }
  return call;
}

export class ApiError extends Error {
  name = "ApiError";

  /** @param {number} code @param {string} [message] */
  constructor(code, message) {
    super(message);
    this.code = code;
  }
}

export class Loop {
  #call;
  #client;
  #overlays;
  /** @type {string | undefined} */
  #progress;

  /** @param {import("./index.d.ts").Call} call @param {import("./index.d.ts").Client} client
   * @param {Pick<import("./index.d.ts").Request<{}>, "overlays">} [settings] */
  constructor(call, client, settings) {
    this.#overlays = settings?.overlays;
    this.#call = call;
    this.#client = client;
  }

  /** @type {import("./index.d.ts").Loop["preview"]} */
  async preview(inputs, options = {}) {
    const resources = texts(inputs).map(({ name, bytes }) => ({ name, text: bytes }));
    /** @type {import("./index.d.ts").Input[]} */
    const live = this.#progress ? [{ name: "progress", text: this.#progress }] : [];
    const now = options.now ?? `${new Date().toISOString().slice(0, 19)}Z`;
    for (;;) {
      const { text } = this.#call("next", { inputs: resources, live, overlays: this.#overlays, options: { ...options, now, output: "json" } });
      /** @type {import("./index.d.ts").Step} */
      const step = JSON.parse(text);
      if (step.state !== "read") return step;
      live.push(...(await Promise.all((step.reads ?? []).map((read) => this.#answer(read)))));
    }
  }

  /** @type {import("./index.d.ts").Loop["step"]} */
  async step(inputs, options) {
    const step = await this.preview(inputs, options);
    for (const write of step.writes ?? []) await this.#client.write(write);
    this.#progress = step.progress;
    return step;
  }

  /** @param {import("./index.d.ts").Read} read */
  async #answer(read) {
    let answer;
    try {
      answer = await this.#client.read(read);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      answer = { apiVersion: "v1", kind: "Status", code: error.code, message: error.message };
    }
    // A missing answer must not look like an empty cluster.
    if (answer === undefined || answer === null) throw new BadArgument(`read must return JSON text or an object, or throw ApiError; it returned ${answer}`);
    return { name: read.id, text: typeof answer === "string" || answer instanceof Uint8Array ? answer : JSON.stringify(answer) };
  }
}
