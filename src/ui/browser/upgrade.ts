/** Upgrades what version 0 has left in Web Storage. */
import type { PageStorage } from "./page-storage.ts";

/**
 * Moves the draft of a letter that is stored under the nara's id to `name`, unless a draft is there
 * already.
 *
 * @returns the draft, even if the storage is too full to move it
 */
export function upgradeLetterDraft(
  pageStorage: PageStorage,
  name: string,
  { naraId, friendKey }: { readonly naraId: string; readonly friendKey: string },
): string | undefined {
  const oldName = `letter-draft:${naraId}:${friendKey}`;
  const [draft, oldDraft] = [pageStorage.read(name), pageStorage.read(oldName)];
  if (oldDraft === undefined) return draft;
  const isStored = draft !== undefined || pageStorage.write(name, oldDraft);
  if (isStored) pageStorage.write(oldName, undefined);
  return draft ?? oldDraft;
}
