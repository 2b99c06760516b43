import { expect, test } from "vitest";
import { createSystemClock } from "../../adapters/clock.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { maxParcelBytes } from "../../nara/base/limits.ts";
import { english } from "../../nara/base/texts.ts";
import { newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { nonceLength, seal } from "../../nara/identity/seal.ts";
import { parseSettings } from "../settings.ts";
import { isMovingCode, newMovingCode, readMovingCode } from "./moving-code.ts";
import { meetingPlaceOf, parcelKeyOf } from "./moving-secrets.ts";
import { packNara, unpackNara } from "./parcel.ts";

const ports = { clock: createSystemClock(), random: createSystemRandom() };
const alice = {
  soul: "the soul of alice",
  name: "alice",
  settings: { ...parseSettings({}), plazaUrl: "wss://plaza.example/mqtt" },
  souvenirs: "[]",
  knownLooks: "[]",
  belongings: "c2VhbGVk",
  life: { startTimeS: 1_700_000_000, restarts: 2, lastRestartS: 1_750_000_000, totalUptimeS: 3600 },
};
const tease = (at: number, reason: string): SyncEvent =>
  newSyncEvent("social", BigInt(at) * 1_000_000_000n, {
    ...{ type: "tease", actor: "alice", target: "bob", reason },
  }) as SyncEvent;
const linesOf = async (memories: Blob): Promise<readonly string[]> =>
  (await memories.text()).split("\n").filter((line) => line !== "");

test("a nara with its settings, life and memories can be unpacked with the same code", async () => {
  const code = newMovingCode();
  const parcel = await packNara(alice, [tease(2, "later"), tease(1, "earlier")], code, ports);
  const unpacked = await unpackNara(parcel, code, english);
  if (!unpacked.ok) throw new Error(unpacked.refusal);
  const { memories, ...nara } = unpacked.value;
  expect(nara).toEqual(alice);
  const [first, second] = await linesOf(memories);
  expect(first).toContain("earlier");
  expect(second).toContain("later");
});

test("nobody can read or change a parcel without the code", async () => {
  const code = newMovingCode();
  const parcel = await packNara(alice, [], code, ports);
  expect(await parcel.text()).not.toContain("alice");
  expect(await unpackNara(parcel, newMovingCode(), english)).toMatchObject({ ok: false });
  const changed = new Uint8Array(await parcel.arrayBuffer());
  changed[40]! ^= 1;
  expect(await unpackNara(new Blob([changed]), code, english)).toMatchObject({ ok: false });
  expect(await unpackNara(new Blob([]), code, english)).toMatchObject({ ok: false });
});

test("if the memories are too large, the newest ones move", async () => {
  const code = newMovingCode();
  const random = (): string =>
    btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(30_000))));
  const events = Array.from({ length: 60 }, (_, at) => tease(at, `${at} ${random()}`));
  const parcel = await packNara(alice, events, code, ports);
  expect(parcel.size).toBeLessThanOrEqual(maxParcelBytes);
  const unpacked = await unpackNara(parcel, code, english);
  const lines = await linesOf(unpacked.ok ? unpacked.value.memories : new Blob());
  expect(lines.length).toBeGreaterThan(10);
  expect(lines.at(-1)).toContain("59 ");
});

test("a small parcel that contains gigabytes is refused", async () => {
  const code = newMovingCode();
  const zeros = new Blob(Array(20).fill(new Uint8Array(maxParcelBytes)));
  const zipped = await new Response(
    zeros.stream().pipeThrough(new CompressionStream("gzip")),
  ).arrayBuffer();
  const nonce = ports.random.bytes(nonceLength);
  const sealed = seal(parcelKeyOf(code), nonce, new Uint8Array(zipped));
  const parcel = new Blob([nonce as BlobPart, sealed as BlobPart]);
  expect(await unpackNara(parcel, code, english)).toMatchObject({ ok: false });
});

test("a code can be typed, pasted or scanned, and its place does not show its key", () => {
  const code = newMovingCode();
  expect(code).toMatch(/^([0-9A-Z]{4} ){4}[0-9A-Z]{4}$/);
  const characters = code.replaceAll(" ", "");
  const confused = code.replaceAll("0", "O").replaceAll("1", "l");
  const written = [code, confused, characters.toLowerCase(), ` ${code.replaceAll(" ", "-")}\n`];
  for (const text of written) expect(readMovingCode(text)).toBe(code);
  expect(readMovingCode(`https://nara.example/bring#${characters}`)).toBe(code);
  for (const wrong of ["", characters.slice(1), `${characters}0`, "https://nara.example/"]) {
    expect(readMovingCode(wrong)).toBeUndefined();
  }
  expect(meetingPlaceOf(code)).toMatch(/^[0-9a-f]{32}$/);
});

test("only a complete code in its groups counts as a moving code", () => {
  const code = newMovingCode();
  expect(isMovingCode(code)).toBe(true);
  const others = [
    `${code} `,
    `${code}\n`,
    code.slice(5),
    code.replaceAll(" ", ""),
    `O${code.slice(1)}`,
  ];
  expect(others.filter(isMovingCode)).toEqual([]);
});
