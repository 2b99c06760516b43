/** Makes a whole server one closed village (`--private`). */

import pLimit from "p-limit";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { encodeVillageCode } from "../../shared/village-code.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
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
 * Applies `--private` to the store. At the first private start, makes all existing users members, and
 * returns the code of the keeper's link. The village is written last, so that an interrupted start is repeated.
 *
 * @throws {StoreError}
 */
export async function applyPrivacy(
  deps: ClosedVillagesDeps,
  options: { readonly private: boolean; readonly isPrivacyExplicit: boolean },
): Promise<Result<string | undefined>> {
  const closedVillages = openClosedVillages(deps);
  const wasPrivate = (await closedVillages.read(firstVillage)) !== undefined;
  if (wasPrivate === options.private) return ok(undefined);
  if (wasPrivate && !options.isPrivacyExplicit)
    return err(
      "this server is private, so pass `--private`. To open it and its postcards to everybody, pass `--private=off`",
    );
  if (wasPrivate) return closedVillages.delete(firstVillage).then(() => ok(undefined));
  if ((await deps.store.table(tables.closedVillages).list("")).length > 0)
    return err(
      "`--private` would merge this server's closed villages with everybody else. Close them first, or use another data folder",
    );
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
  if (created === "exists") return ok(undefined);
  if (created !== "stored") throw new StoreError("the private village cannot be stored");
  return ok(encodeVillageCode(firstVillage, token));
}
