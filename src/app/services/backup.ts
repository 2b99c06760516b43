/** Exports all user data for a backup file, and imports it again. */

import * as v from "valibot";
import { err, ok } from "../../nara/base/result.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { service } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import { type DataRecord, recordKey, recordSchema } from "../user-data/records.ts";
import { type UserData, userDataService } from "../user-data/user-data.ts";
import { preferences } from "./user-data/preferences.ts";

const snapshotSchema = v.object({ owner: v.string(), records: v.array(recordSchema) });

/**
 * Parses an export, and checks that it belongs to the nara with `publicKey`. Does not need a
 * running nara.
 */
export function parseSnapshot(json: string, publicKey: string) {
  const snapshot = parseJsonAs(snapshotSchema, json);
  if (snapshot === undefined) return err({ code: "damaged-backup" });
  return snapshot.owner === publicKey ? ok(snapshot) : err({ code: "foreign-backup" });
}

/** Returns the nickname among the records of an export, if there is one. */
export function findNickname(records: readonly DataRecord[]): string | undefined {
  const record = records.find(({ key }) => key === recordKey(preferences, "nickname"));
  const parsed = v.safeParse(preferences.schema, record?.value);
  return parsed.success ? parsed.output.nickname : undefined;
}

/** Exports the user data of the nara with `publicKey`. Does not need a running nara. */
export const exportSnapshot = (userData: UserData, publicKey: string) =>
  userData.transact(() => {
    const records = [...userData.records.keys()].sort().map((key) => userData.records.get(key));
    return ok(JSON.stringify({ owner: publicKey, records }));
  });

export const backupService = service({
  name: "backup",
  needs: { userData: userDataService },
  setup(nara, { userData }) {
    const { me } = nara;

    const exportUserData = () => exportSnapshot(userData, me.publicKey);

    const importUserData = (json: string) => {
      const parsed = parseSnapshot(json, me.publicKey);
      return parsed.ok ? userData.merge(parsed.value.records) : parsed;
    };

    return {
      commands: {
        /**
         * Returns the user data as one line of unencrypted JSON, without the soul. The output is
         * deterministic.
         */
        exportUserData: command({ takes: [], sends: false, onlyReads: true, run: exportUserData }),
        /**
         * Merges an export into the user data. The newer record wins, so an old export never undoes
         * a later change.
         */
        importUserData: command({ takes: [v.string()], sends: false, run: importUserData }),
      },
    };
  },
});
