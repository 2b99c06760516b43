/**
 * Keeps the page working while others change its DOM. A browser's translation replaces, merges and reorders
 * nodes, and extensions add and wrap some. Solid would go on writing to nodes that are gone, or throw.
 *
 * Compiled JSX imports this module instead of `solid-js/web` (`moduleName` in vite.config.ts). It remembers
 * the children that Solid gave each element, and puts them back just before Solid changes them. A translator
 * then sees a whole new sentence, and translates it. Texts that do not change stay translated.
 */
import { createRenderEffect, type JSX } from "solid-js";
import * as solid from "solid-js/web";

export * from "solid-js/web";

/** The children of an element as Solid left them, each with its text if it is a text node. */
const ownChildren = new WeakMap<Node, ReadonlyMap<Node, string | null>>();
const ownParents = new WeakMap<Node, Node>();
/** What others have added and may keep, such as the button of a password manager. */
const foreignNodes = new WeakSet<Node>();

export function template(...source: Parameters<typeof solid.template>): () => Element {
  const clone = solid.template(...source);
  return () => {
    const root = clone();
    // Our own code may fill an empty element without Solid.
    for (const element of [root, ...root.querySelectorAll("*")]) {
      if (element.hasChildNodes()) remember(element);
    }
    return root;
  };
}

export function insert(parent: Element, content: unknown, marker?: Node | null): void {
  let written: unknown;
  let current: JSX.Element;
  const write = (value: unknown): void => {
    const items = Array.isArray(value) ? value.flat(Infinity) : [];
    if (typeof value === "function") {
      createRenderEffect(() => write(value()));
    } else if (items.some((item) => typeof item === "function")) {
      createRenderEffect(() =>
        write(items.map((item) => (typeof item === "function" ? item() : item))),
      );
    } else if (value !== written || current === undefined || Array.isArray(value)) {
      if (!parent.isConnected) reattach(parent);
      restore(parent);
      current = solid.insert(parent, value, marker, current);
      written = value;
      remember(parent);
    }
  };
  write(content);
}

/** Solid's own `spread` would write the children without {@link insert}. */
export function spread(
  element: Element,
  props: { readonly children?: unknown },
  isSvg?: boolean,
  skipChildren?: boolean,
): void {
  if (!skipChildren) insert(element, () => props.children);
  solid.spread(element, props, isSvg, true);
}

function remember(parent: Node): void {
  const children = new Map<Node, string | null>();
  for (let child = parent.firstChild; child !== null; child = child.nextSibling) {
    if (foreignNodes.has(child)) continue;
    children.set(child, child.nodeValue);
    ownParents.set(child, parent);
  }
  ownChildren.set(parent, children);
}

const isOwnChild = (parent: Node, child: Node): boolean =>
  ownParents.get(child) === parent && ownChildren.get(parent)?.has(child) === true;

/** If others have replaced the node or one around it by a copy, the original comes back. */
function reattach(node: Node): void {
  const root = node.getRootNode();
  const parent = ownParents.get(root);
  if (parent === undefined || !isOwnChild(parent, root)) return;
  if (!parent.isConnected) reattach(parent);
  restore(parent);
}

function restore(parent: Node): void {
  const own = [...(ownChildren.get(parent) ?? [])].filter(([child]) => isOwnChild(parent, child));
  const isUntouched =
    own.every(([child, text], at) => parent.childNodes[at] === child && child.nodeValue === text) &&
    [...parent.childNodes].slice(own.length).every((child) => foreignNodes.has(child));
  if (isUntouched || !ownChildren.has(parent)) return;

  const focused = document.activeElement;
  const added = [...parent.childNodes].filter((child) => !isOwnChild(parent, child));
  for (const child of added) {
    // A node with text or children stands in for ours. Others go to the end, where Solid does not look.
    if (child instanceof Element && !child.hasChildNodes())
      foreignNodes.add(parent.appendChild(child));
    else child.remove();
  }
  own.forEach(([child, text], at) => {
    if (parent.childNodes[at] !== child) parent.insertBefore(child, parent.childNodes[at] ?? null);
    if (child.nodeValue !== text) child.nodeValue = text;
    // A translation moves words between the parts of a sentence.
    restore(child);
  });
  if (focused instanceof HTMLElement && focused !== document.activeElement)
    focused.focus({ preventScroll: true });
}
