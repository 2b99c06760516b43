/** The methods of the server API (server-api.ts) for closed villages, and for moving between villages. */

import * as v from "valibot";
import { keySchema, textBy } from "../../nara/base/schemas.ts";
import { appearanceEntries } from "../../nara/identity/appearance-schema.ts";
import { timeSchema } from "./schemas.ts";

/** A private server has no such limit. */
export const maxMembers = 100;

const text = (maxLength: number) => v.pipe(v.string(), v.maxLength(maxLength));
const nara = v.object({ name: textBy("named"), key: keySchema });
const code = v.object({ code: text(64) });

const memberSchema = v.object({
  ...nara.entries,
  nickname: textBy("subject"),
  /** Absent until the residents have met the member. */
  appearance: v.optional(v.object(appearanceEntries)),
  /** The beginning of the day (UTC). */
  joinedAtMs: timeSchema,
  isKeeper: v.boolean(),
});

/** A copy of a kept postcard, which outlasts its event. */
export const pinnedSchema = v.object({
  id: v.string(),
  from: nara,
  message: textBy("from"),
  atMs: timeSchema,
});

const villageSchema = v.object({
  number: v.number(),
  name: v.string(),
  /** Whether the village is a whole server, which has no other. */
  isPrivate: v.boolean(),
  /** Keepers first, and then by the day of joining. On a large private server, only keepers and the newest. */
  members: v.array(memberSchema),
  memberCount: v.number(),
  pinned: v.nullable(pinnedSchema),
  /** Only keepers get the code of the link, and the reports. */
  code: v.nullable(v.string()),
  reports: v.array(
    v.object({
      id: v.string(),
      atMs: timeSchema,
      reporter: nara,
      reported: nara,
      isProven: v.boolean(),
      text: textBy("reported"),
      comment: textBy("reporter"),
    }),
  ),
});
export type ClosedVillage = v.InferOutput<typeof villageSchema>;

/** What a keeper can do. The author of the pinned postcard can unpin it too. */
export const keeperActionSchema = v.variant("type", [
  v.object({ type: v.literal("rename"), name: text(2000) }),
  v.object({ type: v.literal("replace-link") }),
  /** Also replaces the link. */
  v.object({ type: v.literal("remove"), key: keySchema }),
  v.object({ type: v.literal("make-keeper"), key: keySchema }),
  /** `signedEvent` is a member's kept postcard in its wire format. */
  v.object({ type: v.literal("pin"), signedEvent: text(16_384) }),
  v.object({ type: v.literal("unpin") }),
  v.object({ type: v.literal("dismiss-report"), id: text(64) }),
  v.object({ type: v.literal("close") }),
]);
export type KeeperAction = v.InferOutput<typeof keeperActionSchema>;

/**
 * | refusal | meaning |
 * |---|---|
 * | dead-link | the link has been replaced, or its village closed |
 * | village-full | the village has no room |
 * | last-keeper | the caller would leave other members without a keeper |
 * | not-keeper | only a keeper may do that |
 * | not-member | the nara concerned is no member |
 * | not-open | the friend does not live in an open village |
 * | founding-limit | the caller's key or address has founded too many villages today |
 */
export const villageRefusals = [
  "dead-link",
  "village-full",
  "last-keeper",
  "not-keeper",
  "not-member",
  "not-open",
  "founding-limit",
] as const;
export type VillageRefusal = (typeof villageRefusals)[number];
const outcome = v.picklist(["done", ...villageRefusals]);
export type VillageOutcome = v.InferOutput<typeof outcome>;

/** After a method has moved the caller, the server closes its tunnel with `movedReason`. */
export const villageMethods = {
  /**
   * Returns the caller's village, or null if that is an open one. `former` is the number of the closed
   * village that the caller remembers.
   */
  "village.read": {
    params: v.object({ former: v.optional(v.number()) }),
    result: v.object({ village: v.nullable(villageSchema), isFormerClosed: v.boolean() }),
  },
  /** Founds a village, and moves the caller there as its keeper. */
  "village.found": { params: v.object({ name: text(2000) }), result: outcome },
  /** Describes the village behind a link, or returns null if the link does not work. */
  "village.inspect": {
    params: code,
    result: v.nullable(
      v.object({ name: v.string(), memberCount: v.number(), isHome: v.boolean() }),
    ),
  },
  "village.join": { params: code, result: outcome },
  /** Moves the caller to an open village: that of the nara `near`, or else any. */
  "village.move": { params: v.object({ near: v.optional(text(255)) }), result: outcome },
  "village.manage": { params: keeperActionSchema, result: outcome },
};
