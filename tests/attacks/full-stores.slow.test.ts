/**
 * Tests the worst-case memory use of a nara. Sybil identities fill all its large stores at once,
 * with the longest allowed strings. Each store has its own limit; this test bounds their sum.
 */

import { expect, test } from "vitest";
import { maxFieldBytes } from "../../src/nara/base/limits.ts";
import type { KeyPair } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { heyThereTopic } from "../../src/nara/events/presence.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { memoryProfile, minMemoryEvents } from "../../src/nara/identity/host.ts";
import { maxLargeEvents } from "../../src/nara/ledger/untrusted-limits.ts";
import { maxLives } from "../../src/nara/life/lives.ts";
import { zeroStatus } from "../../src/nara/neighbours/status.ts";
import { newspaperTopic } from "../../src/nara/runtime/greeting-topics.ts";
import {
  encodeNewspaper,
  newspaperStatusText,
} from "../../src/nara/services/presence/newspaper.ts";
import { maxPins } from "../../src/nara/trust/keyring.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createHostilePlaza } from "../support/hostile-plaza.ts";
import { createNetwork } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { usedBytes } from "../support/used-bytes.ts";
import { repeat, secondsNs } from "./attacked-nara.ts";

const megabyte = 1024 * 1024;
const memory = memoryProfile("short");
/** With this bound, seven residents fit into a heap of 1 GB. */
const maxBytesWithFullLedger = 75 * megabyte;
/**
 * With this bound, seven residents use about half of a heap of 512 MB
 * (src/server/residents/heap-guard.ts).
 */
const maxBytesWithSmallLedger = 40 * megabyte;

/** A character outside the Basic Multilingual Plane, which takes four bytes in memory. */
const wideCharacter = "𠀀";
const longText = (index: number, length: number, character = "a"): string =>
  `${index}${character.repeat(length - `${index}`.length)}`;

interface Sybil {
  readonly name: string;
  readonly keyPair: KeyPair;
  readonly publicKey: string;
}

function longestNewspaper({ name, keyPair, publicKey }: Sybil, index: number): string {
  // One character outside Latin-1 makes V8 store the whole string with two bytes per character.
  const field = `ā${longText(index, maxFieldBytes - 2)}`;
  const statusText = newspaperStatusText({
    ...zeroStatus,
    licensePlate: field,
    flair: field,
    version: field,
    publicUrl: field,
    meshIp: field,
    transportMode: field,
    memoryMode: field,
    nickname: field,
    publicKey,
    eventStoreByKind: new Map(repeat(30, (kind) => [`${kind}${field}`, 1])),
  });
  const signature = encodeBase64(keyPair.sign(utf8(statusText)));
  return encodeNewspaper({ from: name, statusText, signature });
}

async function startAttack() {
  const crypto = createSimulatedCrypto();
  const { clock, join } = createNetwork({ crypto });
  const plaza = createHostilePlaza();
  const bob = join("bob", { plaza: plaza.plaza, memory });

  const createSybil = (name: string, index: number): Sybil => {
    const keyPair = crypto.keyPair(utf8(`${name.length} ${index}`.padEnd(32)));
    return { name, keyPair, publicKey: encodeBase64(keyPair.publicKey) };
  };
  const sign = ({ name, keyPair }: Sybil, event: SyncEvent): string =>
    encodeSyncEvent(signSyncEvent(event, name, keyPair));
  const heyThere = (nara: Sybil, id: string, tsNs = clock.nowNs()): string =>
    sign(
      nara,
      newSyncEvent("hey-there", tsNs, { From: nara.name, PublicKey: nara.publicKey, ID: id }),
    );

  const publish = async (messages: readonly (readonly [topic: string, text: string])[]) => {
    for (const [index, [topic, text]] of messages.entries()) {
      plaza.deliver(topic, utf8(text));
      if (index % 20 === 0) await bob.runtime.settled();
    }
    await clock.pass({ ms: 100 });
  };
  const sendZine = (from: string, texts: readonly string[]) =>
    bob.runtime.ingestion.ingest(
      texts
        .map((text) => decodeSyncEvent(text))
        .flatMap((decoded) => (decoded.ok ? [decoded.value] : [])),
      { path: "zine", from },
    );

  // Wait out the first ten minutes with a neighbour, during which bob trusts every nara that he
  // meets.
  const neighbour = createSybil("friend", 0);
  for (let minute = 0; minute < 12; minute++) {
    await publish([[heyThereTopic, heyThere(neighbour, "")]]);
    await clock.pass({ minutes: 1 });
  }
  return { bob, clock, plaza, createSybil, sign, heyThere, publish, sendZine };
}

