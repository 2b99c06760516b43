/**
 * Writes the data folder of a village that has lived through a synthetic week.
 *
 * The folder has the oldest format that the server upgrades, so that earlier builds open it too.
 */

import { createSystemClock } from "../../src/adapters/clock.ts";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { auraOf } from "../../src/nara/identity/aura.ts";
import type { Identity } from "../../src/nara/identity/identity.ts";
import { browserBadge } from "../../src/nara/identity/nara-kind.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { interestsOf } from "../../src/nara/trust/personality-filter.ts";
import { createChunkedList } from "../../src/server/store/chunked-list.ts";
import { openDataFolder } from "../../src/server/store/data-folder.ts";
import { writeFormat } from "../../src/server/store/format.ts";
import { encodeJson } from "../../src/server/store/store.ts";
import { openVillageSouls } from "../../src/server/store/stored-souls.ts";
import { oldTables } from "../../src/server/store/upgrade-format.ts";
import { encodeSummary, locateBackup } from "../../src/server/store/village-state.ts";
import { firstVillage } from "../../src/tunnel/handshake.ts";
import type { BuiltServer } from "./built-server.ts";
import { checkWork } from "./checks.ts";
import { generateWeek } from "./synthetic-week.ts";
import { waitUntil } from "./wait-until.ts";

export interface WeekOldVillage {
  readonly residents: readonly Identity[];
  /** The regular that ignores the fewest events, and therefore fetches the most. */
  readonly regular: Identity;
  readonly regularCount: number;
  readonly eventCount: number;
}

/** The same seed gives the same naras and events, dated back from the present. */
export async function writeWeekOldVillage(
  folder: string,
  regularCount: number,
  seed: string,
): Promise<WeekOldVillage> {
  const clock = createSystemClock();
  const endMs = msOf(clock.nowNs()) - 60_000;
  const { residents, regulars, summaries, events } = generateWeek(regularCount, seed, endMs);

  const store = await unwrap(openDataFolder({ folder, clock, log: () => {}, maxUsers: Infinity }));
  const { table, prefix } = locateBackup(store, firstVillage);
  const writeList = <Item>(
    name: string,
    items: readonly Item[],
    timeOf: (item: Item) => number,
    encode: (item: Item) => string,
  ) =>
    createChunkedList({
      table,
      clock,
      prefix: `${prefix}/${name}`,
      timeOf,
      versionOf: encode,
      encode,
      decode: () => undefined,
    }).write(items);
  const results = [
    (await writeFormat(store, 3)) === "stored",
    (await (await openVillageSouls(store, firstVillage)).write(residents)) === "stored",
    await writeList("summaries", summaries, ({ life }) => life.lastSeenMs, encodeSummary),
    await writeList("events", events, ({ tsNs }) => msOf(tsNs), encodeSyncEvent),
  ];
  for (const regular of regulars) {
    const { name, id, personality, publicKey } = regular;
    const aura = auraOf({ ...regular, uptimeS: 0 });
    const appearance = { id, aura, personality, flair: browserBadge, trend: "", trendEmoji: "" };
    const values: Partial<Record<string, Uint8Array>> = {
      names: utf8(publicKey),
      homes: encodeJson(firstVillage),
      "met-looks": encodeJson({ name, publicKey, ...appearance, buzz: 0 }),
    };
    for (const spec of oldTables) {
      const value = values[spec.name];
      if (value) results.push((await store.table(spec).put(name, value)) === "stored");
    }
  }
  await store.close();
  if (results.includes(false)) throw new Error(`cannot write a village to ${folder}`);

  const interestCount = ({ personality }: Identity): number => interestsOf(personality).length;
  const regular = regulars.reduce((a, b) => (interestCount(b) > interestCount(a) ? b : a));
  return { residents, regular, regularCount, eventCount: events.length };
}

/**
 * Waits until the residents of a verbose server have their memories back, and checks that they have all.
 *
 * @param poll runs before each look at the log
 */
export async function waitUntilRestored(
  server: BuiltServer,
  { eventCount }: WeekOldVillage,
  poll?: () => Promise<void>,
): Promise<void> {
  const readCount = () => /restored \d+ summaries and (\d+) events/.exec(server.output())?.[1];
  await waitUntil("all residents are restored", async () => {
    await poll?.();
    return readCount() !== undefined;
  });
  checkWork({ what: "events restored", done: Number(readCount()), claimed: eventCount });
}
