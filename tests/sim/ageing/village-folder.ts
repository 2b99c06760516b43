/** Saves a simulated village as the data folder of a real server. */
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { interestsOf } from "../../../src/nara/trust/personality-filter.ts";
import { openDataFolder } from "../../../src/server/store/data-folder.ts";
import { ensureFormat } from "../../../src/server/store/format.ts";
import { openVillageSouls } from "../../../src/server/store/records.ts";
import { tables } from "../../../src/server/store/tables.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { firstVillage } from "../../../src/tunnel/handshake.ts";
import type { SimulatedServer } from "../fuzz/server.ts";

/** Copies a stopped server's souls and state to a new folder, and returns instructions for the user. */
export async function saveVillage(
  folder: string,
  server: SimulatedServer,
  regulars: readonly SimulatedNara[],
): Promise<string> {
  const store = await unwrap(
    openDataFolder({ folder, clock: createSystemClock(), log: () => {}, maxUsers: Infinity }),
  );
  await unwrap(ensureFormat(store));
  const souls = await openVillageSouls(store, firstVillage);
  const results = [await souls.write(server.residents.map(({ identity }) => identity))];
  const [source, target] = [server.store.table(tables.backup), store.table(tables.backup)];
  for (const key of await source.list(""))
    results.push(await target.put(key, (await source.get(key)) ?? new Uint8Array()));
  await store.close();
  if (results.some((result) => result !== "stored")) throw new Error(`cannot write to ${folder}`);
  return [
    `Open the village with: npm start -- --data-dir ${folder}`,
    "To be a regular, import one of these souls:",
    ...regulars
      .toSorted((a, b) => interestCount(b) - interestCount(a))
      .slice(0, 3)
      .map(({ name, identity }) => `  ${name} ${identity.soulText}`),
  ].join("\n");
}

/** A regular that ignores little shows the most on its page. */
const interestCount = ({ identity }: SimulatedNara): number =>
  interestsOf(identity.personality).length;
