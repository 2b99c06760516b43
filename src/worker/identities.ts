/** Loads the identity that is stored in this browser, and those that were replaced. */

import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import type { Random } from "../nara/base/ports.ts";
import type { Texts } from "../nara/base/texts.ts";
import { identityOf } from "../nara/identity/given-identity.ts";
import { type Identity, mintIdentity } from "../nara/identity/identity.ts";
import type { NamedSoul, ReplacedSoul, SoulStore } from "./soul-store.ts";

/** The refusal holds what is stored, as far as it can be shown, and a sentence that says what is wrong. */
export type LoadedIdentity = Outcome<Identity, { readonly stored: string; readonly why: string }>;

/** The identity that is stored in this browser. The first time, it is minted and stored. */
export async function loadIdentity(
  store: SoulStore,
  random: Random,
  texts: Texts,
): Promise<LoadedIdentity> {
  let read = await store.read();
  let minted: Identity | undefined;
  if (read.is === "none") {
    minted = mintIdentity(random.bytes(32));
    await store.writeIfNone(namedSoulOf(minted));
    // Another tab may have stored its soul first. The stored one counts.
    read = await store.read();
  }
  if (read.is === "none") return refuse({ stored: "", why: texts.host.cannotRead });
  if (read.is === "unreadable") return refuse({ stored: read.stored, why: read.why });
  if (read.kept.soul === minted?.soulText) return accept(minted);
  const identity = identityOf(read.kept, texts);
  return identity.ok ? identity : refuse({ stored: read.kept.soul, why: identity.refusal });
}

export const namedSoulOf = ({ soulText, name }: Identity): NamedSoul => ({ soul: soulText, name });

/** How long a person can get a replaced soul back. */
const keepReplacedMs = 86_400_000;
const maxReplaced = 50;

/** The souls that were replaced in the last day or are pinned, the newest one first. Deletes all others. */
export async function recentlyReplaced(
  store: SoulStore,
  nowMs: number,
): Promise<readonly ReplacedSoul[]> {
  const isRecent = ({ replacedAtMs, isPinned }: ReplacedSoul): boolean =>
    isPinned || Math.abs(nowMs - replacedAtMs) < keepReplacedMs;
  const replaced = await store.readReplaced();
  if (!replaced.every(isRecent)) await store.changeReplaced((all) => all.filter(isRecent));
  return replaced.filter(isRecent);
}

/** Keeps a soul that `next` replaces. Refuses if an older one would have to be deleted for it. */
export async function keepReplaced(
  store: SoulStore,
  replaced: ReplacedSoul,
  next: NamedSoul,
  texts: Texts,
): Promise<Outcome<undefined>> {
  const isOther = (one: NamedSoul): boolean => !isSameSoul(one, replaced);
  const recent = await recentlyReplaced(store, replaced.replacedAtMs);
  if (recent.filter((one) => isOther(one) && !isSameSoul(one, next)).length >= maxReplaced) {
    return refuse(texts.host.tooManyReplaced(maxReplaced));
  }
  const isPinned = recent.some((soul) => soul.isPinned && !isOther(soul));
  const entry = { ...replaced, ...(isPinned && { isPinned }) };
  await store.changeReplaced((all) => [entry, ...all.filter(isOther)]);
  return accept(undefined);
}

export const isSameIdentity = (a: Identity, b: Identity): boolean =>
  isSameSoul(namedSoulOf(a), namedSoulOf(b));

export const isSameSoul = (a: NamedSoul, b: NamedSoul): boolean =>
  a.soul === b.soul && a.name === b.name;
