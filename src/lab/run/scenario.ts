/** How a run begins, and what keeps free play going. */

import type { Random } from "../../nara/base/ports.ts";
import { storesSocial } from "../../nara/trust/personality-filter.ts";
import { type LabScript, labLimits } from "../contract/script.ts";
import type { CastMember } from "./member.ts";

/** Booting naras gossip at this interval, so those that start together would do so in lockstep. */
const gossipIntervalMs = 30_000;
/** The time of the first rumour in free play, when the naras begin to swap zines. */
export const openingMs = 60_000;
const smallTalkIntervalMs = 30_000;
/** A rumour is followed until the next one, which leaves it time to spread. */
const smallTalk = ["rumour", "postcard", "tease"] as const;

/** A little more than the memory experiment's ledgers hold after its warm-up. */
const nearlyFullEvents = 205;

export function startingConditionsOf({ scenario, naraCount }: Omit<LabScript, "actions">) {
  if (scenario === undefined) return { joinIntervalMs: 0, maxEvents: labLimits.maxLedgerEvents };
  return {
    joinIntervalMs: Math.floor(gossipIntervalMs / naraCount),
    // Each pair of naras leaves a few lasting events, so such a ledger fills while one watches.
    maxEvents:
      scenario === "memory"
        ? nearlyFullEvents
        : Math.max(250, 50 * Math.round((4 * naraCount ** 2) / 50)),
  };
}

/** Stands in for the naras' users. Returns what one of them does at this second, if anything. */
export function pickSmallTalk(nowMs: number, members: readonly CastMember[], random: Random) {
  const turn = Math.floor((nowMs - openingMs) / smallTalkIntervalMs);
  const jitterMs = ((turn * 7) % 17) * 1000;
  const type = smallTalk[turn % smallTalk.length];
  if (type === undefined || nowMs !== openingMs + turn * smallTalkIntervalMs + jitterMs)
    return undefined;
  const pick = (among: readonly CastMember[]) =>
    among[Math.floor(random.fraction() * among.length)];
  // A rumour would end with a nara that ignores teases.
  const talkers = members.filter((member) =>
    storesSocial(member.instance().personality, "tease", "random"),
  );
  const speaker = pick(talkers);
  const target = pick(talkers.filter((member) => member !== speaker));
  return speaker && target && { type, speaker, target: target.name };
}
