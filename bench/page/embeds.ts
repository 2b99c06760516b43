/** Measures what a website's first-time visitor downloads for each snippet that the app hands out. */
import { readdirSync } from "node:fs";
import { basename, resolve } from "node:path";
import type { Browser } from "@playwright/test";
import { runnerImport } from "vite";
import { startWebsite } from "../../tests/e2e/support/website.ts";
import { startBuiltServer } from "../support/built-server.ts";
import { withChromium } from "../support/chromium.ts";
import { printMeasurement } from "../support/report.ts";
import { openLink } from "./slow-link.ts";

export type Snippets = typeof import("../../src/ui/navigation/embedding.ts");

/** @param checkout another built checkout, whose own snippets are the baseline */
export async function reportEmbeds(checkout: string | undefined): Promise<void> {
  await withChromium(async (browser) => {
    const ours = await measureEmbeds(browser, ".");
    const theirs = checkout === undefined ? undefined : await measureEmbeds(browser, checkout);
    console.log("  HTTP responses with headers, until an embed is live. Not counted: WebSockets.");
    for (const [kind, max] of [
      ["nara", 30],
      ["village", 270],
    ] as const)
      printMeasurement({
        name: `downloaded for an embedded ${kind}`,
        value: ours[kind],
        unit: "KB",
        ...(theirs && { baseline: theirs[kind] }),
        budget: { max },
      });
  });
}

/** Loads the code with which a checkout writes its snippets. */
export async function loadSnippets(checkout: string): Promise<Snippets> {
  // A baseline may have the module in another folder.
  const files = readdirSync(resolve(checkout, "src/ui"), { recursive: true, encoding: "utf8" });
  const path = files.find((file) => basename(file) === "embedding.ts");
  if (path === undefined) throw new Error(`${checkout} has no embedding.ts in src/ui`);
  return (await runnerImport<Snippets>(resolve(checkout, "src/ui", path))).module;
}

async function measureEmbeds(browser: Browser, checkout: string) {
  const snippets = await loadSnippets(checkout);
  const server = await startBuiltServer([], [], checkout);
  const link = await openLink(server.port, { bitsPerS: Number.POSITIVE_INFINITY, roundTripMs: 0 });
  const website = await startWebsite();

  /** Returns the kilobytes that a new profile downloads until the iframe has this element. */
  const measure = async (snippet: string, selector: string): Promise<number> => {
    website.html = snippet;
    const before = link.httpBytes();
    const page = await browser.newPage();
    await page.goto(website.url);
    await page.frameLocator("nara-embed iframe").locator(selector).first().waitFor();
    await page.close();
    return (link.httpBytes() - before) / 1024;
  };

  try {
    const village = await measure(
      snippets.villageSnippet(link.url, "nara"),
      "[data-nara]:not(.me)",
    );
    const [, resident] = /residents +Pim \((\S+)\)/.exec(server.output()) ?? [];
    if (resident === undefined) throw new Error("The server has not named a resident.");
    const nara = await measure(
      snippets.naraSnippet({ name: resident }, link.url),
      "#visit:not(:empty)",
    );
    return { nara, village };
  } finally {
    website.stop();
    link.close();
    await server.stop();
  }
}
