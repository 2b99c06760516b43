import { expect, test } from "vitest";
import { noLife } from "../../neighbours/life-record.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import { zeroStatus } from "../../neighbours/status.ts";
import { noOpinion } from "../../testing/no-opinion.ts";
import { receiveChau } from "./chau.ts";
import { receiveHeyThere } from "./hey-there.ts";
import type { Howdy } from "./howdy.ts";
import { receiveNewspaper } from "./newspaper.ts";
import { type Receiver, stranger } from "./presence-change.ts";
import { receiveHowdy } from "./receive-howdy.ts";

const nowS = 1_772_366_400;
const bob: Receiver = { myName: "bob", nowS, booting: false, opinion: noOpinion };
const heyThere = { from: "alice", publicKey: "K", meshIp: "", id: "ID", sentAtS: nowS };

const alice: Neighbour = {
  ...stranger("alice"),
  isMet: true,
  status: { ...zeroStatus, publicKey: "K", id: "ID", meshIp: "100.64.0.9", meshEnabled: true },
  life: { ...noLife, online: "ONLINE", startTimeS: 500, lastSeenS: nowS - 10 },
};

const howdyWith = (parts: Partial<Howdy>): Howdy => ({
  from: "alice",
  to: "bob",
  seq: 1,
  you: noLife,
  neighbours: [],
  me: { ...zeroStatus, publicKey: "K" },
  signature: "S",
  ...parts,
});

const onlyAlice = (name: string): Neighbour | undefined => (name === "alice" ? alice : undefined);

test("the author of a hey_there becomes a neighbour", () => {
  const change = receiveHeyThere(undefined, { ...heyThere, meshIp: "10.0.0.1" }, bob);
  expect(change.neighbour).toMatchObject({
    isMet: true,
    status: { publicKey: "K", id: "ID", meshIp: "10.0.0.1", meshEnabled: true },
    life: { online: "ONLINE", startTimeS: nowS },
  });
  expect(change.buzz).toBe(4);
  expect(change.reports).toHaveLength(1);
});

test("the unknown author of an old hey_there does not become a neighbour", () => {
  const change = receiveHeyThere(undefined, { ...heyThere, sentAtS: nowS - 300 }, bob);
  expect(change).toEqual({ neighbour: undefined, buzz: 1, reports: [] });
});

test("a hey_there from well before the last sign of life changes nothing", () => {
  const gone: Neighbour = { ...alice, life: { ...alice.life, online: "OFFLINE" } };
  const again = { ...heyThere, meshIp: "10.0.0.66", sentAtS: gone.life.lastSeenS - 61 };
  expect(receiveHeyThere(gone, again, bob)).toEqual({ neighbour: gone, buzz: 1, reports: [] });
  const back = receiveHeyThere(gone, { ...again, sentAtS: gone.life.lastSeenS - 60 }, bob);
  expect(back.neighbour?.life).toMatchObject({ online: "ONLINE", restarts: 1 });
});

test("a hey_there without a mesh address keeps the old one, and its unsigned id is ignored", () => {
  const change = receiveHeyThere(alice, { ...heyThere, id: "OTHER" }, bob);
  expect(change.neighbour?.status).toMatchObject({ id: "ID", meshIp: "100.64.0.9" });
});

test("what a nara says about itself replaces hearsay", () => {
  const rumour = { ...alice, isMet: false };
  const change = receiveHeyThere(rumour, { ...heyThere, publicKey: "K2", id: "ID2" }, bob);
  expect(change.neighbour?.status).toMatchObject({ publicKey: "K2", id: "ID2" });
});

test("the chau of an online nara is reported, except while booting", () => {
  const chau = { from: "alice", id: "ID", publicKey: "K", sentAtS: nowS };
  const change = receiveChau(alice, chau, bob);
  expect(change.neighbour?.life).toMatchObject({ online: "OFFLINE", lastSeenS: nowS });
  expect(change).toMatchObject({ leftNow: true, buzz: 2 });
  expect(receiveChau(alice, chau, { ...bob, booting: true }).leftNow).toBe(false);
  const gone = change.neighbour;
  expect(receiveChau(gone, { ...chau, sentAtS: nowS + 1 }, bob).leftNow).toBe(false);
});

test("the author of a chau that arrives minutes late was last seen when it left", () => {
  const chau = { from: "alice", id: "ID", publicKey: "K", sentAtS: nowS };
  const change = receiveChau(alice, chau, { ...bob, nowS: nowS + 120 });
  expect(change.neighbour?.life).toMatchObject({ online: "OFFLINE", lastSeenS: nowS });
});

test("the unknown author of a chau does not become a neighbour", () => {
  const chau = { from: "alice", id: "ID", publicKey: "K", sentAtS: nowS };
  expect(receiveChau(undefined, chau, bob).neighbour).toBeUndefined();
});

test("an old chau changes nothing, but the chau of a slow clock does", () => {
  const chau = { from: "alice", id: "ID", publicKey: "K", sentAtS: nowS - 71 };
  const change = receiveChau(alice, chau, bob);
  expect(change.neighbour?.life).toEqual(alice.life);
  expect(change.leftNow).toBe(false);
  const slow = receiveChau(alice, { ...chau, sentAtS: nowS - 70 }, bob);
  expect(slow.neighbour?.life.online).toBe("OFFLINE");
});

