/** Makes a whole server one closed village (`--private`). */

import pLimit from "p-limit";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { encodeVillageCode } from "../../tunnel/village-code.ts";
import {
  type ClosedVillagesDeps,
  type Member,
  newSecret,
  openClosedVillages,
} from "../store/closed-villages.ts";
import { expire, lasts, nameRowSchema } from "../store/name-row.ts";
import { decodeJson, StoreError } from "../store/store.ts";
import { tables } from "../store/tables.ts";
/**
 * At the first private start, makes all existing users members, and returns the code of the keeper's link.
 * The village is written last, so that an interrupted start is repeated.
 *
 * @throws {StoreError}
 */
export async function openPrivateVillage(deps: ClosedVillagesDeps): Promise<string | undefined> {
  const closedVillages = openClosedVillages(deps);
  if (await closedVillages.read(firstVillage)) return undefined;
  const users: Omit<Member, "joinedAtMs">[] = [];
  for await (const { key: name, value } of deps.store.table(tables.naras).scan()) {
    const stored = decodeJson(nameRowSchema, value);
    const row = stored && expire(stored, msOf(deps.clock.nowNs()));
    const isUser = row && lasts(row, "registered", "housed") && !row.appearance?.character;
    if (isUser && row.key !== undefined) users.push({ name, key: row.key, isKeeper: false });
  }
  const results = await pLimit(100).map(users, (user) =>
    closedVillages.addMember(firstVillage, user),
  );
  const token = newSecret();
  const isEnrolled = results.every((result) => result === "stored" || result === "exists");
  const created = isEnrolled && (await closedVillages.create(firstVillage, "", token));
  // In a cluster, another server may have been first.
  if (created === "exists") return undefined;
  if (created !== "stored") throw new StoreError("the private village cannot be stored");
  return encodeVillageCode(firstVillage, token);
}
