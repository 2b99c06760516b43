/**
 * Free keys that fill all large stores of one nara at the same time, with the longest texts that fit. Each
 * store has its own limit, and this test limits their sum.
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
import {
  encodeNewspaper,
  newspaperStatusText,
  newspaperTopic,
} from "../../src/nara/services/presence/newspaper.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { maxPins } from "../../src/nara/trust/keyring.ts";
import { createHostilePlaza } from "../support/hostile-plaza.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";
import { usedBytes } from "../support/used-bytes.ts";
import { repeat, secondsNs } from "./attacked-nara.ts";

const megabyte = 1024 * 1024;
const memory = memoryProfile("short");
/** Seven such residents fit into a heap of 1 GB. */
const maxBytesWithFullLedger = 75 * megabyte;
/** Seven such residents need about half of a heap of 512 MB (src/server/residents/heap-guard.ts). */
const maxBytesWithSmallLedger = 40 * megabyte;

/** A letter that needs four bytes in memory. */
const wideLetter = "𠀀";
const longText = (index: number, length: number, letter = "a"): string =>
  `${index}${letter.repeat(length - `${index}`.length)}`;

interface Invented {
  readonly name: string;
  readonly keyPair: KeyPair;
  readonly publicKey: string;
}

function longestNewspaper({ name, keyPair, publicKey }: Invented, index: number): string {
  // One such letter makes the engine store the whole text with two bytes a letter.
  const field = `ā${longText(index, maxFieldBytes - 2)}`;
  const statusText = newspaperStatusText({
    ...zeroStatus,
    ...{ licensePlate: field, flair: field, version: field, publicUrl: field, meshIp: field },
    ...{ transportMode: field, memoryMode: field, nickname: field, publicKey },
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

  const invent = (name: string, index: number): Invented => {
    const keyPair = crypto.keyPair(utf8(`${name.length} ${index}`.padEnd(32)));
    return { name, keyPair, publicKey: encodeBase64(keyPair.publicKey) };
  };
  const sign = ({ name, keyPair }: Invented, event: SyncEvent): string =>
    encodeSyncEvent(signSyncEvent(event, name, keyPair));
  const heyThere = (nara: Invented, id: string, tsNs = clock.nowNs()): string =>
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
    bob.runtime.intake.take(
      texts.map((text) => decodeSyncEvent(text)).flatMap((read) => (read.ok ? [read.value] : [])),
      { path: "zine", from },
    );

  // Bob trusts everybody whom he meets in his first ten minutes with a neighbour.
  const friend = invent("friend", 0);
  for (let minute = 0; minute < 12; minute++) {
    await publish([[heyThereTopic, heyThere(friend, "")]]);
    await clock.pass({ minutes: 1 });
  }
  return { bob, clock, plaza, invent, sign, heyThere, publish, sendZine };
}

test("all stores of a resident together fit into its share of the heap", async () => {
  const { bob, clock, plaza, invent, sign, heyThere, publish, sendZine } = await startAttack();
  const wide = repeat(maxLargeEvents, (index) => invent(longText(index, 63, wideLetter), index));
  const introduced = repeat(2000, (index) => invent(longText(index, 62), index));
  const speakers = repeat(2700 - maxLargeEvents, (index) => invent(longText(index, 63), index));
  const byName = new Map([...wide, ...speakers].map((nara) => [nara.name, nara]));
  const pick = (index: number) => introduced[index % introduced.length] ?? invent("", 0);
  const longId = (index: number): string => longText(index, 100, "ā");
  const earlierNs = clock.nowNs() - secondsNs(3600);
  const before = await usedBytes();
  const grownBytes = async (): Promise<number> => {
    plaza.forgetPublished();
    return (await usedBytes()) - before;
  };

  for (let first = 0; first < introduced.length; first += 500) {
    const some = introduced.slice(first, first + 500);
    await sendZine(
      `introducer-${first}`,
      some.map((nara) => heyThere(nara, "", earlierNs)),
    );
  }
  await publish(
    [...byName.values()].map((nara, index) => [heyThereTopic, heyThere(nara, longId(index))]),
  );
  // The neighbours follow the lives once a second.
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

test("once all stores are full, an invented name leaves little behind", async () => {
  const { bob, clock, plaza, invent, heyThere, publish } = await startAttack();
  bob.setMemory({ ...memory, maxEvents: minMemoryEvents });
  // All names have one key, because the simulated crypto remembers each key that it has made.
  const mallory = invent("mallory", 0);
  const bytesAfterFlood = async (first: number): Promise<number> => {
    for (let at = first; at < first + maxPins; at += 500) {
      const naras = repeat(500, (index) => ({ ...mallory, name: longText(at + index, 63) }));
      await publish(
        naras.flatMap((nara, index) => [
          [heyThereTopic, heyThere(nara, longText(at + index, 100))],
          [
            newspaperTopic(nara.name),
            fromUtf8(inventedNara(nara.name, { keyPair: () => nara.keyPair }).newspaper()),
          ],
        ]),
      );
      await clock.pass({ seconds: 5 });
    }
    expect(bob.runtime.lives.names().length / maxLives).toBeCloseTo(0.97, 1);
    plaza.forgetPublished();
    return usedBytes();
  };
  const before = await bytesAfterFlood(0);
  // The ids of its messages stay, because their stores have larger limits.
  const bytesPerName = ((await bytesAfterFlood(maxPins)) - before) / maxPins;
  expect(bytesPerName).toBeLessThan(500);
});
