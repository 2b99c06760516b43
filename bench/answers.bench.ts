/**
 * Measures how long a nara with a full memory takes to answer each kind of request, compared with a
 * signed request whose answer is empty. A long answer delays all naras in the same process.
 */

import { createSystemClock } from "../src/adapters/clock.ts";
import { chooseCrypto } from "../src/adapters/crypto/choose-crypto.ts";
import { createSystemRandom } from "../src/adapters/random.ts";
import { encodeBase64 } from "../src/nara/codec/base64.ts";
import { utf8 } from "../src/nara/codec/utf8.ts";
import { memoryProfile } from "../src/nara/identity/memory-mode.ts";
import { alreadyChecked } from "../src/nara/ledger/checked-event.ts";
import { signRequest } from "../src/nara/mesh/wire/auth.ts";
import { zineText } from "../src/nara/testing/event-lists.ts";
import { createMeshNara, personNamed } from "../src/nara/testing/mesh-nara.ts";
import { addAll } from "./add-all.ts";
import { mixWithRealSignatures } from "./event-mix.ts";
import { median, printMeasurement } from "./report.ts";

/** How much longer an answer may take than an empty one. */
const maxRatio = 80;
const rounds = 45;
/** In the first rounds the code is compiled, and events are encoded and cached. */
const warmUpRounds = 20;
/** Events in each zine. */
const zineEvents = 200;

const clock = createSystemClock();
const random = createSystemRandom();
const [alice, bob] = [personNamed("alice"), personNamed("bob")];
const { maxEvents } = memoryProfile("short");
const count = maxEvents + rounds * zineEvents;
const { naras, events } = await mixWithRealSignatures({
  seed: "answers",
  count,
  untilNs: clock.nowNs(),
});
const nara = createMeshNara({
  me: bob,
  keyPair: bob.keyPair,
  clock,
  crypto: await chooseCrypto(globalThis.crypto.subtle),
  known: [
    alice,
    ...naras.map(({ name, id, publicKey }) => ({ name, id, publicKey: encodeBase64(publicKey) })),
  ],
  // No limits: only the work itself is measured.
  more: { random, workBudget: unlimited() },
});
addAll(nara.ledger, events.slice(0, maxEvents).map(alreadyChecked));

const dayNs = 86_400_000_000_000n;
const sync = (question: string) => () => ({
  method: "POST",
  path: "/events/sync",
  body: `{"from":"alice",${question}}`,
});
const get = (path: string) => () => ({ method: "GET", path, body: "" });
let nextEvent = maxEvents;

const baselineMs = await measure(sync(`"mode":"page","cursor":"${2n ** 62n}"`));
for (const [name, question] of [
  ["/ping", get("/ping")],
  ["/api/checkpoints/all", get("/api/checkpoints/all")],
  ["/events/sync, sample of 5000", sync('"mode":"sample"')],
  ["/events/sync, page of 5000, first request", pages()],
  ["/events/sync, the same page again", sync('"mode":"page"')],
  ["/events/sync, latest 100", sync('"mode":"recent"')],
  ["/events/sync, slice of a third", sync('"slice_total":3')],
  [
    "/events/sync, observations of a day",
    sync(`"services":["observation"],"since_time":${clock.nowNs() - dayNs},"max_events":500`),
  ],
  [`/gossip/zine with ${zineEvents} new events`, zines()],
] as const) {
  const figure = await measure(question);
  printMeasurement({
    name,
    figure,
    unit: "ms",
    baseline: baselineMs,
    ratio: figure / baselineMs,
    budget: `≤ ${maxRatio}× an empty answer`,
    isWithinBudget: figure <= maxRatio * baselineMs,
  });
}

interface Request {
  readonly method: string;
  readonly path: string;
  readonly body: string;
}

async function measure(questionOf: () => Request): Promise<number> {
  const durationsMs: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const { method, path, body } = questionOf();
    const headers = new Map(signRequest(alice, clock.nowNs(), { method, path }));
    const request = { method, target: path, headers, body: utf8(body) };
    const beganMs = clock.monotonicMs();
    const { status } = await nara.ask(request);
    durationsMs.push(clock.monotonicMs() - beganMs);
    if (status !== 200) throw new Error(`${path} was answered with ${status}`);
  }
  return median(durationsMs.slice(warmUpRounds));
}

/** Each page begins a nanosecond later, so that none is cached. */
function pages(): () => Request {
  let cursor = 1;
  return () => sync(`"mode":"page","cursor":"${cursor++}"`)();
}

function zines(): () => Request {
  return () => {
    const news = events.slice(nextEvent, nextEvent + zineEvents);
    nextEvent += zineEvents;
    return { method: "POST", path: "/gossip/zine", body: zineText(news, alice, clock.nowNs()) };
  };
}

function unlimited() {
  return {
    retryAfterS: () => undefined,
    spend: () => {},
    measure: <Result>(_caller: unknown, work: () => Result): Result => work(),
  };
}
