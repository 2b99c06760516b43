/**
 * Compares howdys and newspapers with the Go reference. Where this port is stricter
 * (docs/reference/differences.md), the expected result is computed from the message.
 */

import { describe, expect } from "vitest";
import { decodeBase64 } from "../../src/nara/codec/base64.ts";
import { goString } from "../../src/nara/codec/go-format.ts";
import { decodeGo, raw, struct } from "../../src/nara/codec/go-types.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { isValidPeerName } from "../../src/nara/identity/names.ts";
import { type LifeRecord, noLife } from "../../src/nara/neighbours/life-record.ts";
import type { Neighbour } from "../../src/nara/neighbours/neighbour.ts";
import { decodeStatus, encodeStatus } from "../../src/nara/neighbours/status.ts";
import { howdyTopic, newspaperTopic } from "../../src/nara/runtime/greeting-topics.ts";
import {
  chooseNeighbours,
  decodeHowdy,
  encodeHowdy,
  type Howdy,
  howdy as howdyBehaviour,
  howdyText,
} from "../../src/nara/services/presence/howdy.ts";
import { createHowdyCoordinator } from "../../src/nara/services/presence/howdy-responder.ts";
import {
  encodeNewspaper,
  newspaper,
  newspaperStatusText,
} from "../../src/nara/services/presence/newspaper.ts";
import {
  createTestReceiver,
  keyOfNobody,
  listenerName,
  naraAfterReceiving,
  nowS,
  people,
  signText,
  testIdentityNamed,
  verifies,
} from "./presence-receiver.ts";
import { type ObservationWire, observed, statusIn, summaryOf } from "./presence-records.ts";
import { coverSections, testCases } from "./support.ts";

interface HowdyCase {
  readonly wire: string;
  readonly verifies: boolean;
  readonly signs?: string;
  readonly signature?: string;
  readonly topic?: string;
}

interface HowdyInCase {
  readonly me: string;
  readonly wire: string;
  readonly queued: boolean;
  readonly votes: readonly (readonly [number, number])[];
  readonly ownObservation: ObservationWire;
  readonly known?: readonly NeighbourRecord[] | null;
}

interface NeighbourRecord {
  readonly name: string;
  readonly status: string;
  readonly observation: ObservationWire;
}

interface HowdyNeighboursCase {
  readonly target: string;
  readonly known: readonly (readonly [string, LifeRecord["online"], number])[];
  readonly mentioned: readonly string[] | null;
  readonly shortMemory: boolean;
  readonly chosen: readonly string[];
}

interface SeenCase {
  readonly seen: number;
  readonly sent: number;
  readonly seq?: number;
}

interface NewspaperCase {
  readonly topic: string;
  readonly wire: string;
  readonly signs?: string;
  readonly signature?: string;
  readonly qos?: number;
  readonly receiver?: string;
  readonly stored?: boolean;
  readonly storedKey?: string;
  readonly online?: string;
  readonly verifiesWithOwnKey?: boolean;
  readonly verifiesWithSendersKey?: boolean;
}

