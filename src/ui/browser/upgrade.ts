/** Upgrades what version 0 has left in Web Storage. */
import type { PageStorage } from "./page-storage.ts";

/**
 * Moves the draft of a letter that is stored under the nara's id to `name`, unless a draft is there
 * already.
 */
export function upgradeLetterDraft(
  pageStorage: PageStorage,
  name: string,
  { naraId, friendKey }: { readonly naraId: string; readonly friendKey: string },
): void {
  const oldName = `letter-draft:${naraId}:${friendKey}`;
  const draft = pageStorage.read(oldName);
  if (draft === undefined) return;
  const isStored = pageStorage.read(name) !== undefined || pageStorage.write(name, draft);
  if (isStored) pageStorage.write(oldName, undefined);
}
