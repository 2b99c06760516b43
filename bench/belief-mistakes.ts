/** Finds out what naras believe wrongly about each other, over their web APIs. */
import * as v from "valibot";

/** When a nara was present, in Unix seconds. */
export interface Presence {
  readonly sinceS: number;
  /** When it started for the first time, and how often it has come back. Undefined during its first stay. */
  readonly earlier?: { readonly bornS: number; readonly restarts: number } | undefined;
  /** Undefined while it is present. */
  readonly untilS: number | undefined;
}

export interface Mistakes {
  /** Number of compared beliefs: one for each pair of naras and minute. */
  beliefs: number;
  readonly counts: {
    "online, but it has left": number;
    "not online, but it is here": number;
    "missing, but it said chau": number;
    "restarts that never happened": number;
    "missed restarts": number;
    "unknown start after ten minutes": number;
    "wrong start (by more than a minute)": number;
    "wrong uptime (by more than a minute)": number;
  };
  /** `alice about bob: online, but it has left`, with the number of minutes. */
  readonly examples: Map<string, number>;
}

export const noMistakes = (): Mistakes => ({
  beliefs: 0,
  counts: {
    "online, but it has left": 0,
    "not online, but it is here": 0,
    "missing, but it said chau": 0,
    "restarts that never happened": 0,
    "missed restarts": 0,
    "unknown start after ten minutes": 0,
    "wrong start (by more than a minute)": 0,
    "wrong uptime (by more than a minute)": 0,
  },
  examples: new Map(),
});

/** News needs some time. Two minutes are the goal (one sign of life may be late). */
const graceS = 120;
const tenMinutesS = 600;
const toleranceS = 60;

const answer = v.object({
  server: v.string(),
  naras: v.array(
    v.object({
      Name: v.string(),
      Online: v.string(),
      StartTime: v.number(),
      LastRestart: v.number(),
      Restarts: v.number(),
    }),
  ),
});
const uptimeAnswer = v.object({ total_uptime: v.number() });
type Belief = v.InferOutput<typeof answer>["naras"][number] & { readonly uptimeS: number };

/** What one nara believes about each nara that it lists. */
async function fetchBeliefs(api: string): Promise<{ server: string; naras: readonly Belief[] }> {
  const get = async (path: string): Promise<unknown> => (await fetch(`${api}${path}`)).json();
  const { server, naras } = v.parse(answer, await get("/narae.json"));
  const beliefs: Belief[] = [];
  for (const listed of naras) {
    const uptime = await get(`/api/inspector/uptime/${encodeURIComponent(listed.Name)}`);
    beliefs.push({ ...listed, uptimeS: v.parse(uptimeAnswer, uptime).total_uptime });
  }
  return { server, naras: beliefs };
}

/**
 * Asks all naras with these web APIs, and counts their mistakes. Each of them counts as present since
 * the start that it remembers, so they must never have restarted.
 *
 * @param knownAfterS start times and uptimes are checked for naras of this age
 */
export async function compareBeliefs(
  apis: readonly string[],
  presences: Map<string, Presence>,
  mistakes: Mistakes,
  knownAfterS = tenMinutesS,
): Promise<void> {
  const answers = await Promise.all(apis.map(fetchBeliefs));
  for (const { server, naras } of answers) {
    const own = naras.find(({ Name }) => Name === server);
    if (own !== undefined) presences.set(server, { sinceS: own.LastRestart, untilS: undefined });
  }
  const nowS = Date.now() / 1000;
  for (const { server, naras } of answers) {
    const beliefs = new Map(naras.map((belief) => [belief.Name, belief]));
    for (const [name, presence] of presences) {
      if (name === server) continue;
      mistakes.beliefs++;
      for (const kind of mistakesIn(beliefs.get(name), presence, nowS, knownAfterS)) {
        mistakes.counts[kind]++;
        const example = `${server} about ${name}: ${kind}`;
        mistakes.examples.set(example, (mistakes.examples.get(example) ?? 0) + 1);
      }
    }
  }
}

function mistakesIn(
  belief: Belief | undefined,
  { sinceS, untilS, earlier }: Presence,
  nowS: number,
  knownAfterS: number,
): readonly (keyof Mistakes["counts"])[] {
  const found: (keyof Mistakes["counts"])[] = [];
  const state = belief?.Online ?? "";
  if (untilS === undefined && nowS - sinceS > graceS && state !== "ONLINE")
    found.push("not online, but it is here");
  if (untilS !== undefined && nowS - untilS > graceS && state === "ONLINE")
    found.push("online, but it has left");
  if (untilS !== undefined && state === "MISSING") found.push("missing, but it said chau");
  const { bornS, restarts } = earlier ?? { bornS: sinceS, restarts: 0 };
  const believedRestarts = belief?.Restarts ?? 0;
  if (believedRestarts > restarts) found.push("restarts that never happened");
  if (believedRestarts < restarts && nowS - sinceS > graceS) found.push("missed restarts");
  if (untilS === undefined && nowS - bornS > knownAfterS) {
    const startS = belief?.StartTime ?? 0;
    if (startS === 0) found.push("unknown start after ten minutes");
    else if (Math.abs(startS - bornS) > toleranceS)
      found.push("wrong start (by more than a minute)");
    // The earlier stays of a nara that came back are not recorded.
    if (earlier === undefined && Math.abs((belief?.uptimeS ?? 0) - (nowS - sinceS)) > toleranceS)
      found.push("wrong uptime (by more than a minute)");
  }
  return found;
}
