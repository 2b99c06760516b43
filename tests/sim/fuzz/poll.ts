/** A custom service for the fuzzer: a poll in which each nara can change its vote. */

import type { Schedule } from "../../../src/lab/faults/schedule.ts";
import type { Random } from "../../../src/nara/base/ports.ts";
import { struct, text } from "../../../src/nara/codec/go-types.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { type Service, service } from "../../../src/nara/runtime/service.ts";
import { storedEvent } from "../../../src/nara/runtime/stored-event.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import type { Judge } from "../judge.ts";

const vote = storedEvent("poll:vote", struct({ poll: text, choice: text }), {
  replaces: ({ poll }) => poll,
});
const pollService = service({ name: "poll", events: [vote], setup: () => ({}) });

const shareOfVoters = 0.7;
const pollCount = 3;

/** Returns the services of each nara. Only some run the poll, and perhaps no resident does. */
export const pollServicesIn =
  ({ hasPoll, seed }: Schedule) =>
  (name: string): readonly Service[] =>
    hasPoll && createSeededRandom(`poll ${seed} ${name}`).fraction() < shareOfVoters
      ? [pollService]
      : [];

/** Fails harmlessly if the nara does not run the poll, or has no mesh. */
export function castVote(nara: Nara, random: Random, judge: Judge): void {
  const poll = `poll ${Math.floor(random.fraction() * pollCount)}`;
  const choice = random.fraction() < 0.5 ? "yes" : "no";
  judge.checkOwnServiceEvent(nara, poll, nara.runtime.emit(vote, { poll, choice }));
}
