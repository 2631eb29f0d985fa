// The playground's state in the fragment of a URL. A fragment is either one compressed text, or parameters such as
// after=TEXT&before=TEXT&mode=operator.
import type { Options } from "../index.js";

export type Mode = NonNullable<Options["mode"]>;

export interface State {
  text: string;
  /** The previous input. It is set only in the plan view. */
  before?: string;
  mode?: Mode;
  oldMode?: Mode;
}

export function parseMode(text: string | null): Mode | undefined {
  return text === "hardened" || text === "operator" ? text : undefined;
}

async function transform(bytes: BlobPart, stream: CompressionStream | DecompressionStream) {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}

async function compress(text: string) {
  const bytes = await transform(text, new CompressionStream("deflate-raw"));
  const letters = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return btoa(letters).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

async function decompress(word: string) {
  const letters = atob(word.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
  return new TextDecoder().decode(await transform(bytes, new DecompressionStream("deflate-raw")));
}

export async function fragmentOf({ text, before, mode, oldMode }: State) {
  const parameters = new URLSearchParams({ after: await compress(text) });
  if (before !== undefined) parameters.set("before", await compress(before));
  if (mode) parameters.set("mode", mode);
  if (oldMode) parameters.set("old-mode", oldMode);
  return parameters.size === 1 ? parameters.get("after")! : parameters.toString();
}

/** Rejects if the fragment is incomplete or corrupted. */
export async function stateOf(fragment: string): Promise<State> {
  if (!fragment.includes("=")) return { text: await decompress(fragment) };
  const parameters = new URLSearchParams(fragment);
  const before = parameters.get("before");
  return {
    text: await decompress(parameters.get("after") ?? ""),
    before: before === null ? undefined : await decompress(before),
    mode: parseMode(parameters.get("mode")),
    oldMode: parseMode(parameters.get("old-mode")),
  };
}
