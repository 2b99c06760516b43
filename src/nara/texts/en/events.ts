/** The name of each kind of event for people. Only the page uses them, so they are not in the worker. */
export const kindNames = {
  chau: "Goodbyes",
  checkpoint: "Checkpoints",
  "hey-there": "Arrivals",
  observation: "Who is awake",
  ping: "Distances",
  seen: "Sightings",
  social: "Teases, waves and post",
};

/** What the events say. Each kind of event chooses its text in `describe`. */
export const eventTexts = {
  /** What a nara itself says with these events. */
  said: { "hey-there": "hey there", chau: "chau" },
  heyThere: (name: string) => ({ text: `${name} says hey there`, detail: "one more chair" }),
  chau: (name: string) => ({
    text: `${name} says chau`,
    detail: "see you later",
  }),
  checkpoint: (name: string, voters: number, restarts: bigint, hours: bigint) => ({
    text: `${voters} naras agreed how long ${name} has been awake`,
    detail: `checkpoint: ${restarts} restarts, ${hours || "under 1"} h awake`,
  }),
  restart: (name: string, count: bigint) => ({
    text: `${name} woke up again`,
    detail: count > 1n ? `for the ${ordinal(count)} time` : "a first time for everything",
  }),
  backfill: (name: string) => ({ text: `somebody remembers ${name}`, detail: "from earlier" }),
  firstSeen: (name: string) => ({
    text: `${name} is new around here`,
    detail: "never seen before",
  }),
  state: {
    ONLINE: (name: string) => ({ text: `${name} is here`, detail: "the lamp is lit again" }),
    OFFLINE: (name: string) => ({ text: `${name} is away`, detail: "the shutters are closed" }),
    MISSING: (name: string) => ({ text: `${name} is missing`, detail: "nobody has heard a step" }),
  },
  stillHere: (name: string) => ({ text: `${name} is still here`, detail: "a light in the window" }),
  /** @param distance from 0 for the nearest to 4 */
  ping: (actor: string, target: string, ms: string, distance: number) => ({
    text: `${actor} measured the distance to ${target}`,
    detail: `${ms} ms, ${distances[distance]}`,
  }),
  seen: (actor: string, target: string, via: string) => ({
    text: `${actor} came across ${target}`,
    detail: channels.get(via) ?? `by way of ${via}`,
  }),
  /** By the action of a social event. */
  social: {
    tease: (actor: string, target: string) => `${actor} teases ${target}`,
    wave: (actor: string, target: string) => `${actor} waves at ${target}`,
    stamp: (actor: string, target: string) => `${actor} answers the postcard of ${target}`,
    online: (_: string, target: string) => `${target} is here`,
    offline: (_: string, target: string) => `${target} has left`,
    "journey-pass": (actor: string, target: string) => `${actor} passed on a postcard of ${target}`,
    "journey-complete": (_: string, target: string) => `a postcard of ${target} has returned`,
    "journey-timeout": (_: string, target: string) => `a postcard of ${target} was not seen again`,
    "stash-stored": (actor: string, target: string) => `${actor} keeps a note of ${target}`,
    other: (actor: string, target: string) => `${actor} talks about ${target}`,
  },
  noticed: (actor: string) => `${actor} noticed it`,
};

const distances = [
  "close enough to share a coat",
  "a stone's throw",
  "the next village over",
  "beyond the hills",
  "somewhere across the sea",
];

const channels: ReadonlyMap<string, string> = new Map([
  ["zine", "between the lines of a zine"],
  ["mesh", "out on the mesh"],
  ["ping", "by its echo"],
  ["sync", "in somebody's memories"],
]);

function ordinal(count: bigint): string {
  const lastTwo = count % 100n;
  if (lastTwo >= 11n && lastTwo <= 13n) return `${count}th`;
  return `${count}${{ 1: "st", 2: "nd", 3: "rd" }[Number(count % 10n)] ?? "th"}`;
}
