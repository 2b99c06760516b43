import { expect, test } from "vitest";
import { eventKinds } from "../../events/event-kinds.ts";
import { newSyncEvent, type SyncEvent } from "../../events/sync-event.ts";
import { type LifeRecord, noLife } from "../../neighbours/life-record.ts";
import { createNeighbourhood, type Neighbour } from "../../neighbours/neighbourhood.ts";
import { createKeyring } from "../../trust/keyring.ts";
import { createStanding } from "../../trust/standing.ts";
import { findForgettable } from "./forgetting.ts";
import { stranger } from "./presence-change.ts";
import type { PresenceState } from "./state.ts";

const nowS = 1_790_000_000;
const dayS = 86_400;

const known = (name: string, life: Partial<LifeRecord>): Neighbour => ({
  ...stranger(name),
  isMet: true,
  life: { ...noLife, ...life },
});
const here = (name: string): Neighbour =>
  known(name, { online: "ONLINE", startTimeS: nowS - dayS, lastSeenS: nowS });

/** Finds the neighbours to forget, with a state that only has the needed parts. */
function forgotten(neighbours: readonly Neighbour[], said: readonly SyncEvent[] = []) {
  const standing = createStanding({
    me: "",
    keyring: createKeyring({ name: "", id: "", publicKey: "" }, () => 0),
  });
  const neighbourhood = createNeighbourhood({ standing });
  for (const neighbour of neighbours) neighbourhood.put(neighbour);
  const targeting = (_kind: string, name: string): readonly SyncEvent[] =>
    said.filter((event) => event.kind === "observation" && event.payload.subject === name);
  const nara = { clock: { nowNs: () => BigInt(nowS) * 1_000_000_000n }, ledger: { targeting } };
  return findForgettable({ neighbourhood, nara } as unknown as PresenceState);
}

const restartBy = (observer: string, subject: string): SyncEvent =>
  newSyncEvent("observation", 1n, {
    ...eventKinds.observation.payload.zero(),
    ...{ observer, subject, type: "restart", start_time: 5n, restart_num: 1n },
  });

test("new naras are forgotten after a day, older ones after a week, and very old ones never", () => {
  const away = (name: string, ageD: number, awayD: number): Neighbour =>
    known(name, {
      online: "OFFLINE",
      startTimeS: nowS - ageD * dayS,
      lastSeenS: nowS - awayD * dayS,
    });
  expect(
    forgotten([
      away("new", 1.5, 1.1),
      away("fresh", 1.5, 0.9),
      away("month", 20, 8),
      away("week", 20, 6),
      away("veteran", 40, 39),
      here("ana"),
    ]),
  ).toEqual(["new", "month"]);
});

test("a ghost is forgotten if three neighbours know nothing about it either", () => {
  const seen = known("ghost", { online: "MISSING" });
  const ghost = { ...seen, status: { ...seen.status, flair: "🐚" } };
  const friends = ["ana", "bob", "cleo"].map(here);
  expect(forgotten([ghost, ...friends])).toEqual(["ghost"]);
  expect(forgotten([ghost, ...friends.slice(1)])).toEqual([]);
  expect(forgotten([ghost, ...friends], [restartBy("bob", "ghost")])).toEqual([]);
  expect(forgotten([ghost, ...friends], [restartBy("stranger", "ghost")])).toEqual(["ghost"]);
});

test("an online nara is never forgotten", () => {
  expect(forgotten([here("ana"), here("bob")], [restartBy("bob", "ana")])).toEqual([]);
});
