import { deflateSync } from "node:zlib";
import { expect, test } from "vitest";
import { err, ok } from "../nara/base/result.ts";
import { labLimits } from "./contract/script.ts";
import { encodeLink, type LabLink, parseLink } from "./link.ts";

const script = { seed: 1, naraCount: 3, actions: [] };
const link: LabLink = { build: 1, script, atMs: 9, focus: { subject: "pax" }, checksum: "ab" };
const pack = (change: object) =>
  deflateSync(JSON.stringify({ ...link, ...change })).toString("base64url");
const withActions = (times: number[], type = "heal") =>
  pack({ script: { ...script, actions: times.map((atMs) => ({ atMs, action: { type } })) } });

test("the largest script fits into a link", async () => {
  const action = { type: "note", nara: "mochi", text: "\0".repeat(labLimits.maxTextLength) };
  const atMs = labLimits.maxDurationMs;
  const actions = Array(labLimits.maxActions).fill({ atMs, action });
  const largest = { ...link, atMs, script: { ...script, actions } };
  expect(await parseLink(`https://example.org/#${await encodeLink(largest)}`, 1)).toEqual(
    ok(largest),
  );
});

test("a link that is cut off anywhere is damaged", async () => {
  const fragment = await encodeLink(link);
  for (let length = 0; length < fragment.length; length += 1)
    expect(await parseLink(fragment.slice(0, length), 1)).toEqual(err("damaged"));
});

test.for([
  ["foreign characters", "damaged", "%<>"],
  ["an unknown field", "damaged", pack({ extra: 1 })],
  ["an unknown action", "damaged", withActions([1], "constructor")],
  [
    "too few naras for its experiment",
    "damaged",
    pack({ script: { ...script, scenario: "rumour" } }),
  ],
  ["actions out of order", "damaged", withActions([2, 1])],
  ["an action after its moment", "damaged", withActions([10])],
  ["too many characters", "oversized", "A".repeat(1e6)],
  ["a compression bomb", "oversized", pack({ checksum: "a".repeat(1e7) })],
  ["too many actions", "oversized", withActions(Array(labLimits.maxActions + 1).fill(1))],
  ["an endless run", "oversized", pack({ atMs: 1e15 })],
  ["another build's format", "outdated", pack({ build: 2, script: [] })],
] as const)("a link with %s is %s", async ([, error, fragment]) => {
  expect(await parseLink(fragment, 1)).toEqual(err(error));
});