coverSections("presence.json", {
  howdy: (cases: readonly HowdyCase[]) =>
    testCases(cases, async (vector) => {
      const howdy = anyonesHowdy(vector.wire);
      const { from, to } = howdy;
      const signed = utf8(howdyText(howdy));
      expect(await verifies(howdy.me.publicKey, signed, howdy.signature)).toBe(vector.verifies);
      expect(decodeHowdy(vector.wire).ok).toBe(isValidPeerName(from) && isValidPeerName(to));
      if (vector.signs === undefined) return;
      expect(howdyBehaviour.plaza?.filter).toBe(vector.topic);
      expect(encodeHowdy(howdy)).toBe(vector.wire);
      expect(howdyText(howdy)).toBe(vector.signs);
      const sender = testIdentityNamed(from);
      expect(sender && signText(sender, vector.signs)).toBe(vector.signature);
    }),

  howdyIn: (cases: readonly HowdyInCase[]) => {
    testCases(cases, checkHowdyIn);
    describe("under another pinned key", () => {
      testCases(cases, async (vector) => {
        const receiver = createTestReceiver(vector.me);
        receiver.directory.pin(JSON.parse(vector.wire).From, undefined, keyOfNobody);
        expect(await receiver.deliver(howdyBehaviour, howdyTopic, vector.wire)).toBeUndefined();
      });
    });
  },

  howdyNeighbors: (cases: readonly HowdyNeighboursCase[]) =>
    testCases(cases, (vector) => {
      const known = vector.known.map(([name, online, ago]) => ({
        name,
        life: { ...noLife, online, lastSeenS: ago },
      }));
      const { target, shortMemory } = vector;
      const mentioned = new Set(vector.mentioned ?? []);
      const chosen = chooseNeighbours(known, { myName: "", target, mentioned, shortMemory });
      expect(chosen.map(({ name }) => name)).toEqual(vector.chosen);
    }),

  howdySeen: (cases: readonly SeenCase[]) =>
    testCases(cases, (vector) => {
      const coordinator = createHowdyCoordinator();
      const greeting = coordinator.startGreeting("target", 0);
      for (let index = 0; index < vector.seen; index++) {
        coordinator.countHowdy({ from: `n${index}`, to: "target", neighbours: [] }, 1);
      }
      const turns = [coordinator.reply(greeting, 2), coordinator.reply(greeting, 3)];
      const sent = turns.filter((seq) => seq !== undefined);
      expect(sent).toHaveLength(vector.sent);
      expect(sent[0]).toBe(vector.seq);
    }),

  newspaper: (cases: readonly NewspaperCase[]) => {
    testCases(cases, (vector) =>
      vector.signs === undefined ? checkNewspaperIn(vector) : checkNewspaperOut(vector),
    );
    describe("under another pinned key", () => {
      testCases(cases, async (vector) => {
        const receiver = createTestReceiver(vector.receiver ?? listenerName);
        receiver.directory.pin(authorOf(vector.topic), undefined, keyOfNobody);
        expect(await receiver.deliver(newspaper, vector.topic, vector.wire)).toBeUndefined();
      });
    });
  },
});

// ── Howdy ───────────────────────────────────────────────────────────────────────────────────

/**
 * Decodes a howdy even if it has names that this port rejects, by substituting valid names and
 * restoring the originals afterwards.
 */
function anyonesHowdy(wire: string): Howdy {
  const { From: from, To: to }: { From: string; To: string } = JSON.parse(wire);
  const renamed = wire
    .replace(`"From":${goString(from)}`, '"From":"sender"')
    .replace(`"To":${goString(to)}`, '"To":"greeted"');
  const decoded = decodeHowdy(renamed);
  if (!decoded.ok) throw new Error(decoded.error);
  return { ...decoded.value, from, to };
}

async function checkHowdyIn(vector: HowdyInCase): Promise<void> {
  const accepted = await createTestReceiver(vector.me).deliver(
    howdyBehaviour,
    howdyTopic,
    vector.wire,
  );
  const sent: { From: string; To: string; Neighbors: { Name: string }[] | null } = JSON.parse(
    vector.wire,
  );
  const sender = vector.known?.find(({ name }) => name === sent.From);
  expect(accepted !== undefined).toBe(vector.queued && sender !== undefined);
  if (accepted === undefined || sender === undefined) return;

  const howdy = accepted.payload;
  const after = observed(sender.observation);
  const isNew = after.startTimeS === nowS;
  const wasAbsent = !isNew && after.lastRestartS === nowS;
  const life = summaryOf({
    ...after,
    online: wasAbsent ? "OFFLINE" : "ONLINE",
    lastSeenS: nowS - 10,
  });
  const known = isNew ? [] : [{ name: howdy.from, publicKey: howdy.me.publicKey, life }];
  const message = { topic: howdyTopic, wire: vector.wire };
  // A howdy is accepted only as the response to a recent hey_there, so its recipient must have sent
  // one.
  const { nara, clock } = await naraAfterReceiving(vector.me, message, known, howdy.to);

  // In the reference, a howdy brings an absent sender back online. In this port, it does not change
  // the state of a known nara.
  const neighbour = nara.neighbour(howdy.from);
  expect(neighbour?.life).toMatchObject({
    online: wasAbsent ? "OFFLINE" : after.online,
    restarts: after.restarts,
    lastSeenS: isNew ? after.lastSeenS : nowS - 10,
  });
  // Unlike the reference, this port neither adds the naras that a howdy mentions as neighbours, nor
  // believes what the howdy says about the receiver's restarts.
  expect(nara.neighbours().map(({ name }) => name)).not.toContain(vector.me);
  for (const { name } of howdy.neighbours)
    if (name !== howdy.from && name !== howdy.to) expect(nara.neighbour(name)).toBeUndefined();
  expect(nara.life().restarts).toBe(0);
  if (wasAbsent) return;
  expect(printed(neighbour)).toBe(printedStatus(sender.status));
  expect(neighbour?.greetedMe).toBe(howdy.to === vector.me);
  const ownStartS = nara.life().startTimeS;
  await clock.pass({ seconds: 5 });
  const [[votedS = ownStartS] = []] = vector.votes;
  expect(nara.life().startTimeS).toBe(votedS > 0 && votedS <= nowS ? votedS : ownStartS);
}

