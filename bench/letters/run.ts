/**
 * Measures the latency of a letter between two open pages, and whether a large number of stored
 * letters slows down saving.
 */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, Page } from "@playwright/test";
import {
  messageRecordId,
  messageStates,
  messages,
} from "../../src/app/services/friends/conversations.ts";
import { createRecord, recordKey } from "../../src/app/user-data/records.ts";
import { addressOf } from "../../src/shared/addresses.ts";
import { exposeWorkerPort, sendCommand } from "../../tests/e2e/support/commands.ts";
import { conversation, visitAfterBirth } from "../../tests/e2e/support/nara-page.ts";
import { startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import type { BenchOptions } from "../support/options.ts";
import { median, printMeasurement } from "../support/report.ts";

const sizes = { full: { samples: 21, stored: 10_000 }, small: { samples: 3, stored: 500 } };
const fewStored = 10;
/** A letter arrives within 300 ms on a machine that saves it and shows it to its writer in 85 ms. */
const maxLatencyRatio = 3.5;
/**
 * The cost of saving should not depend on the number of stored letters. The margin allows for
 * noise.
 */
const maxSaveRatio = 1.5;
/**
 * Delay before each sample, so that the delivery receipt and the sync of the previous letter can
 * finish.
 */
const settleMs = 700;

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const { samples, stored } = isSmall ? sizes.small : sizes.full;
  const folder = mkdtempSync(join(tmpdir(), "nara-letters-"));
  const server = await startBuiltServer(["--data-dir", folder]);
  try {
    await withChromium(async (browser) => {
      await reportLatency(await openFriends(browser, server.url), samples);
      for (const context of browser.contexts()) await context.close();
      const few = await openFriends(browser, server.url);
      const many = await openFriends(browser, server.url);
      await storeLetters(few, fewStored);
      await storeLetters(many, stored);
      await reportSaving(few, many, samples, stored);
    });
  } finally {
    await server.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Opens two new naras, makes them friends, and shows their conversation in both pages. */
async function openFriends(browser: Browser, url: string) {
  const open = async () => {
    const context = await browser.newContext({ reducedMotion: "reduce", serviceWorkers: "block" });
    await exposeWorkerPort(context);
    const page = await context.newPage();
    await visitAfterBirth(page, url);
    const { code, from } = await sendCommand(page, "invite", []);
    return { page, code, key: from.key };
  };
  const [writer, reader] = [await open(), await open()];
  await sendCommand(writer.page, "acceptInvitation", [reader.code]);
  await writer.page.goto(url + addressOf("letters", reader.key));
  await reader.page.goto(url + addressOf("letters", writer.key));
  for (const { page } of [writer, reader]) await page.getByLabel("Your letter").waitFor();
  return { writer, reader };
}
type Friends = Awaited<ReturnType<typeof openFriends>>;

async function reportLatency(friends: Friends, samples: number): Promise<void> {
  const times = [];
  for (let index = 0; index < samples; index++) times.push(await sendLetter(friends, index));
  const arrivalsMs = times.map(({ arrivedMs }) => arrivedMs);
  const value = median(arrivalsMs);
  const baseline = median(times.map(({ savedMs }) => savedMs));
  printMeasurement({
    name: `click to the friend's page, compared with the writer's (max ${Math.round(Math.max(...arrivalsMs))} ms)`,
    value,
    unit: "ms",
    baseline,
    budget: { maxRatio: maxLatencyRatio },
  });
}

/**
 * Compares saving with few and with many stored letters. The samples alternate, so that background
 * load affects both equally.
 */
async function reportSaving(few: Friends, many: Friends, samples: number, stored: number) {
  const [fewMs, manyMs]: [number[], number[]] = [[], []];
  for (let index = 0; index < samples; index++) {
    fewMs.push((await sendLetter(few, index)).savedMs);
    manyMs.push((await sendLetter(many, index)).savedMs);
  }
  const [value, baseline] = [median(manyMs), median(fewMs)];
  printMeasurement({
    name: `saving and showing a letter with ${stored} stored`,
    value,
    unit: "ms",
    baseline,
    budget: { maxRatio: maxSaveRatio },
  });
}

/** Imports delivered letters into the writer's nara, and waits until they are synced. */
async function storeLetters({ writer, reader }: Friends, count: number): Promise<void> {
  const atMs = Date.now();
  const records = Array.from({ length: count }, (_, sequence) => {
    const id = messageRecordId(reader.key, sequence.toString(16).padStart(32, "0"));
    const content = { type: "letter", text: "The worm wants a rematch. ".repeat(4).trim() };
    return [
      createRecord(recordKey(messages, id), { sequence, atMs, isMine: true, content }, atMs),
      createRecord(recordKey(messageStates, id), "delivered", atMs),
    ];
  }).flat();
  await sendCommand(writer.page, "importUserData", [
    JSON.stringify({ owner: writer.key, records }),
  ]);
  const { length } = (await sendCommand(writer.page, "conversationWith", [reader.key, count]))
    .entries;
  if (length !== count) throw new Error(`only ${length} of ${count} letters were stored`);
  await sendCommand(writer.page, "syncNow", []);
}

/**
 * Sends a letter. Returns the times in ms from the click until the letter appears in the writer's
 * and in the reader's conversation.
 */
async function sendLetter({ writer, reader }: Friends, index: number) {
  const text = `Letter number ${index}.`;
  await writer.page.getByLabel("Your letter").fill(text);
  await sleep(settleMs);
  const saved = await watchFor(writer.page, text);
  const arrived = await watchFor(reader.page, "Tap to open");
  const clickedAtMs = await writer.page
    .getByRole("button", { name: "Send letter" })
    .evaluate((button: HTMLElement) => {
      const nowMs = performance.timeOrigin + performance.now();
      button.click();
      return nowMs;
    });
  const [savedAtMs, arrivedAtMs] = [await saved(), await arrived()];
  await reader.page.getByRole("button", { name: "Tap to open" }).click();
  return { savedMs: savedAtMs - clickedAtMs, arrivedMs: arrivedAtMs - clickedAtMs };
}

/**
 * Starts watching for `text` in the conversation, and returns a function that resolves to the time
 * at which it appeared. The page records that time itself, because Playwright's polling would
 * inflate it.
 */
async function watchFor(page: Page, text: string): Promise<() => Promise<number>> {
  const watcher = await conversation(page).evaluateHandle(
    (dialog, wanted) => ({
      appearedAtMs: new Promise<number>((resolve, reject) => {
        setTimeout(() => reject(new Error(`"${wanted}" has not appeared`)), 60_000);
        new MutationObserver((_, observer) => {
          const letters = [...dialog.querySelectorAll("li")];
          if (!letters.some((letter) => letter.textContent.includes(wanted))) return;
          observer.disconnect();
          resolve(performance.timeOrigin + performance.now());
        }).observe(dialog, { subtree: true, childList: true, characterData: true });
      }),
    }),
    text,
  );
  return () => watcher.evaluate(({ appearedAtMs }) => appearedAtMs);
}
