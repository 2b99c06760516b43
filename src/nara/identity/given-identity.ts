/** Creates identities from souls and names that people give, or says what is wrong with them. */
import { sha256 } from "#sha256";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import { english, type Texts } from "../base/texts.ts";
import { createIdentity, type Identity, identityNamed } from "./identity.ts";
import { isGenericName, isValidOwnName } from "./names.ts";
import { bindSoul, parseSoul } from "./soul.ts";

/** Reads a soul and its name. Refusals never contain the soul, because it is secret. */
export function identityOf(
  given: {
    readonly soul: string;
    readonly name: string;
  },
  texts: Texts = english,
): Outcome<Identity> {
  const parsed = parseSoul(given.soul);
  if (!parsed.ok) return refuse(soulError(given.soul, parsed.refusal, texts));
  const identity = identityNamed(parsed.value, given.name);
  return identity === undefined ? refuse(nameError(given.name, texts)) : accept(identity);
}

/**
 * Each name gets its own seed, so that the two naras do not share a key. The seed is mixed with the hashes
 * of both names by XOR, so a nara that takes an earlier name again gets its earlier key.
 */
export function renamedIdentity(present: Identity, name: string, texts: Texts): Outcome<Identity> {
  if (!isValidOwnName(name)) return refuse(nameError(name, texts));
  if (isGenericName(name)) return refuse(texts.host.genericName(name));
  let { seed } = present.soul;
  for (const hash of [sha256(present.name), sha256(name)])
    seed = seed.map((byte, at) => byte ^ (hash[at] ?? 0));
  return accept(createIdentity(bindSoul(seed, name), name));
}

function soulError(text: string, refusal: "not base58" | "not 40 bytes", { host }: Texts): string {
  if (text === "") return host.emptySoul;
  if (refusal === "not 40 bytes") return host.soulLength(text.length);
  return host.soulCharacter(
    [...text].find((character) => !/[1-9A-HJ-NP-Za-km-z]/.test(character)) ?? "",
  );
}

const nameError = (name: string, { host }: Texts): string => host.badName(name.slice(0, 80));
