import { expect, test } from "vitest";
import { type CastName, cast, type LabAction } from "../contract/script.ts";
import type { SentMessage } from "../contract/snapshot.ts";
import { createRun, type LabRun } from "./run.ts";

const tease = { type: "tease", nara: "lola", target: "pax" } as const;

/** Starts the naras, and lets them boot. `act` returns the snapshot some seconds after an action. */
async function startRun({ naraCount = 5, bootMs = 150_000 } = {}) {
  const run = createRun({ seed: 1, naraCount });
  const traffic: (SentMessage & { atMs: number })[] = [];
  run.onMessage((sent) => traffic.push({ ...sent, atMs: run.nowMs() }));
  await run.advanceTo(bootMs);
  const act = async (action: LabAction, seconds = 5) => {
    expect((await run.apply(action)).ok).toBe(true);
    await run.advanceTo(run.nowMs() + seconds * 1000);
    return run.snapshot({});
  };
  const fates = (event?: string) =>
    Object.fromEntries(run.snapshot({ event }).spread!.fates.map(({ nara, type }) => [nara, type]));
  return { run, act, fates, traffic };
}

test("a stop is noticed at once, a crash is not, and a restart recovers the note", async () => {
  const { run, act } = await startRun();
  expect((await act({ type: "note", nara: "pax", text: "tea" })).naras[1]!.confidants).toHaveLength(
    3,
  );
  expect((await act({ type: "stop", nara: "pax" })).beliefs[0]!.online).toBe("OFFLINE");
  expect((await run.query("pax", "compareOpinions", [["noa"], ["finn"]])).ok).toBe(true);
  const { naras } = await act({ type: "restart", nara: "pax" }, 30);
  expect(naras[1]).toMatchObject({ note: "tea", restarts: 1, uptimeS: 185 });
  expect((await act({ type: "crash", nara: "noa" })).beliefs[0]!.online).toBe("ONLINE");
  const known = await run.query("noa", "describeLife", ["pax"]);
  expect((await act({ type: "add" }, 60)).naras[5]!.heldEvents).toBeGreaterThan(10);
  expect(await run.query("noa", "describeLife", ["pax"])).toEqual(known);
});

test("a tease is blocked by a partition, spreads after it, and is forgotten", async () => {
  const { run, act, fates, traffic } = await startRun();
  await act({ type: "partition", naras: ["pax"] }, 0);
  const { journal, spread } = await act(tease, 0);
  expect(journal[0]).toMatchObject({ type: "unreachable", nara: "lola", peer: "pax" });
  expect(traffic.at(-1)).toMatchObject({ isBlocked: true, message: { eventId: spread!.event.id } });
  await run.advanceTo(190_000);
  expect(fates()).toMatchObject({ mochi: "stored", noa: "stored", finn: "ignored" });
  expect(fates()).not.toHaveProperty("pax");
  const { disruptions } = await act({ type: "heal" }, 260);
  expect(disruptions).toEqual([{ type: "partition", fromMs: 150_000, untilMs: 190_000 }]);
  await act({ type: "crash", nara: "noa" });
  await act({ type: "resize", nara: "mochi", maxEvents: 20 });
  expect(fates()).toMatchObject({ pax: "stored", noa: "forgotten", mochi: "forgotten" });
  expect(run.snapshot({ event: "unknown" }).spread).toBeUndefined();
});

test("a postcard and a checkpoint are followed, and failures reach the journal", async () => {
  const { run, act, fates } = await startRun({ naraCount: 7 });
  expect((await act({ type: "postcard", nara: "pax" })).spread!.event.type).toBe("postcard-return");
  expect((await act({ type: "checkpoint", nara: "pax" })).spread!.event.kind).toBe("checkpoint");
  expect((await act({ type: "checkpoint", nara: "pax" }, 0)).journal[0]!.type).toBe("failure");
  await act({ type: "latency", ms: 4000 });
  await act(tease, 1);
  expect(fates()).toEqual({ lola: "stored" });
  await act({ type: "loss", percent: 100 });
  const { journal } = await act({ type: "checkpoint", nara: "noa" }, 310);
  expect(journal.find(({ type }) => type === "failure")).toMatchObject({ nara: "noa" });
  run.instance("lola")!.trace(() => expect.unreachable("a bug"));
  expect(JSON.stringify((await act({ ...tease, target: "noa" })).journal)).toContain("a bug");
});

test("without the plaza, a forgery is rejected and a lie is stored", async () => {
  const { run, act, fates } = await startRun();
  await act({ type: "plaza", isOn: false });
  await act({ ...tease, type: "forge" });
  expect(Object.values(fates())).toEqual(Array(4).fill("rejected"));
  await act({ ...tease, type: "lie" });
  expect(Object.values(fates())).toEqual(Array(5).fill("stored"));
  expect((await run.apply({ ...tease, target: "yuki" })).ok).toBe(false);
  expect((await run.apply({ type: "partition", naras: [...cast] })).ok).toBe(false);
  expect((await run.query("pax", "writeNote", ["tea"])).ok).toBe(false);
});

async function watch(run: LabRun, name: CastName) {
  const event = run.instance(name)!.runtime.ledger.events().at(-1)?.id ?? "";
  structuredClone([run.snapshot({ subject: name, event }), run.instance(name)!.view()]);
  const queries = {
    recallEvents: [{ limit: 5 }],
    explainEvent: [event],
    explainBeliefs: ["pax"],
    describeTimeline: [],
    replayClout: [1_800_000_000_000],
    explainOpinion: ["pax", "lola"],
    compareOpinions: [cast.slice(0, 5), ["lola"]],
    describeMemory: [null],
    describeUptime: ["noa"],
    describeRelationship: ["noa"],
    listCheckpoints: ["pax"],
    listDistances: [],
  };
  for (const [command, input] of Object.entries(queries))
    expect((await run.query(name, command, input)).ok, command).toBe(true);
}

test("neither the slicing of time nor watching changes a run", async () => {
  const actions: LabAction[] = [
    { type: "note", nara: "noa", text: "tea" },
    { type: "loss", percent: 5 },
    { type: "postcard", nara: "pax" },
    { type: "resize", nara: "finn", maxEvents: 20 },
    { type: "checkpoint", nara: "pax" },
    { type: "plaza", isOn: false },
    tease,
    { type: "plaza", isOn: true },
    { type: "stop", nara: "noa" },
    { type: "restart", nara: "noa" },
  ];
  const plain = await startRun({ bootMs: 0 });
  const watched = await startRun({ bootMs: 0 });
  for (const action of actions) {
    const { nowMs } = await plain.act(action, 35.5);
    await watched.run.apply(action);
    for (let slice = 0; watched.run.nowMs() < nowMs; slice++) {
      await watched.run.advanceTo(Math.min(nowMs, watched.run.nowMs() + 777));
      await watch(watched.run, cast[slice % 5]!);
    }
  }
  const outcomeOf = ({ run, traffic }: typeof plain) => [
    run.checksum(),
    traffic,
    run.instance("pax")!.runtime.lives.inputOf("noa"),
  ];
  expect(outcomeOf(watched)).toEqual(outcomeOf(plain));
});
