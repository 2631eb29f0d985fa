// Generates Kubernetes manifests from PravegaCluster, BookkeeperCluster and ZookeeperCluster custom resources.
//
//   const pravegagen = await load();
//   const plan = pravegagen("plan", { inputs: text, old: previous }).result;
//   console.log(plan.stages[0].actions);
import type { ActionName, Options, Read, Results, Step, Write } from "./types.js";
export type * from "./types.js";

/** YAML or JSON text, with the file name to show in diagnostics. */
export interface Input {
  name: string;
  text: string | Uint8Array;
}

/** A Kubernetes object, such as a custom resource or a rendered manifest. */
export interface KubernetesObject {
  apiVersion: string;
  kind: string;
  metadata: { name: string; namespace?: string; labels?: Record<string, string>; annotations?: Record<string, string>; [field: string]: unknown };
  [field: string]: any;
}

/** A Kubernetes List. */
export interface KubernetesList {
  apiVersion: "v1";
  kind: "List";
  items: KubernetesObject[];
}

/** Rendered objects by component and role, such as `objects.zookeeper.statefulSet`. */
export type ObjectMap = Record<string, Record<string, KubernetesObject>>;

/** YAML or JSON text, its bytes (such as a Buffer), text with a name, or an object that has `apiVersion` and `kind`. */
export type Source = string | Uint8Array | Input | KubernetesObject | { apiVersion?: string; kind?: string };

/** One input or several. Several inputs form one input set and can refer to each other. */
export type Inputs = Source | Source[];

/** An error or a warning about the input. */
export interface Diagnostic {
  severity: "error" | "warning";
  code: string;
  /** The field path, such as spec.ports[0].name. Empty if the whole document is affected. */
  path: string;
  /** The name of the input. Empty if there is no source location. */
  file: string;
  /** The line, starting at 1. 0 if there is no source location. */
  line: number;
  /** The column in code points, starting at 1. 0 if there is no source location. */
  column: number;
  message: string;
  /** A suggested fix. Can be empty. */
  hint: string;
  /** The complete diagnostic formatted for display, on several lines. */
  rendered: string;
}

/** The identity, component and role of a rendered object. For a chart or a kustomization, it is a file and `name` is its path. */
export interface ObjectInfo {
  apiVersion: string;
  kind: string;
  namespace: string;
  name: string;
  component: string;
  role: string;
  /** The keys that lead to the object in an ObjectMap. */
  mapPath: string[];
  /** The content, for formats that return each object or file separately. */
  text?: string;
}

/** Something that a cluster needs exclusively. Two clusters conflict if they have claims with the same `what`, which is a stable key. */
export interface Claim {
  kind: "name" | "storage" | "metadata" | "address";
  what: string;
  file: string;
  line: number;
  column: number;
}

export interface Request<O extends Options> {
  inputs?: Inputs;
  /** The previous custom resources, like --old. */
  old?: Inputs;
  /** The live objects as kubectl prints them, like --live. */
  live?: Inputs;
  /** True if `inputs` also contains Kubernetes objects instead of custom resources. */
  objects?: boolean;
  /** The positional arguments other than input files. */
  arguments?: string[];
  /** Changes the rendered objects, and applies the overlay files that the inputs list, if there are any. It must always give the same result. */
  overlays?(objects: ObjectMap, overlays: { name: string; config: string }[]): unknown;
  /** The CLI flags, without dashes. `output` defaults to JSON for the commands in Results, and to the CLI's default for the others. */
  options?: O;
}

export interface Answer<R> {
  text: string;
  /** The output as objects. It is undefined if `options.output` names a format that is not one JSON document. */
  result: R;
  objects: ObjectInfo[];
  claims: Claim[];
  /** The number of lint findings, differing objects, blocked changes or unready clusters, depending on the command. */
  findings: number;
  /** The number of unready clusters that need manual action. */
  blocked: number;
  warnings: Diagnostic[];
}

type Titles<A extends string, O> = { [K in keyof O & string]: `${A} --${K}` }[keyof O & string] & keyof Results;
type ResultOf<A extends string, O> = O extends { output: string }
  ? O extends { output: "json" } ? Shape<A, O> : O extends { output: "list" } ? KubernetesList : O extends { output: "map" } ? ObjectMap : undefined
  : Shape<A, O>;
type Shape<A extends string, O> = [Titles<A, O>] extends [never] ? (A extends keyof AllResults ? AllResults[A] : unknown) : Results[Titles<A, O>];
interface AllResults extends Results {
  render: KubernetesObject[];
  default: KubernetesObject | KubernetesList;
  convert: KubernetesObject | KubernetesList;
  crd: KubernetesObject | KubernetesList;
}

/** Runs the CLI command that `action` names. Throws InvalidInput, BadArgument or OutOfMemory. */
export type Call = <A extends ActionName, const O extends Options = {}>(action: A, request?: Request<O>) => Answer<ResultOf<A, O>>;

export interface LoadOptions {
  /** The most memory that a call can use, in bytes. The default is WebAssembly's maximum of 4 GiB. */
  memoryLimit?: number;
}

/** Loads the compiler. Pass `source` to load the WebAssembly module from somewhere other than this package. */
export function load(source?: URL | BufferSource | WebAssembly.Module, options?: LoadOptions): Promise<Call>;

/** The input has errors. */
export class InvalidInput extends Error {
  constructor(diagnostics: Diagnostic[], output: string);
  /** All errors and warnings, in input order. */
  diagnostics: Diagnostic[];
  /** The output, for the commands that also report errors in their output. */
  output: string;
}

/** An argument is invalid regardless of the input, such as an unknown option. */
export class BadArgument extends TypeError {}

/** A call exceeded the memory limit. Later calls are not affected. */
export class OutOfMemory extends RangeError {}

/** The connection of a Loop to the Kubernetes API server. */
export interface Client {
  /** Gets or lists objects from the API server, never from a cache. Returns the response as JSON text or as an object. See also `Read.dryRun` and `Read.query`. */
  read(read: Read): Promise<string | Uint8Array | object> | string | Uint8Array | object;
  /** Performs one write, and throws if the write fails. Deleting a missing object is not a failure. */
  write(write: Write): unknown;
}

/** Throw this from `Client.read` if the API server rejects the request. Use the code 404 for an unknown kind. */
export class ApiError extends Error {
  constructor(code: number, message?: string);
  /** The HTTP status code. */
  code: number;
}

/**
 * Updates a cluster to match a set of custom resources. The library selects the objects to read, detects a first installation, and
 * evaluates every wait. An interrupted update is safe: a new Loop continues from the live objects. Await each call before the next one.
 * Timeouts use the system clock, unless you pass the option `now`.
 */
export class Loop {
  constructor(pravegagen: Call, client: Client, settings?: Pick<Request<{}>, "overlays">);
  /** Reads the cluster and returns the next step without performing it. */
  preview(inputs: Inputs, options?: Options): Promise<Step>;
  /**
   * Reads the cluster, performs the next step and returns it. If the client throws, you can call this method again. The `state` of the step
   * is "write" (call again), "wait" (call again in a few seconds), "done", or "blocked" (manual action is required; see `message`).
   */
  step(inputs: Inputs, options?: Options): Promise<Step>;
}
