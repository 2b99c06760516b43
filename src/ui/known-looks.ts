/**
 * A nara forgets how its neighbours look when it stops, and their next newspapers may take minutes.
 * The looks follow from the soul and the name, so this browser remembers them by public key and name.
 */
import type { NeighbourView } from "../nara/view/view.ts";
import { isCharacterKnown } from "./profile/known-character.ts";

/** Remembers the looks that are known, and fills in those that are missing. */
export type WithKnownLooks = (neighbours: readonly NeighbourView[]) => readonly NeighbourView[];

const storageKey = "nara-tab:known-looks";
export const maxKnownLooks = 100;

export const createKnownLooks = (page: {
  readonly localStorage: Pick<Storage, "getItem" | "setItem">;
}): WithKnownLooks => {
  /** The looks as JSON, because the page's store changes the objects that it gets. The newest are last. */
  let known = new Map<string, string>();
  try {
    const stored = new Map<string, string>(
      JSON.parse(page.localStorage.getItem(storageKey) ?? "[]"),
    );
    // A damaged entry must throw here, and not while the view is updated.
    for (const looks of stored.values()) JSON.parse(looks);
    known = stored;
  } catch {
    // Then the looks come with the newspapers.
  }

  const remember = (neighbours: readonly NeighbourView[]): void => {
    const added = neighbours
      .filter((one) => one.online === "ONLINE" && one.publicKey !== "" && isCharacterKnown(one))
      .slice(0, maxKnownLooks)
      .filter((one) => !known.has(keyOf(one)))
      .map((one) => [keyOf(one), looksOf(one)] as const);
    if (added.length === 0) return;
    known = new Map([...known, ...added].slice(-maxKnownLooks));
    try {
      page.localStorage.setItem(storageKey, JSON.stringify([...known]));
    } catch {
      // Then they are remembered until the page closes.
    }
  };

  return (neighbours) => {
    remember(neighbours);
    return neighbours.map((one) => {
      const looks = isCharacterKnown(one) ? undefined : known.get(keyOf(one));
      return looks === undefined ? one : { ...one, ...JSON.parse(looks) };
    });
  };
};

const keyOf = ({ publicKey, name }: NeighbourView): string => `${publicKey} ${name}`;
const looksOf = ({ id, aura, personality }: NeighbourView): string =>
  JSON.stringify({ id, aura, personality });
