/** The credits and licences that the built page and lab carry (NOTICE.md). */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { serverForFile } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { fetchPath } from "../support/web-client.ts";

const server = await serverForFile("--residents 0", inProcess);
const page = await fetchPath(server, "/licences.txt");
const lab = await fetchPath(server, "/lab/licences.txt");

const read = (path: string): string => readFileSync(path, "utf8").trim();
const packagesIn = (text: string): string[] => text.match(/(?<=^Package: ).+/gm) ?? [];

test("the page and the lab serve our licence and the notice as plain text", () => {
  for (const { headers, text } of [page, lab]) {
    expect(headers["content-type"]).toBe("text/plain; charset=utf-8");
    expect(text).toContain(read("LICENSE"));
    expect(text).toContain(read("NOTICE.md"));
  }
});

test.each([
  ["the page", "solid-js", page],
  ["the page's worker", "mqtt", page],
  ["the MQTT client", "mqtt-packet", page],
  ["the MQTT client", "buffer", page],
  ["the service worker", "workbox-precaching", page],
  ["the lab", "solid-js", lab],
  ["the lab's worker", "fast-check", lab],
])("%s bundles %s, which is listed once", (_, name, { text }) => {
  expect(packagesIn(text).filter((listed) => listed === name)).toEqual([name]);
});

test("a licence appears in full, and only where its package is bundled", () => {
  const licence = read("node_modules/fast-check/LICENSE");
  expect(lab.text).toContain(licence);
  expect(page.text).not.toContain(licence);
});
