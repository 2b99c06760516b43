/** Adds users to a data folder of the format that `writeWeekOldVillage` writes. */
import { createSystemClock } from "../../src/adapters/clock.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { openDataFolder } from "../../src/server/store/data-folder.ts";
import { encodeJson } from "../../src/server/store/store.ts";
import { tables } from "../../src/server/store/tables.ts";
import { oldTables } from "../../src/server/store/upgrade-format.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";

const usersPerVillage = 25;
const usersPerCommit = 1000;
const friendsPerUser = 2;

export const userName = (index: number): string => `user-${index}`;

/** Each user has a name, a village, a mailbox that is open to its friends, and some synced data. */
export async function addStoredUsers(folder: string, count: number): Promise<void> {
  const random = createSeededRandom("users");
  const keys = Array.from({ length: count }, () => encodeBase64(random.bytes(32)));
  const clock = createSystemClock();
  const store = await unwrap(openDataFolder({ folder, clock, log: () => {}, maxUsers: Infinity }));
  const specs = [...oldTables, tables.registrations, tables.mailboxes, tables.segments];
  let writes: Promise<string>[] = [];
  for (const [index, key] of keys.entries()) {
    const name = userName(index);
    const village = 2 + Math.floor(index / usersPerVillage);
    const senders = keys.slice(index + 1, index + 1 + friendsPerUser);
    const segment = encodeBase64(random.bytes(300));
    const entries: Partial<Record<string, [string, Uint8Array]>> = {
      names: [name, utf8(key)],
      homes: [name, encodeJson(village)],
      registrations: [name, encodeJson({ key, village, renewedAtMs: Date.now() })],
      mailboxes: [key, encodeJson({ name, mailbox: { senders, muted: [], tickets: [] } })],
      segments: [`${key} ${"0".repeat(32)} ${segment.length}`, utf8(segment)],
    };
    for (const spec of specs) {
      const entry = entries[spec.name];
      if (entry) writes.push(store.table(spec).put(...entry));
    }
    if ((index + 1) % usersPerCommit !== 0 && index + 1 < count) continue;
    if ((await Promise.all(writes)).some((result) => result !== "stored"))
      throw new Error(`cannot write users to ${folder}`);
    writes = [];
  }
  await store.close();
}
