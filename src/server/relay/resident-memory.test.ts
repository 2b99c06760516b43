import { expect, onTestFinished, test } from "vitest";
import { maxFrameBytes } from "../../nara/base/limits.ts";
import type { MeshHandler, MeshRequest } from "../../nara/base/mesh-transport.ts";
import { accept } from "../../nara/base/outcome.ts";
import { textAnswer } from "../../nara/mesh/wire/answers.ts";
import { sourceHeader } from "../../nara/mesh/wire/source.ts";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { encodeFrame, type TunnelFrame } from "../../tunnel/frames.ts";
import { ignoringListener, type Streams } from "../../tunnel/streams.ts";
import { createArrivingBodies } from "./arriving-bodies.ts";
import { residentMemoryLimits as limits } from "./limits.ts";
import { createResidentMemory } from "./resident-memory.ts";
import { createResidentTunnel, residentStreamLimits } from "./resident-tunnel.ts";
import { keyOf, openTestRelay } from "./testing.ts";

const mb = 1024 * 1024;
const zeros = new Uint8Array(16 * mb);
const requestOf = (bytes: number, target = "/gossip/zine"): MeshRequest => ({
  method: "POST",
  target,
  headers: new Map(),
  body: zeros.subarray(0, bytes),
});

const requestFromSource = (source: string, bytes: number, padding = ""): MeshRequest => ({
  ...requestOf(bytes),
  headers: new Map([
    [sourceHeader, source],
    ["x-nara-padding", padding],
  ]),
});

const answerOf = (bytes: number) =>
  accept({ status: 200, headers: new Map<string, string>(), body: zeros.subarray(0, bytes) });

function createServer() {
  const clock = createVirtualClock();
  const memory = createResidentMemory(clock, limits);
  /** What has happened to the lists, in order. */
  const seen: string[] = [];
  /** Each ends the verification of one list. */
  const verifying: (() => void)[] = [];
  const verify = (): Promise<void> => new Promise((resolve) => verifying.push(resolve));

  /** The name of the resident for each question that was sent. */
  const asked: string[] = [];
  const residents = new Map<string, ReturnType<typeof memory.limitAnswers>>();
  const residentCalled = (name: string) => {
    const resident =
      residents.get(name) ??
      memory.limitAnswers(async (_, __, { maxBodyBytes }) => {
        asked.push(name);
        return maxBodyBytes === 0 ? new Promise(() => {}) : answerOf(maxBodyBytes);
      });
    residents.set(name, resident);
    return resident;
  };

  /** A resident asks for a list of this size. Without `bytes`, it gets no answer. */
  const ask = async (name: string, bytes = 0, isUrgent = false): Promise<void> => {
    const resident = residentCalled(name);
    const sent = await resident.askForList(
      async (question) => {
        const bounds = { deadlineMs: 15_000, maxBodyBytes: bytes };
        const answer = await question.send!("", requestOf(0), bounds);
        if (answer.ok) await question.waitForReadPermit!();
        return answer;
      },
      { isUrgent },
    );
    seen.push(`${name} ${sent.ok ? "read" : sent.refusal.type}`);
    if (sent.ok) resident.keepMemoryUntil(verify());
  };
  const answerZine: MeshHandler = async (request) => {
    await request.waitForReadPermit?.();
    seen.push(`zine of ${request.body.length} read`);
    await verify();
    return textAnswer(200, "ok");
  };
  const finishVerifying = async (count = verifying.length): Promise<void> => {
    for (const finish of verifying.splice(0, count)) finish();
    await new Promise(setImmediate);
    await new Promise(setImmediate);
    await clock.advance(1_000);
  };
  let sources = 0;
  /** Each zine comes from a new source. */
  const sendZine = async (bytes: number): Promise<number> =>
    (await memory.limitRequests(answerZine)(requestFromSource(`${sources++}`, bytes))).status;
  return { clock, memory, seen, asked, ask, answerZine, sendZine, finishVerifying };
}

test("all residents together answer one large request at a time, and small ones at once", async () => {
  const { clock, seen, sendZine, finishVerifying } = createServer();
  const statuses = [...Array(8).fill(4 * mb), 1_000].map(sendZine);
  await clock.advance(1_000);
  expect(seen.toSorted()).toEqual(["zine of 1000 read", `zine of ${4 * mb} read`]);
  for (let count = 1; count <= 7; count++) {
    expect(seen).toHaveLength(1 + count);
    await finishVerifying();
  }
  expect(await Promise.all(statuses)).toEqual([...Array(7).fill(200), 503, 200]);
});

test("all residents together read one large answer at a time, until its events are verified", async () => {
  const { clock, seen, ask, sendZine, finishVerifying } = createServer();
  for (const name of ["alice", "bob"]) void ask(name, 3 * mb);
  await clock.pass({ minutes: 1 });
  void sendZine(mb);
  await clock.pass({ minutes: 1 });
  expect(seen).toEqual(["alice read"]);
  await finishVerifying();
  expect(seen).toEqual(["alice read", "bob read"]);
  await finishVerifying();
  expect(seen).toEqual(["alice read", "bob read", `zine of ${mb} read`]);
});

