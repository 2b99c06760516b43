import { expect, test } from "vitest";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import type { OnlineState } from "../base/appearance.ts";
import { heartbeatPayload } from "../events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../events/sync-event.ts";
import { createLedger } from "../ledger/ledger.ts";
import { addEvent } from "../testing/add-event.ts";
import { toPrintedEvent } from "../testing/event-lists.ts";
import { testIdentityNamed } from "../testing/mesh-nara.ts";
import { eventsForRequest, respondToSync, syncRequest } from "./sync-request.ts";
import { createZineContents, maxZineEvents, type ZineAuthor } from "./zine.ts";

const nowNs = 1_700_000_000_000_000_000n;
const [alice, bob] = [testIdentityNamed("alice"), testIdentityNamed("bob")];

const pinged = (by: typeof alice, agoMs: number): SyncEvent => {
  const payload = { observer: by.name, target: `t${by.name}${agoMs}`, rtt: 9 };
  const event = newSyncEvent("ping", nowNs - BigInt(agoMs) * 1_000_000n, payload);
  return signSyncEvent(event, by.name, by.keyPair);
};

/** Alice as the author of a zine. She considers every nara online. */
const author: ZineAuthor = {
  me: alice.name,
  isSecondHand: () => false,
  certainPresenceOf: () => "ONLINE",
  recentReports: () => [],
};

function ledgerWith(events: readonly SyncEvent[]) {
  const ledger = createLedger({ capacity: 5000 });
  for (const event of events) addEvent(ledger, event);
  return ledger;
}

test("a zine contains the events of the last five minutes, except those received second-hand", () => {
  const [old, first, second, hearsay] = [310_000, 290_000, 10_000, 5_000].map((agoMs) =>
    pinged(bob, agoMs),
  ) as [SyncEvent, SyncEvent, SyncEvent, SyncEvent];
  const ledger = ledgerWith([second, old, hearsay, first]);
  const isSecondHand = (id: string): boolean => id === hearsay.id;
  expect(createZineContents(ledger, { ...author, isSecondHand })(nowNs)).toEqual(
    [first, second].map(toPrintedEvent),
  );
});

test("the next zine contains all new and recent events", () => {
  const [first, second, third] = [290_000, 200_000, 10_000].map((agoMs) => pinged(bob, agoMs)) as [
    SyncEvent,
    SyncEvent,
    SyncEvent,
  ];
  const ledger = ledgerWith([first, second]);
  const contentsAt = createZineContents(ledger, author);
  expect(contentsAt(nowNs)).toEqual([first, second].map(toPrintedEvent));
  addEvent(ledger, third);
  expect(contentsAt(nowNs + 20_000_000_000n)).toEqual([second, third].map(toPrintedEvent));
});

test("a zine contains only the chau of a nara that has left, and nothing of one that may have", () => {
  const chau = signSyncEvent(
    newSyncEvent("chau", nowNs - 5_000_000_000n, {
      From: bob.name,
      PublicKey: bob.publicKey,
      ID: bob.id,
      Signature: "",
    }),
    bob.name,
    bob.keyPair,
  );
  const own = pinged(alice, 20_000);
  const ledger = ledgerWith([pinged(bob, 30_000), own, chau]);
  const contentsIf = (presence: OnlineState | undefined) =>
    createZineContents(ledger, { ...author, certainPresenceOf: () => presence })(nowNs);
  expect(contentsIf("OFFLINE")).toEqual([own, chau].map(toPrintedEvent));
  expect(contentsIf(undefined)).toEqual([own].map(toPrintedEvent));
  expect(contentsIf("MISSING")).toEqual([own].map(toPrintedEvent));
});

