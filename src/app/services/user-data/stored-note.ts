/** Keeps the stash's note in the user data too, so that it is on every device and in backups. */
import * as v from "valibot";
import { service } from "../../../nara/runtime/service.ts";
import { isReplaced, type Note } from "../../../nara/services/stash/note.ts";
import { stashService } from "../../../nara/services/stash/stash.ts";
import { collection, recordKey } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";

/**
 * The note's versions in the user data, with `savedAtMs` as the record id. Each version is a
 * separate record, so that concurrent edits on two devices both survive until the user deletes one.
 */
export const noteVersions = collection<Note>(
  "notes",
  v.object({
    text: v.string(),
    savedAtMs: v.number(),
    replaces: v.exactOptional(v.array(v.number())),
  }),
);

export const storedNoteService = service({
  name: "stored-note",
  needs: { stash: stashService, userData: userDataService },
  setup(_nara, { stash, userData }) {
    const stored = (): Note[] => userData.entries(noteVersions).map(([, version]) => version);
    stash.useStorage({
      isPersistent: () => userData.isPersistent,
      store: (versions) =>
        userData.update((transaction) => {
          // The timestamp 0 loses to every tombstone, so a confidant's stale copy cannot revive a
          // version.
          for (const version of versions) transaction.set(noteVersions, idOf(version), version, 0);
          for (const version of [...versions, ...stored()])
            if (isReplaced(version, versions)) transaction.delete(noteVersions, idOf(version));
        }),
      hasTombstone: (version) =>
        userData.records.get(recordKey(noteVersions, idOf(version)))?.value === null,
      watch: (listener) => userData.watch(noteVersions, () => listener(stored())),
    });
    return {};
  },
});

const idOf = ({ savedAtMs }: Note): string => String(savedAtMs);