test("all residents together read only a few small lists at a time", async () => {
  const { clock, seen, ask, finishVerifying } = createServer();
  for (let count = 0; count < 50; count++) void ask("alice", maxFrameBytes, true);
  await clock.pass({ minutes: 1 });
  expect(seen).toHaveLength(16);
  for (let count = 0; count < 3; count++) await finishVerifying();
  expect(seen).toEqual(Array(50).fill("alice read"));
});

test("large answers are refused first when residents have little room, and further questions wait", async () => {
  const { clock, seen, ask, finishVerifying } = createServer();
  for (let count = 0; count < 6; count++) void ask("eve", 16 * mb, true);
  void ask("bob", 3 * mb, true);
  await clock.advance(1_000);
  void ask("carol", 1_000);
  await clock.pass({ minutes: 1 });
  expect(seen.toSorted()).toEqual(["eve busy", "eve read"]);
  for (let count = 0; count < 6; count++) await finishVerifying();
  expect(seen.slice(-2).toSorted()).toEqual(["bob read", "carol read"]);
});

test("sixty residents that ask for ten samples each at the same moment read all of them", async () => {
  const { clock, seen, ask, finishVerifying } = createServer();
  const names = Array.from({ length: 600 }, (_, index) => `resident ${Math.floor(index / 10)}`);
  for (const name of names) void ask(name, 3 * mb);
  await clock.advance(1_000);
  for (const _ of names) await finishVerifying();
  expect(seen).toEqual(names.map((name) => `${name} read`));
});

test("a resident keeps the read permits of overlapping lists until it has verified all of them", async () => {
  const { clock, seen, ask, finishVerifying } = createServer();
  for (const name of ["alice", "alice", "bob"]) void ask(name, 2 * mb);
  await clock.advance(1_000);
  await finishVerifying(1);
  expect(seen).toEqual(["alice read", "alice read"]);
  await finishVerifying(1);
  expect(seen).toEqual(["alice read", "alice read", "bob read"]);
});

test("if too many questions of one resident wait, its further ones skip the queue", async () => {
  const { clock, asked, ask } = createServer();
  for (let count = 0; count < limits.questionsAtOnce; count++) void ask("eve");
  await clock.settle();
  asked.length = 0;
  for (let count = 0; count < limits.waitingQuestionsOfResident; count++) void ask("alice");
  void ask("bob");
  await clock.settle();
  expect(asked).toEqual([]);
  void ask("alice");
  await clock.settle();
  expect(asked).toEqual(["alice"]);
});

test("an answer that arrives after its resident has given up takes no room", async () => {
  const { clock, memory, seen, ask, finishVerifying } = createServer();
  let arrive = (): void => {};
  const alice = memory.limitAnswers(
    () =>
      new Promise((resolve) => {
        arrive = () => resolve(answerOf(limits.askBelowBytes));
      }),
  );
  const bounds = { deadlineMs: 0, maxBodyBytes: 16 * mb };
  await alice.askForList(async ({ send }) => void send!("", requestOf(0), bounds));
  await finishVerifying();
  arrive();
  await clock.settle();
  void ask("bob", mb);
  await clock.settle();
  expect(seen).toEqual(["bob read"]);
});

test("questions that are not answered delay those of other residents only for a moment", async () => {
  const { clock, seen, ask } = createServer();
  for (let count = 0; count < limits.questionsAtOnce; count++) void ask("alice");
  void ask("bob", 3 * mb);
  await clock.advance(limits.questionPlaceMs);
  expect(seen).toEqual(["bob read"]);
});

test("unfinished bodies for all residents have one limit, and the oldest loses its place", () => {
  const arriving = createArrivingBodies(100);
  const cancelled: string[] = [];
  const exchangeOf = (name: string) => ({
    respond: () => true,
    write: () => true,
    end: () => {},
    consumed: () => {},
    cancel: () => void cancelled.push(name),
  });
  const requestFrom = (name: string) =>
    arriving.countRequest(exchangeOf(name), () => ignoringListener);
  const answerFrom = (name: string) => {
    let opened = ignoringListener;
    const open: Streams["open"] = (_, listener) => {
      opened = listener;
      return exchangeOf(name);
    };
    const streams = arriving.countAnswers({ open }, () => {});
    streams.open({ method: "GET", authority: "a", target: "/", fields: [] }, ignoringListener);
    return opened;
  };
  const [eve, trudy, bob] = [answerFrom("eve"), requestFrom("trudy"), answerFrom("bob")];
  for (const sender of [eve, trudy, eve, bob]) sender.onBody(new Uint8Array(30));
  expect(cancelled).toEqual(["eve"]);
  bob.onBody(new Uint8Array(70));
  bob.onEnd();
  requestFrom("carol").onBody(new Uint8Array(100));
  expect(cancelled).toEqual(["eve", "trudy"]);
});

