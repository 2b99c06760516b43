/**
 * Compares the identities that are derived from names, hosts, fingerprints and souls with the Go
 * reference (docs/reference/protocol/identity.md §1–§5).
 */
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import { expect } from "vitest";
import { auraOf } from "../../src/nara/identity/aura.ts";
import { flairOf } from "../../src/nara/identity/flair.ts";
import { noBadges } from "../../src/nara/identity/host.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { isGenericName, nameFromSeed } from "../../src/nara/identity/names.ts";
import { formatSoul, mintSoulWithGeneratedName, parseSoul } from "../../src/nara/identity/soul.ts";
import { mintSoul } from "../../src/nara/testing/mint-soul.ts";
import { publicKeyText, signText } from "./signing.ts";
import { coverSections, testCases, vectors } from "./support.ts";

const file = "souls.json";

interface SoulResolutionCase {
  readonly nameArg: string;
  readonly soulArg: string;
  readonly hostname: string;
  readonly name: string;
  readonly soul: string;
  readonly id: string;
  readonly bondValid: boolean;
  readonly native: boolean;
}

interface NamedSoulVector {
  readonly kind: string;
  readonly name: string;
  readonly soul: string;
  readonly fingerprintHex: string;
  readonly seedHex: string;
  readonly tagHex: string;
  readonly id: string;
  readonly bondValid: boolean;
  readonly nameFromSeed: string;
  readonly gemstone: string;
  readonly personality: { Agreeableness: number; Sociability: number; Chill: number };
  readonly publicKey: string;
  readonly signatureOfName: string;
  readonly flairElsewhereNoTrend: string;
  readonly auras: readonly { primary: string; secondary: string; uptime: number }[];
}

coverSections(file, {
  resolutions: (cases: readonly SoulResolutionCase[]) => testCases(cases, checkResolution),
  souls: (cases: readonly NamedSoulVector[]) => testCases(cases, checkSoul),
});

/**
 * Checks how the name and soul are resolved: from the reference's command-line options, or else
 * from its machine.
 */
function checkResolution({ nameArg, soulArg, hostname, ...expected }: SoulResolutionCase): void {
  const fingerprint = hexToBytes(vectors<{ fingerprintHex: string }>(file).fingerprintHex);
  const wantedName = nameArg || hostname;
  const isGeneric = isGenericName(wantedName);
  const minted = formatSoul(
    isGeneric ? mintSoulWithGeneratedName(fingerprint) : mintSoul(fingerprint, wantedName),
  );
  const soul = parseSoul(soulArg || minted);
  if (!soul.ok) {
    // With a malformed soul, the reference runs without an id, while this port rejects the soul.
    expect(expected.id).toBe("");
    return;
  }
  const made = createIdentity(soul.value, isGeneric ? nameFromSeed(soul.value.seed) : wantedName);
  const { name, soulText, id, bondValid } = made;
  const native = soulText === minted;
  expect({ name, soul: soulText, id, bondValid, native }).toEqual(expected);
}

function checkSoul(vector: NamedSoulVector): void {
  const { name } = vector;
  const parsed = parseSoul(vector.soul);
  if (!parsed.ok) {
    throw new Error(`${vector.soul}: ${parsed.error}`);
  }
  const soul = parsed.value;
  expect(bytesToHex(soul.seed)).toBe(vector.seedHex);
  expect(bytesToHex(soul.tag)).toBe(vector.tagHex);
  const fingerprint = hexToBytes(vector.fingerprintHex);
  if (vector.kind === "generated") {
    expect(mintSoulWithGeneratedName(fingerprint)).toEqual(soul);
  } else if (vector.kind === "custom") {
    expect(mintSoul(fingerprint, name)).toEqual(soul);
  }
  expect(nameFromSeed(soul.seed)).toBe(vector.nameFromSeed);
  expect(publicKeyText(soul.seed)).toBe(vector.publicKey);
  expect(signText(soul.seed, name)).toBe(vector.signatureOfName);

  const identity = createIdentity(soul, name);
  const { Agreeableness, Sociability, Chill } = vector.personality;
  expect(identity).toMatchObject({
    soulText: vector.soul,
    id: vector.id,
    bondValid: vector.bondValid,
    gemstone: vector.gemstone,
    personality: { agreeableness: Agreeableness, sociability: Sociability, chill: Chill },
  });
  expect(flairOf({ ...identity, ...elsewhere(name) })).toBe(vector.flairElsewhereNoTrend);
  for (const { uptime, primary, secondary } of vector.auras) {
    expect({ uptime, ...auraOf({ ...identity, uptimeS: uptime }) }).toEqual({
      uptime,
      primary,
      secondary,
    });
  }
}

/** Returns neutral flair inputs, which add no badges. */
function elsewhere(name: string) {
  return {
    host: { ...noBadges, hostname: `not-${name}` },
    trend: "",
    trendEmoji: "",
    self: { startTimeS: 0, restarts: 0, lastSeenS: 86_400, lastRestartS: 0 },
    peers: [],
    isInMyBarrio: () => false,
    chattiness: 50,
    loadAvg: 0.5,
  };
}
