// The output side of the playground: diagnostics, rendered manifests and the plan page.
import type { EditorView } from "@codemirror/view";
import type { Diagnostic, ObjectInfo, Summary } from "../index.js";
import { showYaml } from "./editor.ts";

export function make<K extends keyof HTMLElementTagNameMap>(name: K, members: Partial<HTMLElementTagNameMap[K]>, ...children: (Node | string)[]) {
  const element = Object.assign(document.createElement(name), members);
  element.append(...children);
  return element;
}

export function messageItem(diagnostic: Diagnostic, place: string, onclick: () => void) {
  const { severity, code, path, line, message, hint } = diagnostic;
  return make("li", { className: severity },
    ...(line > 0 ? [make("button", { onclick }, place), " "] : []),
    `${path && `${path}: `}${message} `,
    make("a", { href: `diagnostics.html#${code.toLowerCase()}` }, code),
    make("small", {}, hint));
}

export function showSummary(list: Element, { cpu, memory, nodes, volumes, storage, loadBalancers }: Summary) {
  const rows = { CPUs: cpu.endsWith("m") ? parseInt(cpu) / 1000 : cpu, memory, nodes, volumes: `${volumes} (${storage} in total)`,
    "load balancers": loadBalancers };
  list.replaceChildren(...Object.entries(rows).map(([name, value]) => make("div", {}, make("dt", {}, name), make("dd", {}, `${value}`))));
}

// An expanded manifest stays expanded while the user types.
const expanded = new Set<string>();
const viewers: EditorView[] = [];

export function showObjects(list: Element, objects: ObjectInfo[]) {
  for (const viewer of viewers.splice(0)) viewer.destroy();
  list.replaceChildren(...objects.map(({ kind, namespace, name, text = "" }) => {
    const key = `${kind}/${namespace}/${name}`;
    const details = make("details", { open: expanded.has(key) }, make("summary", {}, make("span", {}, kind), ` ${name}`));
    const update = () => {
      if (details.open && details.children.length === 1) viewers.push(showYaml(details, text.trimEnd()));
      return details.open ? expanded.add(key) : expanded.delete(key);
    };
    details.ontoggle = update;
    update();
    return details;
  }));
}

let frameSize: ResizeObserver | undefined;

/** Shows the page of `plan -o html` in a frame that is as tall as its content. The frame's sandbox does not allow scripts. */
export function showPlan(frame: HTMLIFrameElement, html: string) {
  const inner = frame.contentDocument!;
  const parsed = new DOMParser().parseFromString(html, "text/html");
  // The hint about hovering describes what the page's script does.
  for (const element of parsed.querySelectorAll("script, meta, .hover")) element.remove();
  parsed.querySelector("main")!.style.cssText = "padding: 0; max-width: none";
  parsed.body.style.display = "flow-root";
  parsed.documentElement.style.overflow = "hidden";
  inner.documentElement.replaceWith(parsed.documentElement);
  const { body } = inner;
  body.style.setProperty("--ground", getComputedStyle(document.body).backgroundColor);
  frameSize?.disconnect();
  frameSize = new ResizeObserver(() => requestAnimationFrame(() => (frame.style.height = `${body.offsetHeight + 1}px`)));
  frameSize.observe(body);
  for (const link of inner.querySelectorAll("a")) {
    link.onclick = (event) => {
      event.preventDefault();
      inner.querySelector(link.hash)?.scrollIntoView({ block: "center" });
    };
  }
}
