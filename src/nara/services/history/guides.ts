/**
 * Asks the guides of this nara about all naras that they know: their keys and lives, and whom they trust. Guides
 * are the residents of its server (docs/explanation/trust-and-life.md).
 *
 * Most of those naras have left long ago, and their lives do not change. So only one guide is asked for all of
 * them, and only once. All other questions are about those that were seen lately.
 */

import { msOf } from "../../base/nanoseconds.ts";
import type { Guide } from "../../base/ports.ts";
import { shuffled } from "../../base/random.ts";
import { acquaintancesAnswer } from "../../mesh/endpoints/resident-endpoints.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { type Acquaintance, medianEntries, pinAcquaintance } from "../../trust/acquaintances.ts";

/** Their median is right if one of them has missed something. */
const askedGuides = 3;
/** Names in one question. More may not fit into its query (mesh/wire/protocol.ts). */
const namesAskedFirst = 10;
/** A life still changes for some minutes after its last evidence, and clocks differ. */
const seenLatelyMs = 1_800_000;
/** Observers that have met a nara at about the same time differ by less. */
const sameStartWithinMs = 60_000;

export function createGuideClient(nara: ServiceContext) {
  const { me, keyring, lives, mesh, trust } = nara;
  const others = (): readonly Guide[] => mesh.guides().filter(({ name }) => name !== me.name);

  /** The addresses that the relay has named. They are kept, because the relay limits lookups. */
  const addresses = new Map<string, string>();

  /** Asks the relay for the address of a guide. A howdy or an old hey_there may have brought another one. */
  const find = async ({ name, publicKey }: Guide): Promise<void> => {
    if (addresses.has(name) && addresses.get(name) === mesh.peers.addressesOf(name)[0]) return;
    const hint = (await mesh.hints(name)).find(
      (other) => other.name === name && other.publicKey === publicKey,
    );
    if (hint === undefined) return;
    addresses.set(name, hint.meshIp);
    mesh.peers.setProven(name, hint.meshIp);
  };

  const pinAll = (): void => {
    for (const guide of others()) {
      keyring.pinFromServer(guide);
      void find(guide);
    }
  };

  /** The names in the last answers; undefined before the first. */
  let listed: ReadonlySet<string> | undefined;

  /** When the last question was sent whose answer left out nothing new, Unix ms; undefined before it. */
  let informedAtMs: number | undefined;

  /** Some of the naras that are online, and that the last answers have left out. */
  const queryForUnlisted = (): string => {
    const isUnlisted = (name: string): boolean =>
      listed?.has(name) === false && lives.lifeOf(name).online === "ONLINE";
    const names = shuffled(lives.names().filter(isUnlisted), nara.random);
    const first = names.slice(0, namesAskedFirst).map(encodeURIComponent).join();
    return first && `first=${first}`;
  };

  const ask = async (guide: Guide, query: string): Promise<readonly Acquaintance[]> => {
    await find(guide);
    const answer = await mesh.client.askGuide(
      guide.name,
      "/acquaintances",
      acquaintancesAnswer,
      query,
    );
    const naras = (answer.ok && answer.value.naras) || [];
    // A signed answer does not name its request. Only an answer to this one lists the guide itself.
    return naras.some(({ publicKey }) => publicKey === guide.publicKey) ? naras : [];
  };

  /** A guide only learns of a past that it has not seen. */
  const isNews = ({ name, publicKey, life: { startMs } }: Acquaintance): boolean => {
    if (trust.policy().adoptsAllLives) return true;
    const ownStartMs = lives.lifeOf(name).startTimeS * 1000 || Infinity;
    const isSameNara = (keyring.keyOf(name) ?? publicKey) === publicKey;
    return isSameNara && startMs > 0 && startMs < ownStartMs - sameStartWithinMs;
  };

  const fetchAcquaintances = async (): Promise<void> => {
    const asked = shuffled(others(), nara.random).slice(0, askedGuides);
    const query = queryForUnlisted();
    const nowMs = msOf(nara.clock.nowNs());
    const since = `since=${Math.min(informedAtMs ?? nowMs, nowMs) - seenLatelyMs}`;
    const lately = query === "" ? since : `${query}&${since}`;
    const answers = await Promise.all(
      asked.map((guide, at) => ask(guide, at === 0 && informedAtMs === undefined ? query : lately)),
    );
    if (answers[0]?.length) informedAtMs = nowMs;
    const entries = medianEntries(answers.flat());
    if (entries.length === 0) return;
    listed = new Set(entries.map(({ name }) => name));
    trust.setRecommended(entries.filter(({ isTrusted }) => isTrusted));
    for (const entry of entries.filter(isNews)) {
      if (pinAcquaintance(keyring, entry)) lives.takeFromGuides(entry.name, entry.life);
    }
  };

  let unchecked: ReadonlySet<string> | undefined;
  return {
    /** Pins the keys that the relay has named for the guides, and looks up their addresses. */
    pinAll,
    fetchAcquaintances,
    startCheckingNames(): void {
      unchecked = checkNewNames(nara, (name) => listed?.has(name) === true);
    },
    /** False until the relay has said to whom the name belongs. */
    isChecked: (name: string) => !unchecked?.has(name),
  };
}

/** As many as the relay lists (docs/reference/tunnel.md §5). */
const namesPerQuestion = 16;
/** The first pause lets the names of one wave of howdys go into one question. */
const checkDelayMs = { gathering: 500, afterFailure: 5000 };

/**
 * A name belongs to one key on the whole server, but a nara hears only its own village. So it asks the relay about
 * each name that it meets. If the name belongs to another key, it pins that one, and so forgets the impostor.
 *
 * @param isListed whether the guides list this name. They list only those that they have checked
 * @returns the names that are not checked yet
 */
function checkNewNames(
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
    if (owners === undefined) return void nara.after(checkDelayMs.afterFailure, () => void ask());
    for (const owner of owners) if (names.includes(owner.name)) keyring.pinFromServer(owner);
    for (const name of names) unchecked.delete(name);
    isAsking = unchecked.size > 0;
    if (isAsking) nara.after(0, () => void ask());
  };

  keyring.onKeyForgotten((name) => unchecked.delete(name));
  keyring.onKeyPinned(({ name }) => {
    if (isListed(name)) return;
    unchecked.add(name);
    if (!isAsking) nara.after(checkDelayMs.gathering, () => void ask());
    isAsking = true;
  });
  return unchecked;
}
