import { expect, test } from "vitest";
import { type CastName, cast, type LabAction } from "../contract/script.ts";
import type { SentMessage } from "../contract/snapshot.ts";
import { createRun, type LabRun } from "./run.ts";

const tease = { type: "tease", nara: "lumi", target: "pim" } as const;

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
  expect((await act({ type: "note", nara: "pim", text: "tea" })).naras[1]!.confidants).toHaveLength(
    3,
  );
  expect((await act({ type: "stop", nara: "pim" })).beliefs[0]!.online).toBe("OFFLINE");
  expect((await run.query("pim", "compareOpinions", [["oda"], ["fen"]])).ok).toBe(true);
  const { naras } = await act({ type: "restart", nara: "pim" }, 30);
  expect(naras[1]).toMatchObject({ note: "tea", restarts: 1, uptimeS: 185 });
  expect((await act({ type: "crash", nara: "oda" })).beliefs[0]!.online).toBe("ONLINE");
  const known = await run.query("oda", "describeLife", ["pim"]);
  expect((await act({ type: "add" }, 60)).naras[5]!.heldEvents).toBeGreaterThan(10);
  expect(await run.query("oda", "describeLife", ["pim"])).toEqual(known);
});

test("a tease is blocked by a partition, spreads after it, and is forgotten", async () => {
  const { run, act, fates, traffic } = await startRun();
  await act({ type: "partition", naras: ["pim"] }, 0);
  const { journal, spread } = await act(tease, 0);
  expect(journal[0]).toMatchObject({ type: "unreachable", nara: "lumi", peer: "pim" });
  expect(traffic.at(-1)).toMatchObject({ isBlocked: true, message: { eventId: spread!.event.id } });
  await run.advanceTo(190_000);
  expect(fates()).toMatchObject({ mochi: "stored", oda: "stored", fen: "ignored" });
  expect(fates()).not.toHaveProperty("pim");
  const { disruptions } = await act({ type: "heal" }, 260);
  expect(disruptions).toEqual([{ type: "partition", fromMs: 150_000, untilMs: 190_000 }]);
  await act({ type: "crash", nara: "oda" });
  await act({ type: "resize", nara: "mochi", maxEvents: 20 });
  expect(fates()).toMatchObject({ pim: "stored", oda: "forgotten", mochi: "forgotten" });
  expect(run.snapshot({ event: "unknown" }).spread).toBeUndefined();
});

test("a postcard and a checkpoint are followed, and failures reach the journal", async () => {
  const { run, act, fates } = await startRun({ naraCount: 7 });
  expect((await act({ type: "postcard", nara: "pim" })).spread!.event.type).toBe("postcard-return");
  expect((await act({ type: "checkpoint", nara: "pim" })).spread!.event.kind).toBe("checkpoint");
  expect((await act({ type: "checkpoint", nara: "pim" }, 0)).journal[0]!.type).toBe("failure");
  await act({ type: "latency", ms: 4000 });
  await act(tease, 1);
  expect(fates()).toEqual({ lumi: "stored" });
  await act({ type: "loss", percent: 100 });
  const { journal } = await act({ type: "checkpoint", nara: "oda" }, 310);
  expect(journal.find(({ type }) => type === "failure")).toMatchObject({ nara: "oda" });
  run.instance("lumi")!.trace(() => expect.unreachable("a bug"));
  expect(JSON.stringify((await act({ ...tease, target: "oda" })).journal)).toContain("a bug");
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
  expect((await run.query("pim", "writeNote", ["tea"])).ok).toBe(false);
});

async function watch(run: LabRun, name: CastName) {
  const event = run.instance(name)!.runtime.ledger.events().at(-1)?.id ?? "";
  structuredClone([run.snapshot({ subject: name, event }), run.instance(name)!.view()]);
  const queries = {
    recallEvents: [{ limit: 5 }],
    explainEvent: [event],
    explainBeliefs: ["pim", 0],
    explainOpinion: ["pim", "lumi"],
    compareOpinions: [cast.slice(0, 5), ["lumi"]],
    describeMemory: [null],
    describeUptime: ["oda"],
    describeRelationship: ["oda"],
    listCheckpoints: ["pim"],
    listDistances: [],
  };
  for (const [command, input] of Object.entries(queries))
    expect((await run.query(name, command, input)).ok, command).toBe(true);
}

test("neither the slicing of time nor watching changes a run", async () => {
  const actions: LabAction[] = [
    { type: "note", nara: "oda", text: "tea" },
    { type: "loss", percent: 5 },
    { type: "postcard", nara: "pim" },
    { type: "resize", nara: "fen", maxEvents: 20 },
    { type: "checkpoint", nara: "pim" },
    { type: "plaza", isOn: false },
    tease,
    { type: "plaza", isOn: true },
    { type: "stop", nara: "oda" },
    { type: "restart", nara: "oda" },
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
    run.instance("pim")!.runtime.lives.inputOf("oda"),
  ];
  expect(outcomeOf(watched)).toEqual(outcomeOf(plain));
});