test("all stores of a resident together fit into its share of the heap", async () => {
  const { bob, clock, plaza, createSybil, sign, heyThere, publish, sendZine } = await startAttack();
  const wide = repeat(maxLargeEvents, (index) =>
    createSybil(longText(index, 63, wideCharacter), index),
  );
  const introduced = repeat(2000, (index) => createSybil(longText(index, 62), index));
  const speakers = repeat(2700 - maxLargeEvents, (index) =>
    createSybil(longText(index, 63), index),
  );
  const byName = new Map([...wide, ...speakers].map((nara) => [nara.name, nara]));
  const pick = (index: number) => introduced[index % introduced.length] ?? createSybil("", 0);
  const longId = (index: number): string => longText(index, 100, "ā");
  const earlierNs = clock.nowNs() - secondsNs(3600);
  const before = await usedBytes();
  const grownBytes = async (): Promise<number> => {
    plaza.clearPublished();
    return (await usedBytes()) - before;
  };

  for (let first = 0; first < introduced.length; first += 500) {
    const batch = introduced.slice(first, first + 500);
    await sendZine(
      `introducer-${first}`,
      batch.map((nara) => heyThere(nara, "", earlierNs)),
    );
  }
  await publish(
    [...byName.values()].map((nara, index) => [heyThereTopic, heyThere(nara, longId(index))]),
  );
  // The list of neighbours is updated once per second.
  await clock.pass({ seconds: 1 });
  await publish(
    bob.neighbours().flatMap(({ name }, index) => {
      const nara = byName.get(name);
      return nara === undefined ? [] : [[newspaperTopic(name), longestNewspaper(nara, index)]];
    }),
  );
  // Four naras claim each id.
  for (let owner = 0; owner < 4; owner++) {
    const claims = repeat(5000, (index) => heyThere(pick(index + owner), longId(index), earlierNs));
    await sendZine("mallory", claims);
  }
  for (let round = 1; round <= 10; round++) {
    const reports = introduced.map((nara, index) => {
      const report = {
        observer: nara.name,
        subject: pick(index + round).name,
        type: "first-seen",
        importance: 3n,
        start_time: 1_700_000_000n,
      };
      return sign(nara, newSyncEvent("observation", clock.nowNs(), report));
    });
    await sendZine("mallory", reports);
  }
  expect(bob.neighbours().length / maxLives).toBeCloseTo(0.96, 1);
  expect(bob.runtime.keyring.size / maxPins).toBeCloseTo(0.96, 1);
  expect(bob.runtime.ledger.count()).toBe(memory.maxEvents);
  expect(await grownBytes()).toBeLessThan(maxBytesWithFullLedger);

  bob.setMemory({ ...memory, maxEvents: minMemoryEvents });
  await clock.pass({ seconds: 1 });
  expect(await grownBytes()).toBeLessThan(maxBytesWithSmallLedger);
});

test("once all stores are full, each further Sybil identity retains little memory", async () => {
  const { bob, clock, plaza, createSybil, heyThere, publish } = await startAttack();
  bob.setMemory({ ...memory, maxEvents: minMemoryEvents });
  // All names share one key, because the simulated crypto caches every key that it has generated.
  const mallory = createSybil("mallory", 0);
  const bytesAfterFlood = async (first: number): Promise<number> => {
    for (let offset = first; offset < first + maxPins; offset += 500) {
      const naras = repeat(500, (index) => ({ ...mallory, name: longText(offset + index, 63) }));
      await publish(
        naras.flatMap((nara, index) => [
          [heyThereTopic, heyThere(nara, longText(offset + index, 100))],
          [
            newspaperTopic(nara.name),
            fromUtf8(createScriptedNara(nara.name, { keyPair: () => nara.keyPair }).newspaper()),
          ],
        ]),
      );
      await clock.pass({ seconds: 5 });
    }
    expect(bob.runtime.lives.names().length / maxLives).toBeCloseTo(0.97, 1);
    plaza.clearPublished();
    return usedBytes();
  };
  const before = await bytesAfterFlood(0);
  // The message ids of each name are retained, because the stores for ids have larger limits.
  const bytesPerName = ((await bytesAfterFlood(maxPins)) - before) / maxPins;
  expect(bytesPerName).toBeLessThan(500);
});
