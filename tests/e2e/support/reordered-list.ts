/** Runs in a page (module-server.ts). */
import { createRoot, createSignal, mapArray } from "solid-js";
import { insert } from "../../../src/ui/base/dom-guard.ts";

/** Renders rows as the app does, and focuses one. Returns which has the focus after a change. */
export function focusAfterChange(before: number[], focused: number, after: number[]) {
  const list = document.createElement("ul");
  document.body.replaceChildren(list);
  const [ids, setIds] = createSignal(before);
  const rowOf = (id: number): Element =>
    Object.assign(document.createElement("li"), { innerHTML: `<button id="${id}"></button>` });
  createRoot(() => insert(list, mapArray(ids, rowOf)));
  document.getElementById(String(focused))?.focus();
  setIds(after);
  return document.activeElement?.id;
}
