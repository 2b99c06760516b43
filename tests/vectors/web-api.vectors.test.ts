/**
 * The responses of the web API must have the same status, content type, key order and value types
 * as those of the Go reference.
 */
import { expect, test } from "vitest";
import { textOf } from "../../src/nara/testing/mesh-nara.ts";
import { createWebApiFixture } from "../../src/nara/testing/web-api-fixture.ts";
import { coverSections, testCases, vectors } from "./support.ts";

interface RecordedResponse {
  readonly path: string;
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
}

const { answers: recorded = [] } = vectors<{ readonly answers?: readonly RecordedResponse[] }>(
  "web-api.json",
);
const cast = castOf(recorded);

coverSections("web-api.json", {
  answers: (cases: readonly RecordedResponse[]) => testCases(cases, checkResponse),
  stream: ({ told: stream }: { readonly told: string }) => {
    test("the event stream has the same greeting and event format as the reference's", () => {
      const scene = createWebApiFixture(cast);
      let received = "";
      scene.api.subscribe((text) => {
        received += text;
      });
      scene.tease(cast.names.at(-1) ?? "");
      const [ours, theirs] = [received, stream].map((text) => text.trim().split("\n\n"));
      expect(ours?.[0]).toBe(theirs?.[0]);
      const [ourEvent, ourData] = ours?.[1]?.split("\ndata: ") ?? [];
      const [theirEvent, theirData] = theirs?.[1]?.split("\ndata: ") ?? [];
      expect(ourEvent).toBe(theirEvent);
      compare(JSON.parse(ourData ?? ""), JSON.parse(theirData ?? ""), "stream");
    });
  },
});

/**
 * Derives the recorded nara's name and its neighbours from the recorded responses. The naras that
 * it teased come first.
 */
function castOf(responses: readonly RecordedResponse[]): {
  readonly myName: string;
  names: string[];
} {
  const bodyOf = (path: string): string =>
    responses.find((response) => response.path === path)?.body ?? "{}";
  const { server = "", events = [] }: TeaseCounts = JSON.parse(bodyOf("/social/recent"));
  const { nodes = [] }: NetworkMap = JSON.parse(bodyOf("/network/map"));
  const teased = events.map(({ target }) => target);
  const others = nodes.map(({ name }) => name).filter((name) => name !== server);
  return { myName: server, names: [...new Set([...teased, ...others])] };
}

interface TeaseCounts {
  readonly server?: string;
  readonly events?: readonly { readonly target: string }[];
}

interface NetworkMap {
  readonly nodes?: readonly { readonly name: string }[];
}

/**
 * Sends the recorded request to this port, in a network like the recorded one, and compares the
 * responses.
 */
async function checkResponse(theirs: RecordedResponse): Promise<void> {
  const scene = createWebApiFixture(cast);
  const ours = await scene.get(theirs.path.replace("{id}", scene.teaseId));
  expect(ours.status).toBe(theirs.status);
  expect(ours.headers.get("content-type")).toBe(theirs.contentType);
  const text = textOf(ours);
  if (theirs.path === "/metrics") {
    expect(typesIn(text)).toEqual(typesIn(theirs.body));
  } else if (theirs.contentType.startsWith("text/plain")) {
    expect(text).toBe(theirs.body);
  } else {
    expect(text.endsWith("}\n")).toBe(true);
    compare(JSON.parse(text), JSON.parse(theirs.body), theirs.path);
  }
}

const typesIn = (text: string): readonly string[] =>
  text
    .split("\n")
    .filter((line) => line.startsWith("# TYPE "))
    .sort();

/** Fields that Go omits if they are empty. */
const omitted = new Set([
  "restarts",
  "total_uptime",
  "start_time",
  "online",
  "last_seen",
  "last_restart",
  "cluster_name",
  "cluster_emoji",
  "last_ping_rtt",
  "avg_ping_rtt",
  "last_ping_time",
  "coordinates",
  "transport_mode",
  "event_store_total",
  "event_store_by_service",
  "event_store_critical",
  "memory_mode",
  "memory_budget_mb",
  "memory_max_events",
]);

/** Maps whose keys are names or services, so that only the shape of their values is compared. */
const byName = new Set(["Observations", "observations", "clout", "online_status", "opinions"]);
byName.add("event_store_by_service");

function compare(ours: unknown, theirs: unknown, path: string): void {
  if (ours === null || theirs === null) {
    // Go writes some empty lists and maps as null.
    expect([typeof ours, typeof theirs], path).toEqual(["object", "object"]);
    return;
  }
  expect(kindOf(ours), path).toBe(kindOf(theirs));
  if (Array.isArray(ours) && Array.isArray(theirs)) {
    // The members of empty lists cannot be compared.
    if (ours.length > 0 && theirs.length > 0) compare(ours[0], theirs[0], `${path}[0]`);
    return;
  }
  if (typeof ours !== "object" || typeof theirs !== "object") return;
  const [ourFields, theirFields] = [ours as JsonFields, theirs as JsonFields];
  const key = path.split(".").at(-1) ?? "";
  if (byName.has(key)) {
    const [first, second] = [Object.values(ourFields)[0], Object.values(theirFields)[0]];
    if (first !== undefined && second !== undefined) compare(first, second, `${path}.*`);
    return;
  }
  const isAlways = (name: string): boolean => !omitted.has(name) || isFlat(path);
  expect(Object.keys(ourFields).filter(isAlways), path).toEqual(
    Object.keys(theirFields).filter(isAlways),
  );
  for (const name of Object.keys(ourFields)) {
    if (name in theirFields) compare(ourFields[name], theirFields[name], `${path}.${name}`);
  }
}

type JsonFields = { readonly [key: string]: unknown };

/** Returns whether the object at this path always has all keys, even the empty ones. */
const isFlat = (path: string): boolean =>
  /^\/(narae\.json\.naras\[0\]|profile\/[^/]+\.json|network\/map\.nodes\[0\])$/.test(path);

const kindOf = (value: unknown): string => (Array.isArray(value) ? "list" : typeof value);
