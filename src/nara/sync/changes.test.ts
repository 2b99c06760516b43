import { expect, test } from "vitest";
import { encodeGo } from "../codec/go-types.ts";
import { heartbeatPayload } from "../events/social.ts";
import { encodeSyncEvent, newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import { createLedger } from "../ledger/ledger.ts";
import {
  changesRequest,
  changesResponse,
  listChanges,
  maxChanges,
  maxChangesBytes,
  maxListedBytes,
} from "./changes.ts";

/** Returns the pages of the feed of a ledger with these events. */
function readFeed(events: readonly SyncEvent[]) {
  const ledger = createLedger({ capacity: events.length });
  for (const event of events) ledger.add(alreadyChecked(event));
  const source = { ledger, epoch: 1_800_000_000_000_000_000n, hasExpired: () => false };
  const request = { ...changesRequest.zero(), kinds: ["social", "checkpoint"] };
  const pages = [listChanges(request, source)];
  for (const { cursor, has_more } of pages)
    if (has_more) pages.push(listChanges({ ...request, cursor }, source));
  return pages;
}

const teaseAt = (tsNs: bigint) =>
  newSyncEvent("social", tsNs, { type: "tease", actor: "ana", target: "bob", reason: "comeback" });

test("the feed lists each event once, in the order of arrival, and no heartbeats", () => {
  const teases = Array.from({ length: maxChanges + 1 }, (_, index) =>
    teaseAt(BigInt(9000 - index)),
  );
  const pages = readFeed([newSyncEvent("social", 1n, heartbeatPayload("ana")), ...teases]);
  expect(pages.flatMap(({ ids }) => ids)).toEqual(teases.map(({ id }) => id));
  expect(encodeGo(changesResponse, pages[0]!).length).toBeLessThan(maxChangesBytes);
});

test("the events of a page fit into one response, even if they are padded checkpoints", () => {
  const padding = Array.from({ length: 20 }, () => "<".repeat(250));
  const events = Array.from({ length: 50 }, (_, index) =>
    newSyncEvent("checkpoint", 1n, {
      subject: `nara-${index}`,
      subject_id: `${index}`,
      voter_ids: padding,
      signatures: padding,
    }),
  );
  const pages = readFeed(events).map(({ ids }) => events.filter(({ id }) => ids?.includes(id)));
  expect(pages.flat()).toHaveLength(events.length);
  for (const page of pages)
    expect(page.map(encodeSyncEvent).join().length).toBeLessThan(maxListedBytes);
});