/**
 * Encodes a neighbour's status without its observations of others, which this port does not store.
 */
const printed = (neighbour: Neighbour | undefined): string | undefined =>
  neighbour && encodeStatus({ ...neighbour.status, observations: null });
const printedStatus = (wire: string): string =>
  encodeStatus({ ...statusIn(wire), observations: null });

// ── Newspaper ───────────────────────────────────────────────────────────────────────────────

const authorOf = (topic: string): string => topic.slice(newspaperTopic("").length);

function checkNewspaperOut(vector: NewspaperCase): void {
  const from = authorOf(vector.topic);
  const statusText = vector.signs ?? "";
  expect(newspaper.plaza?.qos).toBe(vector.qos);
  expect(newspaperTopic(from)).toBe(vector.topic);
  expect(newspaperStatusText(statusIn(statusText))).toBe(statusText);
  const author = testIdentityNamed(from);
  const signature = author === undefined ? "" : signText(author, statusText);
  expect(signature).toBe(vector.signature);
  expect(encodeNewspaper({ from, statusText, signature })).toBe(vector.wire);
}

async function checkNewspaperIn(vector: NewspaperCase): Promise<void> {
  const sent = decodeGo(struct({ Status: raw, Signature: raw }), vector.wire);
  const statusText = sent.ok ? sent.value.Status : "";
  const status = decodeStatus(statusText);
  const own = status.ok ? status.value.publicKey : "";
  const signature = (sent.ok && sent.value.Signature) || '""';
  const holdsUnder = (key: string): Promise<boolean> =>
    verifies(key, utf8(statusText), JSON.parse(signature));
  if (vector.verifiesWithOwnKey !== undefined) {
    expect(await holdsUnder(own)).toBe(vector.verifiesWithOwnKey);
  }
  if (vector.verifiesWithSendersKey !== undefined) {
    const results = await Promise.all(people.map(({ publicKey }) => holdsUnder(publicKey)));
    expect(results.includes(true)).toBe(vector.verifiesWithSendersKey);
  }

  const from = authorOf(vector.topic);
  const receiver = createTestReceiver(vector.receiver ?? listenerName);
  const accepted = await receiver.deliver(newspaper, vector.topic, vector.wire);
  // The reference stores newspapers with invalid signatures and names, while this port drops them.
  const believed =
    vector.stored === true && isValidPeerName(from) && decodeBase64(own)?.length === 32;
  expect(accepted !== undefined).toBe(believed && (await holdsUnder(own)));
  if (accepted === undefined) return;

  const { nara } = await naraAfterReceiving(vector.receiver ?? listenerName, vector);
  expect(nara.neighbour(from)?.life.online).toBe(vector.online);
  expect(nara.neighbour(from)?.status.publicKey).toBe(vector.storedKey);
  expect(await receiver.deliver(newspaper, vector.topic, vector.wire)).toBeUndefined();
}
