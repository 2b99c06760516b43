import { expect, test } from "vitest";
import { postKinds } from "../events/service-event.ts";
import { newSyncEvent } from "../events/sync-event.ts";
import { createServiceShares } from "./service-share.ts";

const eventOf = (author: string, kind: string, tsNs: bigint) => ({
  ...newSyncEvent("service", tsNs, { kind, author, public_key: author }),
  emitter: author,
});

test("a flood of keys displaces no regular's postcard, and an author loses stamps before cards", () => {
  const shares = createServiceShares({ daysKnownOf: (name) => (name === "regular" ? 3 : 0) });
  const [card, stamp] = [
    eventOf("regular", postKinds.card, 1n),
    eventOf("regular", postKinds.stamp, 2n),
  ];
  const share = shares.of(card);
  share.add(card);
  share.add(stamp);
  expect(share.selectLoser()).toBe(stamp);

  const flood = eventOf("sybil", postKinds.card, 3n);
  expect(share.selectLoser(flood)).toBe(flood);
  expect(shares.of(eventOf("sybil", "poll:vote", 4n))).not.toBe(share);
});
