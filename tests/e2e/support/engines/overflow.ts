/** Checks that a page fits narrow screens and large text (WCAG 1.4.4 and 1.4.10). */
import { expect } from "@playwright/test";
import { type BrowsingContext, laptop, phone, type Tab } from "./engine.ts";

const screens = [{ ...phone, fontSize: 32 }, { ...laptop, fontSize: 32 }, phone];

/**
 * Expects that nothing overflows on a phone, or at twice the font size on a phone and a laptop.
 * Leaves the tab at the size of a phone.
 *
 * @param name identifies the view in a failure
 * @param content what to check: the tab, or its embed
 */
export async function expectNoOverflow(
  tab: Tab,
  name: string,
  content: BrowsingContext = tab,
): Promise<void> {
  for (const screen of screens) {
    const { width, fontSize } = screen;
    await tab.setScreen(screen);
    // The first three values prove that the page has applied the screen.
    const measure = async () => ({
      width: await tab.evaluate("innerWidth"),
      fontSize: await content.evaluate(
        "parseFloat(getComputedStyle(document.documentElement).fontSize)",
      ),
      isInMediaQueries: await content.evaluate(
        `matchMedia("(width: " + innerWidth / ${fontSize} + "rem)").matches`,
      ),
      overflows: await content.evaluate(`(${listOverflows})()`),
    });
    await expect
      .poll(measure, name)
      .toEqual({ width, fontSize, isInMediaQueries: true, overflows: [] });
  }
}

/**
 * Runs in the page. Describes whatever scrolls sideways, and each text or control that crosses the
 * side of the viewport or of a box around it. `scrollWidth` alone would miss these, because the
 * page clips its overflow.
 */
async function listOverflows(): Promise<string[]> {
  // Media query listeners and resize observers run with the next frame.
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const tolerancePx = 1;
  const root = document.documentElement;
  const overflows = new Set<string>();
  const labelOf = (element: Element) => [element.localName, ...element.classList].join(".");
  const report = (problem: string, px: number): void => {
    if (px > tolerancePx) overflows.add(`${problem} by ${Math.round(px)} px`);
  };

  const checkBounds = (
    label: string,
    { left, right, width }: DOMRect,
    parent: Element | null,
  ): void => {
    if (width === 0) return;
    for (let box = parent; box !== null; box = box.parentElement) {
      const { overflowX, textOverflow, clipPath } = getComputedStyle(box);
      const isCutOnPurpose =
        /auto|scroll/.test(overflowX) || textOverflow === "ellipsis" || clipPath !== "none";
      if (isCutOnPurpose && !box.matches("dialog")) return;
      if (overflowX === "visible" && !box.matches("html, section, button:not(.link), .button"))
        continue;
      const bounds = box.getBoundingClientRect();
      if (bounds.width > 0)
        report(
          `${label} leaves ${labelOf(box)}`,
          Math.max(bounds.left - left, right - bounds.right),
        );
    }
  };

  for (const box of [root, ...document.querySelectorAll("dialog[open]")])
    report(`${labelOf(box)} scrolls sideways`, box.scrollWidth - box.clientWidth);
  if (window !== top) report("the iframe is too short", root.scrollHeight - innerHeight);

  const range = document.createRange();
  // The speech bubbles in `.things` last seconds, and do not follow a resize.
  for (const element of document.body.querySelectorAll(
    ":not(svg *, .hidden, .hidden *, .things *)",
  )) {
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    if (element.matches("button:not(.link), input, select, textarea, img"))
      checkBounds(labelOf(element), element.getBoundingClientRect(), element.parentElement);
    for (const node of element.childNodes) {
      if (!(node instanceof Text) || node.data.trim() === "") continue;
      range.selectNode(node);
      checkBounds(`"${node.data.slice(0, 30)}"`, range.getBoundingClientRect(), element);
    }
  }
  return [...overflows];
}
