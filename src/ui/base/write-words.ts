import { shortName } from "../../shared/short-name.ts";

/** The shape of a generated name, for a regular expression. */
export const generatedName = "[a-z]+-[a-z]+-\\d{3}";

/** Sets the text of an element that Solid does not draw. Generated names in it are shortened, and never translated. */
export function writeWords(element: HTMLElement, text: string): void {
  const parts = text.split(new RegExp(`\\b(${generatedName})\\b`));
  element.textContent = parts.length === 1 ? text : "";
  if (parts.length === 1) return;
  // One span around all parts, because the element may be a grid.
  element
    .appendChild(document.createElement("span"))
    .append(...parts.map((part, at) => (at % 2 === 1 ? untranslated(shortName(part)) : part)));
}

const untranslated = (textContent: string): HTMLElement =>
  Object.assign(document.createElement("span"), { translate: false, textContent });
