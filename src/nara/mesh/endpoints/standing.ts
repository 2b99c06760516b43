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
/** Names and ids have up to 256 bytes. The rest of an entry has 270, and most have less in all. */
export const maxStandingBytes = 512 * 1024;

export const standingEndpoint = ({
  guideEntries,
}: Pick<EndpointParts, "guideEntries">): Endpoint => ({
  path: "/standing",
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "measured",
  answer: () => jsonAnswer(standingAnswer, { naras: guideEntries().slice(0, maxGuideEntries) }),
});