test("a howdy to this nara contains a vote and other neighbours", () => {
  const life = { ...noLife, startTimeS: 100, lastSeenS: nowS + 999, restarts: 3 };
  const carol = { name: "carol", publicKey: "KC", meshIp: "10.0.0.3", id: "IC", life };
  const howdy = howdyWith({ you: { ...noLife, startTimeS: 77 }, neighbours: [carol] });
  const change = receiveHowdy(howdy, bob, () => undefined);
  expect(change.neighbour).toMatchObject({ name: "alice", isMet: true, greetedMe: true });
  expect(change.vote).toEqual({ startTimeS: 77, weightS: 0 });
  expect(change.hearsay).toMatchObject([
    {
      name: "carol",
      isMet: false,
      status: { publicKey: "KC", id: "IC", meshIp: "10.0.0.3", meshEnabled: true },
      life: { startTimeS: 100, lastSeenS: 0, restarts: 3, online: "" },
    },
  ]);
});

test("a howdy to another nara only shows that its sender is online", () => {
  const howdy = howdyWith({ to: "dave", you: { ...noLife, startTimeS: 77 } });
  const change = receiveHowdy(howdy, bob, () => undefined);
  expect(change).toMatchObject({ vote: undefined, hearsay: [], buzz: 4 });
  expect(change.neighbour).toMatchObject({ greetedMe: false, life: { online: "ONLINE" } });
});

test("hearsay about this nara is ignored, and hearsay changes no start time or count of a known nara", () => {
  const told = { publicKey: "X", meshIp: "6.6.6.6", id: "X", life: noLife };
  const lie = { ...told, life: { ...noLife, startTimeS: 400, restarts: 99 } };
  const howdy = howdyWith({
    from: "carol",
    neighbours: [
      { ...told, name: "bob" },
      { ...lie, name: "alice" },
    ],
  });
  const change = receiveHowdy(howdy, bob, onlyAlice);
  expect(change.hearsay).toEqual([alice]);
});

test("the Status in a howdy does not replace what its sender has signed", () => {
  const me = { ...zeroStatus, publicKey: "K", id: "EVIL", meshIp: "6.6.6.6", flair: "🍀" };
  const { neighbour } = receiveHowdy(howdyWith({ me }), bob, onlyAlice);
  expect(neighbour?.status).toMatchObject({ id: "ID", meshIp: "100.64.0.9", flair: "🍀" });
  const printed = { ...alice, status: { ...alice.status, version: "1" } };
  const again = receiveHowdy(howdyWith({ me }), bob, () => printed);
  expect(again.neighbour?.status).toEqual(printed.status);
});

test("a howdy does not show that a known nara is still online, because it has no date", () => {
  const { neighbour } = receiveHowdy(howdyWith({}), bob, onlyAlice);
  expect(neighbour?.life).toEqual(alice.life);
});

test("the observations in a Status are not kept", () => {
  const observations = new Map([["x", noLife]]);
  const { neighbour } = receiveHowdy(
    howdyWith({ me: { ...zeroStatus, observations } }),
    bob,
    () => undefined,
  );
  expect(neighbour?.status.observations).toBeNull();
});

test("the whole Status in a newspaper is taken over", () => {
  const status = { ...zeroStatus, publicKey: "K", meshIp: "10.0.0.2", buzz: 9 };
  const first = receiveNewspaper(undefined, { from: "alice", status }, bob);
  expect(first.neighbour).toMatchObject({ isMet: true, status: { meshIp: "10.0.0.2", buzz: 9 } });
  const again = receiveNewspaper(alice, { from: "alice", status }, bob);
  expect(again).toMatchObject({ buzz: 0, reports: [] });
});

test("hearsay does not change the restarts of an absent nara, whose return this nara counts itself", () => {
  for (const online of ["OFFLINE", "MISSING"] as const) {
    const absent: Neighbour = {
      ...alice,
      name: "zoe",
      life: { ...alice.life, online },
    };
    const told = { ...noLife, restarts: 1, lastRestartS: nowS - 5 };
    const zoe = { name: "zoe", publicKey: "Z", meshIp: "", id: "Z", life: told };
    const change = receiveHowdy(howdyWith({ neighbours: [zoe] }), bob, (name) =>
      name === "zoe" ? absent : onlyAlice(name),
    );
    expect(change.hearsay[0]?.life.restarts).toBe(0);
  }
});

test("a newspaper marks an absent nara as online without a restart, because it has no date", () => {
  for (const online of ["OFFLINE", "MISSING"] as const) {
    const away: Neighbour = {
      ...alice,
      life: { ...alice.life, online, lastSeenS: nowS - 1000 },
    };
    const change = receiveNewspaper(away, { from: "alice", status: alice.status }, bob);
    expect(change.neighbour?.life).toMatchObject({ online: "ONLINE", restarts: 0 });
    expect(change.reports).toEqual([]);
  }
});

test("only the nara itself can say its nickname, and take it back", () => {
  const named = { ...alice.status, nickname: "Pipo" };
  const change = receiveNewspaper(alice, { from: "alice", status: named }, bob);
  expect(change.neighbour?.status.nickname).toBe("Pipo");
  const howdy = howdyWith({ me: { ...alice.status, nickname: "Admin" } });
  const greeted = receiveHowdy(howdy, bob, () => change.neighbour);
  expect(greeted.neighbour?.status.nickname).toBe("Pipo");
  const without = receiveNewspaper(change.neighbour, { from: "alice", status: alice.status }, bob);
  expect(without.neighbour?.status.nickname).toBe("");
});
