/**
 * Keeps the keyboard inside a modal sheet. `showModal` would do that by making the page inert, for
 * which Chromium restyles every element, once on opening and again on closing. So a backdrop stops the
 * pointer, and `aria-modal` a screen reader.
 */
import { listen } from "../base/scoped.ts";

/** Returns the modal sheet that covers everything else, if there is one. */
export const findTopModal = (): Element | undefined =>
  [...document.querySelectorAll("dialog[open][aria-modal=true]")].at(-1);

const listTabStops = (dialog: HTMLDialogElement): readonly HTMLElement[] =>
  [...dialog.querySelectorAll<HTMLElement>(":not(:disabled, a:not([href]))")].filter(
    (element) => element.tabIndex >= 0 && element.checkVisibility({ visibilityProperty: true }),
  );

/** While the dialog is the top modal, Tab goes round inside it, and nothing else can take the focus. */
export function trapFocus(dialog: HTMLDialogElement): void {
  listen(document, "keydown", (event: KeyboardEvent) => {
    if (event.key !== "Tab" || findTopModal() !== dialog) return;
    const stops = event.shiftKey ? listTabStops(dialog).toReversed() : listTabStops(dialog);
    if (document.activeElement !== stops.at(-1)) return;
    event.preventDefault();
    stops[0]?.focus();
  });
  listen(document, "focusin", ({ target, relatedTarget: before }: FocusEvent) => {
    if (findTopModal() !== dialog || (target instanceof Node && dialog.contains(target))) return;
    const isInside = before instanceof HTMLElement && dialog.contains(before);
    (isInside ? before : listTabStops(dialog)[0])?.focus({ preventScroll: true });
  });
}