test("the limit for unfinished bodies applies to the requests and answers of a resident", async () => {
  const relay = await openTestRelay({ residentMemoryLimits: { ...limits, arrivingBytes: 1_000 } });
  onTestFinished(relay.stop);
  const mirror: MeshHandler = async ({ body }) => ({ status: 200, headers: new Map(), body });
  const eve = await relay.join("eve", 6, mirror);
  const alice = relay.mesh.connectResident({ name: "alice", publicKey: keyOf(1).publicKey });
  await new Promise<void>((resolve) => alice.onChange(resolve));
  alice.serve(async () => textAnswer(200, "ok"));
  const bounds = { deadlineMs: 20_000, maxBodyBytes: mb };
  for (const bytes of [5_000, 100]) {
    const request = requestOf(bytes);
    const answer = await alice.send(`http://${eve.address}`, request, bounds);
    const served = await eve.client.send(`http://${alice.address()}`, request, bounds);
    expect([answer.ok, served.ok]).toEqual([bytes === 100, bytes === 100]);
    if (!answer.ok) expect(answer.refusal.type).toBe("busy");
  }
});

test("requests count with their heads until their handlers return, and leave room for other sources", async () => {
  const { memory } = createServer();
  const running: (() => void)[] = [];
  const handler: MeshHandler = () =>
    new Promise((resolve) => running.push(() => resolve(textAnswer(200, "ok"))));
  const head = "a".repeat(16_000);
  const countAccepted = (source: string): number => {
    const before = running.length;
    for (let count = 0; count < 2_000; count++) {
      void memory.limitRequests(handler, () => true)(requestFromSource(source, 0, head));
    }
    return running.length - before;
  };
  const first = countAccepted("eve");
  expect(first).toBeLessThan(500);
  expect(countAccepted("trudy")).toBeLessThan(250);
  expect(countAccepted("bob")).toBeGreaterThan(100);
  for (const finish of running.splice(0)) finish();
  await new Promise(setImmediate);
  expect(countAccepted("eve")).toBe(first);
});

test("the bodies of one source leave room for those of other sources", async () => {
  for (const target of ["/gossip/zine", "/world/relay"]) {
    const { memory } = createServer();
    let running = 0;
    const answer = memory.limitRequests(() => {
      running += 1;
      return new Promise(() => {});
    });
    const send = (source: string, bytes: number): void =>
      void answer({ ...requestFromSource(source, bytes), target });
    for (let bytes = 4 * mb; bytes > 4096; bytes /= 2) {
      for (let count = 0; count < 8; count++) send("eve", bytes);
    }
    for (let count = 0; count < 3_000; count++) send("eve", 4096);
    running = 0;
    send("bob", 4 * mb);
    expect(running, target).toBe(1);
  }
});

test("the lists of one source leave read permits for other sources", async () => {
  const { clock, memory, seen, answerZine } = createServer();
  const answer = memory.limitRequests(answerZine);
  for (let count = 0; count < 40; count++) void answer(requestFromSource("eve", 200_000));
  void answer(requestFromSource("bob", 1_000));
  await clock.advance(1_000);
  expect(seen).toContain("zine of 1000 read");
});

test("a resident does not read a list whose caller has left before it got a read permit", async () => {
  const clock = createVirtualClock();
  const tunnel = createResidentTunnel(
    clock,
    residentStreamLimits(),
    createResidentMemory(clock, limits),
  );
  const receive = (frame: TunnelFrame): void => tunnel.streams.receive(encodeFrame(frame)!);
  const cancel = (): void => receive({ type: "cancel", stream: 2, reason: "gone" });
  const outcome = new Promise((resolve) => {
    tunnel.mesh.serve(async ({ waitForReadPermit }) => {
      const permit = waitForReadPermit?.();
      cancel();
      resolve(
        permit?.then(
          () => "read",
          () => "not read",
        ),
      );
      await permit;
      return textAnswer(200, "ok");
    });
  });
  const head = { method: "POST", authority: "a", target: "/gossip/zine", fields: [] };
  receive({ type: "request", stream: 2, head });
  receive({ type: "end", stream: 2 });
  expect(await outcome).toBe("not read");
});

test("all residents together read only a few unproven imports", async () => {
  const { memory } = createServer();
  let read = 0;
  const handler: MeshHandler = async ({ spendUnprovenBudget }) => {
    if (spendUnprovenBudget?.() !== false) read += 1;
    return textAnswer(403, "no");
  };
  for (let count = 0; count < 100; count++) {
    await memory.limitRequests(handler)(requestFromSource(`source ${count}`, 100));
  }
  expect(read).toBe(limits.unprovenImportsPerMinute);
});
