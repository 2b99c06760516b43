/**
 * Protects Solid's rendering against DOM changes by third parties. Browser translation replaces,
 * merges and reorders nodes, and extensions add and wrap nodes. Solid would then update detached
 * nodes, or throw.
 *
 * Compiled JSX imports this module instead of `solid-js/web` (`moduleName` in vite.config.ts). The
 * module records the children that Solid gave each element, and restores them just before Solid
 * updates that element. The browser then translates the updated element again. Other elements stay
 * translated.
 *
 * Browsers blur an element that moves in the DOM, so the module also returns the focus to it, for
 * example when a list is reordered.
 */
import { createRenderEffect, type JSX } from "solid-js";
import * as solid from "solid-js/web";

export * from "solid-js/web";

const ownChildren = Symbol("ownChildren");
const ownParent = Symbol("ownParent");
const foreign = Symbol("foreign");

/**
 * The records are properties of the nodes. In a `WeakMap`, each entry would keep the next key
 * alive, and the garbage collector follows such chains in one long pause.
 */
interface GuardedNode extends Node {
  /** The children after Solid's last update, each with its text if it is a text node. */
  [ownChildren]?: ReadonlyMap<Node, string | null>;
  [ownParent]?: Node;
  /** A third party has added the node, which stays in the DOM, like a password manager's button. */
  [foreign]?: true;
}

export function template(...source: Parameters<typeof solid.template>): () => Element {
  const clone = solid.template(...source);
  return () => {
    const root = clone();
    // Empty elements are not recorded, because the app may fill them without Solid, for example
    // through `innerHTML`.
    for (const element of [root, ...root.querySelectorAll("*")]) {
      if (element.hasChildNodes()) remember(element);
    }
    return root;
  };
}

export function insert(parent: Element, content: unknown, marker?: Node | null): void {
  let written: unknown;
  let current: JSX.Element;
  let isNew = true;
  const write = (value: unknown): void => {
    const items = Array.isArray(value) ? value.flat(Infinity) : [];
    if (typeof value === "function") {
      createRenderEffect(() => write(value()));
    } else if (items.some((item) => typeof item === "function")) {
      createRenderEffect(() =>
        write(items.map((item) => (typeof item === "function" ? item() : item))),
      );
    } else if (value !== written || current === undefined || Array.isArray(value)) {
      // Until the first write, the element is a new clone that nobody else has seen.
      if (!isNew && !parent.isConnected) reattach(parent);
      if (!isNew) restore(parent);
      const focused = isNew ? null : document.activeElement;
      current = solid.insert(parent, value, marker, current);
      written = value;
      remember(parent);
      returnFocus(focused);
    }
  };
  write(content);
  isNew = false;
}

/**
 * Replaces Solid's `spread`, which would write the children without going through {@link insert}.
 */
export function spread(
  element: Element,
  props: { readonly children?: unknown },
  isSvg?: boolean,
  skipChildren?: boolean,
): void {
  if (!skipChildren) insert(element, () => props.children);
  solid.spread(element, props, isSvg, true);
}

function remember(parent: GuardedNode): void {
  const children = new Map<Node, string | null>();
  for (
    let child: GuardedNode | null = parent.firstChild;
    child !== null;
    child = child.nextSibling
  ) {
    if (child[foreign]) continue;
    children.set(child, child.nodeValue);
    child[ownParent] = parent;
  }
  parent[ownChildren] = children;
}

const isOwnChild = (parent: GuardedNode, child: GuardedNode): boolean =>
  child[ownParent] === parent && parent[ownChildren]?.has(child) === true;

/**
 * Puts a detached node back into the document, if a third party has replaced the node or one of its
 * ancestors with a copy.
 */
function reattach(node: Node): void {
  const root: GuardedNode = node.getRootNode();
  const parent = root[ownParent];
  if (parent === undefined || !isOwnChild(parent, root)) return;
  if (!parent.isConnected) reattach(parent);
  restore(parent);
}

/**
 * Recursively restores the recorded children of `parent` and their text, and preserves the focus.
 */
function restore(parent: GuardedNode): void {
  const own = [...(parent[ownChildren] ?? [])].filter(([child]) => isOwnChild(parent, child));
  const isUntouched =
    own.every(([child, text], at) => parent.childNodes[at] === child && child.nodeValue === text) &&
    [...parent.childNodes].slice(own.length).every((child: GuardedNode) => child[foreign]);
  if (isUntouched || parent[ownChildren] === undefined) return;

  const focused = document.activeElement;
  const added = [...parent.childNodes].filter((child) => !isOwnChild(parent, child));
  for (const child of added) {
    // A foreign text node or non-empty element is a replacement for the original nodes, so it is
    // removed. An empty foreign element is moved to the end, where it does not disturb Solid.
    if (child instanceof Element && !child.hasChildNodes())
      parent.appendChild<GuardedNode>(child)[foreign] = true;
    else child.remove();
  }
  own.forEach(([child, text], at) => {
    if (parent.childNodes[at] !== child) parent.insertBefore(child, parent.childNodes[at] ?? null);
    if (child.nodeValue !== text) child.nodeValue = text;
    // Restore descendants too, because translation moves words between the elements of a sentence.
    restore(child);
  });
  returnFocus(focused);
}

/** Has no effect on an element that has left the document. */
function returnFocus(focused: Element | null): void {
  if (focused instanceof HTMLElement && focused !== document.activeElement)
    focused.focus({ preventScroll: true });
}
