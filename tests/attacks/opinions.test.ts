/** The effect of hearsay and of many signed observations of one nara on opinions. */
import { expect, test } from "vitest";
import { newSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { createProjections } from "../../src/nara/projections/projections.ts";
import {
  type AttackedNara,
  bob,
  carol,
  checkpointOf,
  createAttackedNara,
  dave,
  mallory,
  missingPayload,
  nowNs,
  nowS,
  repeat,
  restartPayload,
  secondsNs,
  signingNara,
} from "./attacked-nara.ts";

const startS = nowS - 100_000n;
const fromSync = (from: string) => ({ path: "sync", from }) as const;

function projectionsOf(nara: AttackedNara) {
  const giver = { soulText: "", personality: { agreeableness: 50, sociability: 50, chill: 50 } };
  return createProjections(nara.ledger, giver, { nowNs: () => nowNs });
}

/** Bob, carol and dave report the same about erin: 3 restarts since `startS`. */
async function createSceneWithErin() {
  const nara = createAttackedNara({ capacity: 20_000 });
  const projections = projectionsOf(nara);
  const erin = signingNara("erin");
  nara.keyring.pin(erin.name, erin.id, erin.publicKey);
  const told = [bob, carol, dave].map((by, index) =>
    by.signEvent(
      "observation",
      { ...restartPayload, observer: by.name, subject: "erin", start_time: startS },
      nowNs - secondsNs(index + 1),
    ),
  );
  expect((await nara.take(told, fromSync("bob"))).added).toBe(3);
  return { nara, projections, erin, opinion: () => projections.opinions.opinionOf("erin", wallS) };
}

const wallS = Number(nowS);

const falseObservations = (count: number): SyncEvent[] =>
  repeat(count, (index) =>
    newSyncEvent("observation", nowNs - BigInt(index), {
      ...restartPayload,
      observer: `ghost-${index}`,
      subject: "erin",
      start_time: nowS - 500_000n,
      restart_num: 900_000n,
    }),
  );

test("any amount of hearsay from one nara counts as one voice", async () => {
  const once = await createSceneWithErin();
  await once.nara.take(falseObservations(1), fromSync("mallory"));
  const often = await createSceneWithErin();
  expect((await often.nara.take(falseObservations(2000), fromSync("mallory"))).added).toBe(2000);
  expect(often.opinion()).toEqual(once.opinion());
  expect(often.opinion().restarts).toBe(3);
});

test("a thousand signed observations of one nara count as one voice", async () => {
  const lies = (count: number): SyncEvent[] =>
    repeat(count, (index) =>
      mallory.signEvent(
        "observation",
        {
          ...restartPayload,
          observer: "mallory",
          subject: "erin",
          start_time: nowS - 500_000n,
          restart_num: 900_000n - BigInt(index),
        },
        nowNs - BigInt(index),
      ),
    );
  const once = await createSceneWithErin();
  await once.nara.take(lies(1), fromSync("mallory"));
  const often = await createSceneWithErin();
  await often.nara.take(lies(1000), fromSync("mallory"));
  expect(often.opinion()).toEqual(once.opinion());
  expect(often.opinion().restarts).toBe(3);
});

test("a copy of a restart in another name neither replaces the report nor keeps it out", async () => {
  const fields = { ...restartPayload, subject: "carol", start_time: startS };
  const report = newSyncEvent("observation", nowNs, { ...fields, observer: "bob" });
  const copy = mallory.signEvent("observation", { ...fields, observer: "mallory" }, nowNs);
  expect(copy.id).toBe(report.id);
  const arrivals = [
    { event: report, from: "bob" },
    { event: copy, from: "mallory" },
  ];
  for (const order of [arrivals, arrivals.toReversed()]) {
    const nara = createAttackedNara();
    // Guides send no hearsay, so bob gets his standing from one.
    nara.standing.setGuides([carol.publicKey]);
    nara.standing.setReports(carol.publicKey, [
      { publicKey: bob.publicKey, hasStanding: true, knownMinutes: 0, onlineMinutes: 0 },
    ]);
    for (const { event, from } of order) await nara.take([event], fromSync(from));
    expect(nara.ledger.reportersOf(report.id)).toEqual(["bob"]);
  }
});

test("a forged checkpoint does not change an opinion, a valid one does", async () => {
  const { nara, erin, opinion } = await createSceneWithErin();
  const before = opinion();
  const minted = checkpointOf(erin, Array(5).fill(mallory));
  await nara.take([newSyncEvent("checkpoint", nowNs, minted)], fromSync("mallory"));
  expect(opinion()).toEqual(before);
  const attested = checkpointOf(erin, [bob, carol]);
  await nara.take([newSyncEvent("checkpoint", nowNs, attested)], fromSync("mallory"));
  expect(opinion()).toMatchObject({ totalUptimeS: 86_400 });
});

test("hearsay does not change who is online", async () => {
  const nara = createAttackedNara();
  const projections = projectionsOf(nara);
  await nara.take([bob.signEvent("social", { type: "tease", actor: "bob", target: "carol" })]);
  expect(projections.online.statusOf("bob", nowNs)).toBe("ONLINE");
  const hearsay = newSyncEvent("observation", nowNs + secondsNs(1), {
    ...missingPayload,
    observer: "carol",
    subject: "bob",
  });
  expect((await nara.take([hearsay], { path: "zine", from: "mallory" })).added).toBe(1);
  expect(projections.online.statusOf("bob", nowNs)).toBe("ONLINE");
});
