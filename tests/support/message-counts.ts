/**
 * Counts what one page sends and receives in a simulated village: messages and bytes by kind, and round
 * trips. The counts need no clock. Bytes include topics, headers and bodies, but no framing or compression.
 */
import { createAppNara } from "../../src/app/app-nara.ts";
import { hpke } from "../../src/app/base/hpke.ts";
import type { MeshRequest, MeshResponse, Ports } from "../../src/nara/base/ports.ts";
import { historyService } from "../../src/nara/services/history/history.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { browserHost } from "./lively-village.ts";
import { openSleepyVillage } from "./sleepy-village.ts";

export type Counts = ReadonlyMap<string, { readonly messages: number; readonly bytes: number }>;

/** Returns "howdy" for `nara/plaza/howdy`, and "newspaper" for `nara/newspaper/alice`. */
export const kindOfTopic = (topic: string): string =>
  topic.replace("nara/plaza/", "nara/").split("/")[1] ?? "";

export const bytesOf = ({ headers, body }: MeshRequest | MeshResponse): number =>
  [...headers].flat().join().length + body.length;

const kindOfRequest = ({ target }: MeshRequest): string => target.replace(/\?.*/, "");

function createCounter() {
  let counts = new Map<string, { messages: number; bytes: number }>();
  /** The longest chain of requests of which each was sent after the response to the last. */
  let roundTrips = 0;
  let takenRoundTrips = 0;
  const count = (kind: string, added: number): void => {
    const { messages = 0, bytes = 0 } = counts.get(kind) ?? {};
    counts.set(kind, { messages: messages + 1, bytes: bytes + added });
  };
  const observe = ({ plaza, mesh, ...ports }: Ports): Ports => ({
    ...ports,
    plaza: {
      ...plaza,
      connect: (attempt) =>
        plaza.connect({
          ...attempt,
          onFrame(frame) {
            count(kindOfTopic(frame.topic), frame.topic.length + frame.payload.length);
            attempt.onFrame(frame);
          },
        }),
    },
    mesh: {
      ...mesh,
      serve: (handler) =>
        mesh.serve(async (request) => {
          const response = await handler(request);
          count(`served ${kindOfRequest(request)}`, bytesOf(request) + bytesOf(response));
          return response;
        }),
      async send(baseUrl, request, bounds) {
        const before = roundTrips;
        const response = await mesh.send(baseUrl, request, bounds);
        roundTrips = Math.max(roundTrips, before + 1);
        count(
          kindOfRequest(request),
          bytesOf(request) + (response.ok ? bytesOf(response.value) : 0),
        );
        return response;
      },
    },
  });
  /** Returns the counts since the last call. */
  const take = (): { readonly counts: Counts; readonly roundTrips: number } => {
    const taken = { counts, roundTrips: roundTrips - takenRoundTrips };
    [counts, takenRoundTrips] = [new Map(), roundTrips];
    return taken;
  };
  return { observe, take };
}

/** The village has three residents, and as many people as are awake in a small club. */
const peopleAwake = 11;

export async function countMessages() {
  const village = await openSleepyVillage(1);
  const { clock } = village;
  const { observe, take } = createCounter();
  const ana = village.server.addPage("ana", (deps) =>
    createAppNara({ ...deps, ports: observe(deps.ports), hpke, host: browserHost }),
  );
  const addPerson = (index: number) => village.addPerson(`person-${index}`, `Person ${index}`);
  for (let index = 0; index < peopleAwake; index++) {
    const page = await village.open(addPerson(index));
    await village.during(unwrap(page.sendPostcard("Hello")), 3);
  }
  await clock.pass({ minutes: 2 });

  ana.start();
  let untilComplete: ReturnType<typeof take> | undefined;
  void ana
    .instance()
    .runtime.apiOf(historyService)
    .fetchAllClout()
    .then((isComplete) => {
      if (isComplete) untilComplete = take();
    });
  await clock.pass({ minutes: 3 });
  if (untilComplete === undefined) throw new Error("The history has not arrived.");

  take();
  await clock.pass({ minutes: 1 });
  const idle = take();
  await village.open(addPerson(peopleAwake));
  return {
    "a return, until the history is complete": untilComplete,
    "an idle minute": idle,
    "the 20 seconds after somebody's arrival": take(),
  };
}

export function sumOf(counts: Counts) {
  const all = [...counts.values()];
  return {
    messages: all.reduce((sum, { messages }) => sum + messages, 0),
    kilobytes: all.reduce((sum, { bytes }) => sum + bytes, 0) / 1000,
  };
}

/** Lists the kinds, the largest first. */
export const describeCounts = (counts: Counts): string =>
  [...counts]
    .sort(([, a], [, b]) => b.bytes - a.bytes)
    .map(([kind, { messages, bytes }]) => `${kind}: ${messages}, ${(bytes / 1000).toFixed(1)} KB`)
    .join("; ");
