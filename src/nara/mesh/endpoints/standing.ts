/**
 * `/standing`: whom this nara believes, the start times, restarts and uptimes that it knows, and the ids and keys of
 * those that voted for checkpoints. A newcomer asks its guides for it (docs/explanation/standing.md). The
 * reference has no such request.
 */
import { maxFrameBytes } from "../../base/limits.ts";
import { convertedType } from "../../codec/converted-type.ts";
import {
  bool,
  encodeGo,
  int64,
  list,
  omitEmpty,
  safeInt,
  struct,
  text,
} from "../../codec/go-types.ts";
import { utf8Length } from "../../codec/utf8.ts";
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
    /** These three are an `UptimeSummary`. */
    uptime: omitEmpty(safeInt),
    uptime_until: omitEmpty(int64),
    is_up: omitEmpty(bool),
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
    uptime:
      wire.uptime_until > 0n
        ? { uptimeS: wire.uptime, untilNs: wire.uptime_until, isUp: wire.is_up }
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
    uptime: ours.uptime?.uptimeS ?? 0,
    uptime_until: ours.uptime?.untilNs ?? 0n,
    is_up: ours.uptime?.isUp ?? false,
  }),
);

export const standingAnswer = struct({ naras: list(guideEntry) });

/** Bytes of all entries in one answer, with their commas. About 800 usual ones fit, and 200 of the longest. */
const maxEntriesBytes = maxFrameBytes - 100;

export const standingEndpoint = (parts: EndpointParts): Endpoint => ({
  path: "/standing",
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "measured",
  answer: () => jsonAnswer(standingAnswer, { naras: firstThatFit(guideEntries(parts)) }),
});

function firstThatFit(entries: readonly GuideEntry[]): readonly GuideEntry[] {
  let bytes = 0;
  for (const [index, entry] of entries.entries()) {
    bytes += utf8Length(encodeGo(guideEntry, entry)) + 1;
    if (bytes > maxEntriesBytes) return entries.slice(0, index);
  }
  return entries;
}

/**
 * The neighbours, and the voters of all checkpoints. Voters may have left, but without their ids and keys
 * nobody could verify the checkpoints. Naras with standing come first, then those that were online for longest.
 */
function guideEntries({
  me,
  keyring,
  ledger,
  standing,
  neighbours,
  lifeOf,
  uptimes,
}: EndpointParts): readonly GuideEntry[] {
  const neighbourNames = [me, ...neighbours()].map(({ name }) => name);
  // After a restart of the server, visitors that have not come back are no neighbours.
  const namesWithUptime = uptimes.names().filter((name) => uptimes.summaryOf(name) !== undefined);
  const pinned = [...new Set([...neighbourNames, ...namesWithUptime])].flatMap((name) => {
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
  const withId = pinned.filter(({ id }) => id !== "");
  const byKey = new Map([...pinned, ...voters, ...withId].map((nara) => [nara.publicKey, nara]));
  const lifeAndUptimeByKey = new Map(
    pinned.map(({ name, publicKey }) => [
      publicKey,
      { life: lifeOf(name), uptime: uptimes.summaryOf(name) },
    ]),
  );
  const ownKeys = standing.ownKeys();
  const minutesOf = (publicKey: string) => standing.acquaintanceWithKey(publicKey).onlineMinutes;
  const others = [...byKey.keys()].sort((one, other) => minutesOf(other) - minutesOf(one));
  return [...new Set([...ownKeys, ...others])].map((publicKey) => {
    const { name, id } = byKey.get(publicKey) ?? { name: "", id: "" };
    return {
      name,
      id,
      publicKey,
      isIdPinned: keyring.keyOfId(id) === publicKey,
      ...lifeAndUptimeByKey.get(publicKey),
      // `ownKeys` gets new neighbours only once a minute.
      hasStanding: ownKeys.has(publicKey) || standing.trustsEverybody(),
      ...standing.acquaintanceWithKey(publicKey),
    };
  });
}
