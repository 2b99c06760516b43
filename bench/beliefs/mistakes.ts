/**
 * Counts wrong beliefs. A belief is what one nara's web API reports about another nara: its online
 * state, start time, restarts and uptime. Each belief is compared with the ground truth
 * (`Presence`).
 */
import * as v from "valibot";

/** The ground truth about a nara's latest session. Times are Unix seconds. */
export interface Presence {
  readonly sinceS: number;
  /** The nara's first start, and its number of restarts. Undefined during its first session. */
  readonly earlier?: { readonly bornS: number; readonly restarts: number } | undefined;
  /** When the nara left. Undefined while it is online. */
  readonly untilS: number | undefined;
}

export interface Mistakes {
  /** Number of compared beliefs: one per pair of naras per minute. */
  beliefs: number;
  readonly counts: {
    "falsely online": number;
    "falsely offline": number;
    "missing despite a chau": number;
    "phantom restarts": number;
    "missed restarts": number;
    "unknown start after ten minutes": number;
    "wrong start (by more than a minute)": number;
    "wrong uptime (by more than a minute)": number;
  };
  /**
   * Maps a description such as `alice about bob: missed restarts` to the number of minutes in which
   * that mistake occurred.
   */
  readonly examples: Map<string, number>;
}

export const noMistakes = (): Mistakes => ({
  beliefs: 0,
  counts: {
    "falsely online": 0,
    "falsely offline": 0,
    "missing despite a chau": 0,
    "phantom restarts": 0,
    "missed restarts": 0,
    "unknown start after ten minutes": 0,
    "wrong start (by more than a minute)": 0,
    "wrong uptime (by more than a minute)": 0,
  },
  examples: new Map(),
});

/** Grace period for a change of state to propagate. Two minutes allow for one late heartbeat. */
const graceS = 120;
const tenMinutesS = 600;
const toleranceS = 60;

const naraListSchema = v.object({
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
const uptimeSchema = v.object({ total_uptime: v.number() });
type Belief = v.InferOutput<typeof naraListSchema>["naras"][number] & { readonly uptimeS: number };

/** Fetches one nara's beliefs about all naras that it lists. `server` is that nara's own name. */
async function fetchBeliefs(api: string): Promise<{ server: string; naras: readonly Belief[] }> {
  const get = async (path: string): Promise<unknown> => (await fetch(`${api}${path}`)).json();
  const { server, naras } = v.parse(naraListSchema, await get("/narae.json"));
  const beliefs: Belief[] = [];
  for (const listed of naras) {
    const uptime = await get(`/api/inspector/uptime/${encodeURIComponent(listed.Name)}`);
    beliefs.push({ ...listed, uptimeS: v.parse(uptimeSchema, uptime).total_uptime });
  }
  return { server, naras: beliefs };
}

/**
 * Queries the naras behind these web APIs, and adds their wrong beliefs to `mistakes`. The start
 * time that each queried nara reports about itself becomes its ground truth in `presences`, so
 * these naras must never have restarted.
 *
 * @param knownAfterS start time and uptime are checked only for naras that are older than this
 */
export async function compareBeliefs(
  apis: readonly string[],
  presences: Map<string, Presence>,
  mistakes: Mistakes,
  knownAfterS = tenMinutesS,
): Promise<void> {
  const responses = await Promise.all(apis.map(fetchBeliefs));
  for (const { server, naras } of responses) {
    const own = naras.find(({ Name }) => Name === server);
    if (own !== undefined) presences.set(server, { sinceS: own.LastRestart, untilS: undefined });
  }
  const nowS = Date.now() / 1000;
  for (const { server, naras } of responses) {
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
    found.push("falsely offline");
  if (untilS !== undefined && nowS - untilS > graceS && state === "ONLINE")
    found.push("falsely online");
  if (untilS !== undefined && state === "MISSING") found.push("missing despite a chau");
  const { bornS, restarts } = earlier ?? { bornS: sinceS, restarts: 0 };
  const believedRestarts = belief?.Restarts ?? 0;
  if (believedRestarts > restarts) found.push("phantom restarts");
  if (believedRestarts < restarts && nowS - sinceS > graceS) found.push("missed restarts");
  if (untilS === undefined && nowS - bornS > knownAfterS) {
    const startS = belief?.StartTime ?? 0;
    if (startS === 0) found.push("unknown start after ten minutes");
    else if (Math.abs(startS - bornS) > toleranceS)
      found.push("wrong start (by more than a minute)");
    // `Presence` does not record earlier sessions, so uptime is checked only in the first session.
    if (earlier === undefined && Math.abs((belief?.uptimeS ?? 0) - (nowS - sinceS)) > toleranceS)
      found.push("wrong uptime (by more than a minute)");
  }
  return found;
}
