/** Queries and actions on a tab of any engine. They tolerate a tab that is reloading. */
import { expect } from "@playwright/test";
import type { Tab } from "./engine.ts";

export async function nameOfNara(tab: Tab): Promise<string> {
  let name: unknown;
  const readName = async (): Promise<unknown> => {
    // Fall back to the text, because older builds do not put the name in the attribute.
    name = await read(tab, `((me) => me.dataset.me || me.textContent)(${find("[data-me]")})`);
    return name;
  };
  await expect.poll(readName).toBeTruthy();
  return String(name);
}

/** Evaluates an expression. Returns undefined if that fails, as it does during a navigation. */
export const read = (tab: Tab, expression: string): Promise<unknown> =>
  tab.evaluate(expression).catch(() => undefined);

/** Returns the text of the first element that matches the selector, or "" if there is none. */
export const textOf = async (tab: Tab, selector: string): Promise<string> =>
  String((await read(tab, `${find(selector)}?.textContent.trim()`)) ?? "");

/** Returns the value of the first field that matches the selector, or "" if there is none. */
export const valueIn = async (tab: Tab, selector: string): Promise<string> =>
  String((await read(tab, `${find(selector)}?.value`)) ?? "");

/** Waits for an enabled element that matches the selector and contains this text, and clicks it. */
export async function click(tab: Tab, selector: string, text: string): Promise<void> {
  const expression = `[...document.querySelectorAll(${JSON.stringify(selector)})]
    .filter((element) => !element.disabled && element.textContent.includes(${JSON.stringify(text)}))
    .slice(0, 1).map((element) => element.click()).length`;
  await expect.poll(() => read(tab, expression)).toBe(1);
}

/** Waits for a field that matches the selector, and replaces its text. */
export async function fill(tab: Tab, selector: string, text: string): Promise<void> {
  const expression = `Object.assign(${find(selector)}, { value: ${JSON.stringify(text)} })
    .dispatchEvent(new Event("input", { bubbles: true }))`;
  await expect.poll(() => read(tab, expression)).toBe(true);
}

const find = (selector: string): string => `document.querySelector(${JSON.stringify(selector)})`;
