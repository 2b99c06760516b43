/** What neighbours think of naras. Guides are asked, and the opinions of all others are guessed. */
import type { Guide } from "../base/mesh-transport.ts";
import type { Clock } from "../base/ports.ts";
import { waitAtMost } from "../base/wait-at-most.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { Personality } from "../identity/looks.ts";
import type { MeshClient } from "../mesh/client.ts";
import { cloutAnswer } from "../mesh/endpoints/resident-endpoints.ts";
import { expectedClout } from "../projections/clout.ts";
import { keepsSocial, remembers, remembersPostcards } from "../trust/personality-filter.ts";

/** Points of clout by name. */
export type Scores = ReadonlyMap<string, number>;
/** The answers of guides, by the name of the guide. */
export type ScoresByGuide = ReadonlyMap<string, Scores>;

export interface GuideOpinionsParts {
  readonly clock: Pick<Clock, "after">;
  readonly mesh: {
    readonly client: Pick<MeshClient, "askGuide">;
    guides(): readonly Guide[];
  };
}

/** A person waits for the answers. Later ones are used the next time. */
const maxWaitMs = 1500;

/**
 * Returns a function that asks the guides among the given names. It resolves with the latest answer of
 * each guide.
 */
export function createGuideOpinions({ clock, mesh }: GuideOpinionsParts) {
  const answers = new Map<string, Scores>();
  const ask = async ({ name }: Guide): Promise<void> => {
    const answer = await mesh.client.askGuide(name, "/clout", cloutAnswer);
    if (answer.ok)
      answers.set(name, new Map(answer.value.naras?.map((one) => [one.name, one.points])));
    else answers.delete(name);
  };
  return async (names: readonly string[]): Promise<ScoresByGuide> => {
    const asked = mesh.guides().filter(({ name }) => names.includes(name));
    await waitAtMost(clock, maxWaitMs, Promise.all(asked.map(ask)));
    return answers;
  };
}

/** The clout that a neighbour probably gives, without the events that its personality ignores. */
export function cloutAccordingTo(
  personality: Personality,
  events: readonly SyncEvent[],
  nowS: number,
): Scores {
  const remembered = events.filter((event) => remembers(personality, event));
  return expectedClout(remembered, personality, nowS);
}

/**
 * A nara guesses the opinions of others from its own memories. The guess is much too low if its
 * personality ignores postcards, or the usual teases, which have the reason "random".
 */
export const canGuessOpinions = (personality: Personality): boolean =>
  remembersPostcards(personality) && keepsSocial(personality, "tease", "random");
