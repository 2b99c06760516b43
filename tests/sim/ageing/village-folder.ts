/** Saves a simulated village as the data folder of a real server. */

import { createSystemClock } from "../../../src/adapters/clock.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { interestsOf } from "../../../src/nara/trust/personality-filter.ts";
import { openDataFolder } from "../../../src/server/store/data-folder.ts";
import { ensureFormat } from "../../../src/server/store/format.ts";
import { house } from "../../../src/server/store/name-row.ts";
import { createStoredNames } from "../../../src/server/store/stored-names.ts";
import { openVillageSouls } from "../../../src/server/store/stored-souls.ts";
import { tables } from "../../../src/server/store/tables.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { firstVillage } from "../../../src/tunnel/handshake.ts";
import type { SimulatedServer } from "../fuzz/server.ts";

/**
 * Copies a stopped server's souls, state and appearances to a new folder, reserves the names, and
 * returns instructions for the user.
 */
export async function saveVillage(
  folder: string,
  server: SimulatedServer,
  visitors: readonly SimulatedNara[],
): Promise<string> {
  const clock = createSystemClock();
  const store = await unwrap(openDataFolder({ folder, clock, log: () => {}, maxUsers: Infinity }));
  await unwrap(ensureFormat(store));
  const souls = await openVillageSouls(store, firstVillage);
  const results = [await souls.write(server.residents.map(({ identity }) => identity))];
  for (const spec of [tables.backup, tables.naras]) {
    const [source, target] = [server.store.table(spec), store.table(spec)];
    for (const key of await source.list(""))
      results.push(await target.put(key, (await source.get(key)) ?? new Uint8Array()));
  }
  const names = createStoredNames({ store, clock });
  for (const nara of [...server.residents, ...visitors]) {
    results.push((await names.claim(nara, "server")) === "granted" ? "stored" : "failed");
    const row = await names.rows.update(nara.name, (own, nowMs) => house(own, firstVillage, nowMs));
    results.push(typeof row === "string" ? row : "stored");
  }
  await store.close();
  if (results.some((result) => result !== "stored")) throw new Error(`cannot write to ${folder}`);
  return [
    `Open the village with: npm start -- --data-dir ${folder}`,
    "To be a regular, import one of these souls:",
    ...visitors
      .toSorted((a, b) => interestCount(b) - interestCount(a))
      .slice(0, 3)
      .map(({ name, identity }) => `  ${name} ${identity.soulText}`),
  ].join("\n");
}

/** A regular that ignores little shows the most on its page. */
const interestCount = ({ identity }: SimulatedNara): number =>
  interestsOf(identity.personality).length;