test("a zine contains checkpoints, whoever is online, because they have no author", () => {
  const checkpoint = newSyncEvent("checkpoint", nowNs - 5_000_000_000n, {
    subject: bob.name,
    subject_id: bob.id,
    as_of_time: nowNs / 1_000_000_000n,
  });
  const contentsAt = createZineContents(ledgerWith([checkpoint]), {
    ...author,
    certainPresenceOf: () => undefined,
  });
  expect(contentsAt(nowNs)).toEqual([checkpoint].map(toPrintedEvent));
});

test("a zine contains only the latest heartbeat of each nara", () => {
  const heartbeat = (by: typeof alice, agoMs: number): SyncEvent => {
    const payload = { ...heartbeatPayload(by.name), actor_id: "", target_id: "" };
    const event = newSyncEvent("social", nowNs - BigInt(agoMs) * 1_000_000n, payload);
    return signSyncEvent(event, by.name, by.keyPair);
  };
  const [bobBefore, ping, bobNow] = [
    heartbeat(bob, 200_000),
    pinged(bob, 150_000),
    heartbeat(bob, 80_000),
  ];
  const [aliceBefore, aliceLater] = [heartbeat(alice, 190_000), pinged(alice, 50_000)];
  const ledger = ledgerWith([bobBefore, aliceBefore, ping, bobNow, aliceLater]);
  const zine = createZineContents(ledger, author)(nowNs);
  expect(zine.map(({ event }) => event)).toEqual([ping, bobNow, aliceLater]);
});

test("with too many events a zine contains the own ones and the newest", () => {
  const reported = Array.from({ length: maxZineEvents }, (_, index) => pinged(bob, index + 1));
  const own = pinged(alice, 200_000);
  const zine = createZineContents(ledgerWith([...reported, own]), author)(nowNs);
  const zineEvents = zine.map(({ event }) => event);
  expect(zineEvents.length).toBe(maxZineEvents);
  expect(zineEvents[0]).toEqual(own);
  expect(zineEvents.at(-1)).toEqual(reported[0]);
  expect(zineEvents).not.toContainEqual(reported.at(-1));
});

test("a response from the preselected events equals one from the whole ledger", () => {
  const random = createSeededRandom("parts");
  const randomBelow = (limit: number): number => Math.floor(random.fraction() * limit);
  const ledger = createLedger({ capacity: 5000 });
  for (let count = 0; count < 600; count++) {
    // Many events share a timestamp, and their order of arrival differs from their order in time.
    const tsNs = nowNs + BigInt(randomBelow(60));
    const payload = { observer: `o${randomBelow(5)}`, target: `t${count}`, rtt: 1 };
    const event =
      randomBelow(3) === 0
        ? newSyncEvent("ping", tsNs, payload)
        : newSyncEvent("observation", tsNs, {
            observer: payload.observer,
            subject: payload.target,
            type: "status-change",
            importance: 2n,
            online_state: "ONLINE",
          });
    const isHearsay = event.kind === "observation" && randomBelow(3) === 0;
    addEvent(ledger, event, isHearsay ? { proof: "vouched", voucher: "carol" } : {});
  }
  const proven = ledger.events().filter(({ id }) => ledger.trustOf(id)?.proof === "proven");
  const responder = { printEvent: encodeSyncEvent, ...bob, nowNs, random };

  for (const mode of ["page", "recent", ""]) {
    for (let round = 0; round < 50; round++) {
      const request = {
        ...syncRequest.zero(),
        mode,
        services: randomBelow(2) === 0 ? null : ["ping"],
        subjects: randomBelow(2) === 0 ? null : ["o1", "o2"],
        cursor: String(nowNs + BigInt(randomBelow(60))),
        since_time: randomBelow(2) === 0 ? 0n : nowNs + BigInt(randomBelow(60)),
        page_size: BigInt(randomBelow(100)),
        limit: BigInt(randomBelow(100)),
        slice_total: BigInt(randomBelow(4)),
        max_events: BigInt(randomBelow(100)),
      };
      const response = respondToSync(request, eventsForRequest(request, ledger), responder).json;
      expect(response).toBe(respondToSync(request, proven, responder).json);
    }
  }
});
