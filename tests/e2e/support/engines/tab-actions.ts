/** Queries and actions on a tab of any engine. They tolerate a tab that is reloading. */
import { writeFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import type { BrowsingContext, Tab } from "./engine.ts";

export async function nameOfNara(tab: Tab): Promise<string> {
  let name: unknown;
  const readName = async (): Promise<unknown> => {
    name = await read(tab, `${find("[data-me]")}.dataset.me`);
    return name;
  };
  await expect.poll(readName).toBeTruthy();
  return String(name);
}

/** Evaluates an expression. Returns undefined if that fails, as it does during a navigation. */
export const read = (tab: BrowsingContext, expression: string): Promise<unknown> =>
  tab.evaluate(expression).catch(() => undefined);

/**
 * Waits until a service worker controls the tab, which it does only once it has cached the app. Its
 * `state` is no evidence, because WebKit sometimes leaves it at "installing".
 */
export const waitForServiceWorker = (tab: Tab): Promise<void> =>
  expect.poll(() => read(tab, "navigator.serviceWorker.controller !== null")).toBe(true);

/** Returns the text of the first element that matches the selector, or "" if there is none. */
export const textOf = async (tab: BrowsingContext, selector: string): Promise<string> =>
  String((await read(tab, `${find(selector)}?.textContent.trim()`)) ?? "");

/** Returns the value of the first field that matches the selector, or "" if there is none. */
export const valueIn = async (tab: Tab, selector: string): Promise<string> =>
  String((await read(tab, `${find(selector)}?.value`)) ?? "");

/** Waits for an enabled element that matches the selector and contains this text, and clicks it. */
export async function click(tab: BrowsingContext, selector: string, text: string): Promise<void> {
  const expression = `[...document.querySelectorAll(${JSON.stringify(selector)})]
    .filter((element) => !element.matches(":disabled, [aria-disabled=true]"))
    .filter((element) => element.textContent.includes(${JSON.stringify(text)}))
    .slice(0, 1).map((element) => element.click()).length`;
  await expect.poll(() => read(tab, expression), `${selector} "${text}"`).toBe(1);
}

/** Waits for a field that matches the selector, and replaces its text. */
export async function fill(tab: Tab, selector: string, text: string): Promise<void> {
  const expression = `Object.assign(${find(selector)}, { value: ${JSON.stringify(text)} })
    .dispatchEvent(new Event("input", { bubbles: true }))`;
  await expect.poll(() => read(tab, expression)).toBe(true);
}

/** Opens a view by its path without reloading the page, as the browser's Forward button does. */
export async function openView(tab: Tab, path: string): Promise<void> {
  await tab.evaluate(`(() => {
    history.pushState({ sheets: (history.state?.sheets ?? 0) + 1 }, "", ${JSON.stringify(path)});
    dispatchEvent(new PopStateEvent("popstate"));
  })()`);
}

/** Waits until the first element that matches the selector has this text in it. */
export const expectText = (
  tab: BrowsingContext,
  selector: string,
  text: string | RegExp,
): Promise<void> =>
  expect.poll(() => textOf(tab, selector), { message: selector, timeout: 60_000 }).toMatch(text);

export const expectInDialog = (tab: Tab, text: string): Promise<void> =>
  expectText(tab, "dialog", text);

/** Returns the link in the open invitation dialog. */
export async function invitationIn(tab: Tab): Promise<string> {
  const link = () => valueIn(tab, "dialog input[readonly]");
  await expect.poll(link).toContain("/accept#");
  return link();
}

/** Sends a letter in the open conversation. */
export async function sendLetter(tab: Tab, text: string): Promise<void> {
  await fill(tab, "dialog textarea", text);
  await click(tab, "dialog form:has(textarea) button[type=submit]", "");
  await expect.poll(() => valueIn(tab, "dialog textarea")).toBe("");
}

/** Opens the envelope that arrives in the open conversation, and expects this text. */
export async function openLetter(tab: Tab, text: string): Promise<void> {
  await expectInDialog(tab, "Tap to open");
  await click(tab, "dialog button", "Tap to open");
  await expectInDialog(tab, text);
}

export async function saveScreenshot(tab: Tab, name: string): Promise<void> {
  writeFileSync(test.info().outputPath(`${name}.png`), await tab.screenshot());
}

const find = (selector: string): string => `document.querySelector(${JSON.stringify(selector)})`;
