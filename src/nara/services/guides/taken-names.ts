/**
 * A name belongs to one key on the whole server, but a nara hears only its own village. So it asks the relay about
 * each name that it meets. If the name belongs to another key, it pins that one, and so forgets the impostor.
 */
import type { ServiceContext } from "../../runtime/service.ts";

/** As many as the relay lists (docs/reference/tunnel.md §5). */
const namesPerQuestion = 16;
/** The first pause lets the names of one wave of howdys go into one question. */
const pauseMs = { gathering: 500, afterFailure: 5000 };

/**
 * @param isListed whether the guides list this name. They list only those that they have checked
 * @returns the names that are not checked yet
 */
export function checkNewNames(
  nara: ServiceContext,
  isListed: (name: string) => boolean,
): ReadonlySet<string> {
  const { keyring, mesh } = nara;
  const { findOwners } = mesh;
  const unchecked = new Set<string>();
  if (findOwners === undefined) return unchecked;
  let isAsking = false;

  const ask = async (): Promise<void> => {
    const names = [...unchecked].slice(0, namesPerQuestion);
    const owners = names.length === 0 ? [] : await findOwners(names);
    if (owners === undefined) return void nara.after(pauseMs.afterFailure, () => void ask());
    for (const owner of owners) if (names.includes(owner.name)) keyring.pinFromServer(owner);
    for (const name of names) unchecked.delete(name);
    isAsking = unchecked.size > 0;
    if (isAsking) nara.after(0, () => void ask());
  };

  keyring.onKeyForgotten((name) => unchecked.delete(name));
  keyring.onKeyPinned(({ name }) => {
    if (isListed(name)) return;
    unchecked.add(name);
    if (!isAsking) nara.after(pauseMs.gathering, () => void ask());
    isAsking = true;
  });
  return unchecked;
}
