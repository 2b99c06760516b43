/**
 * `/standing`: whom this nara believes, the start times and restarts that it knows, and the ids and keys of
 * those that voted for checkpoints. A newcomer asks its guides for it (docs/decisions/standing.md). The
 * reference has no such request.
 */
import { convertedType } from "../../codec/converted-type.ts";
import { bool, list, safeInt, struct, text } from "../../codec/go-types.ts";
import { jsonAnswer } from "../wire/answers.ts";
import type { Endpoint, EndpointParts, GuideEntry } from "./endpoint.ts";

const guideEntry = convertedType(
  struct({
    name: text,
    id: text,
    is_id_pinned: bool,
    /** Base64. */
    public_key: text,
    has_standing: bool,
    known_minutes: safeInt,
    online_minutes: safeInt,
    /** Unix seconds; 0 if it is unknown. */
    start_time: safeInt,
    restarts: safeInt,
    last_restart: safeInt,
  }),
  (wire): GuideEntry => ({
    name: wire.name,
    id: wire.id,
    isIdPinned: wire.is_id_pinned,
    publicKey: wire.public_key,
    hasStanding: wire.has_standing,
    knownMinutes: wire.known_minutes,
    onlineMinutes: wire.online_minutes,
    life:
      wire.start_time > 0
        ? { startTimeS: wire.start_time, restarts: wire.restarts, lastRestartS: wire.last_restart }
        : undefined,
  }),
  (ours) => ({
    name: ours.name,
    id: ours.id,
    is_id_pinned: ours.isIdPinned,
    public_key: ours.publicKey,
    has_standing: ours.hasStanding,
    known_minutes: ours.knownMinutes,
    online_minutes: ours.onlineMinutes,
    start_time: ours.life?.startTimeS ?? 0,
    restarts: ours.life?.restarts ?? 0,
    last_restart: ours.life?.lastRestartS ?? 0,
  }),
);

export const standingAnswer = struct({ naras: list(guideEntry) });

/** Naras in one answer. Twice the largest planned network (500 naras), because some have left. */
export const maxGuideEntries = 1000;
/** Names and ids have up to 256 bytes. The rest of an entry has 290, and most have less in all. */
export const maxStandingBytes = 512 * 1024;

export const standingEndpoint = (parts: EndpointParts): Endpoint => ({
  path: "/standing",
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "measured",
  answer: () =>
    jsonAnswer(standingAnswer, { naras: guideEntries(parts).slice(0, maxGuideEntries) }),
});

/**
 * Those with standing come first, then the voters of all checkpoints, then the neighbours. Voters
 * may have left, but without their ids and keys nobody could verify the checkpoints.
 */
function guideEntries({
  me,
  keyring,
  ledger,
  standing,
  neighbours,
  lifeOf,
}: EndpointParts): readonly GuideEntry[] {
  const met = [me, ...neighbours()].flatMap(({ name }) => {
    const publicKey = keyring.keyOfMainName(name);
    return publicKey === undefined ? [] : [{ name, id: keyring.idOf(name), publicKey }];
  });
  const voterIds = new Set(
    ledger.ofKind("checkpoint").flatMap(({ payload }) => payload.voter_ids ?? []),
  );
  const voters = [...voterIds].flatMap((id) =>
    keyring.ownersOfId(id).map((owner) => ({ ...owner, id })),
  );
  // Ids of neighbours are pinned, so they replace those that were only claimed.
  const withId = met.filter(({ id }) => id !== "");
  const byKey = new Map([...met, ...voters, ...withId].map((nara) => [nara.publicKey, nara]));
  const lives = new Map(met.map(({ name, publicKey }) => [publicKey, lifeOf(name)]));
  const ownKeys = standing.ownKeys();
  return [...new Set([...ownKeys, ...byKey.keys()])].map((publicKey) => {
    const { name, id } = byKey.get(publicKey) ?? { name: "", id: "" };
    return {
      name,
      id,
      publicKey,
      isIdPinned: keyring.keyOfId(id) === publicKey,
      life: lives.get(publicKey),
      hasStanding: ownKeys.has(publicKey),
      ...standing.acquaintanceWithKey(publicKey),
    };
  });
}
