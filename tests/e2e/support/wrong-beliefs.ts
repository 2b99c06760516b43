/**
 * Finds wrong beliefs. A belief is what one nara's web API reports about another nara: its online
 * state, start time, restarts and uptime.
 */
import * as v from "valibot";

/** The ground truth about a nara that has never restarted. Times are Unix seconds. */
export interface Presence {
  readonly sinceS: number;
  /** When the nara left. Undefined while it is online. */
  readonly untilS: number | undefined;
}

/** Grace period for a change of state to propagate. Two minutes allow for one late heartbeat. */
const graceS = 120;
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
 * Queries the naras behind these web APIs about each other and about the `others`. The start time
 * that each queried nara reports about itself is its ground truth.
 *
 * @returns descriptions such as `alice about bob: falsely online`
 */
export async function findWrongBeliefs(
  apis: readonly string[],
  others: ReadonlyMap<string, Presence>,
): Promise<readonly string[]> {
  const responses = await Promise.all(apis.map(fetchBeliefs));
  const presences = new Map(others);
  for (const { server, naras } of responses) {
    const own = naras.find(({ Name }) => Name === server);
    if (own !== undefined) presences.set(server, { sinceS: own.LastRestart, untilS: undefined });
  }
  return responses.flatMap(({ server, naras }) =>
    [...presences]
      .filter(([name]) => name !== server)
      .flatMap(([name, presence]) => {
        const belief = naras.find(({ Name }) => Name === name);
        return mistakesIn(belief, presence).map((kind) => `${server} about ${name}: ${kind}`);
      }),
  );
}

function mistakesIn(belief: Belief | undefined, { sinceS, untilS }: Presence): readonly string[] {
  const nowS = Date.now() / 1000;
  const { Online = "", Restarts = 0, StartTime = 0, uptimeS = 0 } = belief ?? {};
  const found = Restarts > 0 ? ["phantom restarts"] : [];
  if (untilS === undefined) {
    if (nowS - sinceS > graceS && Online !== "ONLINE") found.push("falsely offline");
    if (Math.abs(StartTime - sinceS) > toleranceS) found.push("wrong start");
    if (Math.abs(uptimeS - (nowS - sinceS)) > toleranceS) found.push("wrong uptime");
  } else {
    if (nowS - untilS > graceS && Online === "ONLINE") found.push("falsely online");
    if (Online === "MISSING") found.push("missing despite a chau");
  }
  return found;
}
