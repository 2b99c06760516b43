/** A nara learns which others its server has deleted or blocked (docs/explanation/server.md). */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { ApiMethod, ServerApi } from "../../../src/app/base/server-api.ts";
import { admitView } from "../../../src/app/outputs/outputs.ts";
import { gateService } from "../../../src/app/services/gate.ts";
import { naraCacheService } from "../../../src/app/services/nara-cache.ts";
import { albumService } from "../../../src/app/services/user-data/album.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { userDataService } from "../../../src/app/user-data/user-data.ts";
import { unknownAppearance } from "../../../src/nara/base/appearance.ts";
import { createListeners } from "../../../src/nara/base/listeners.ts";
import { err } from "../../../src/nara/base/result.ts";
import { namesIn } from "../../../src/nara/events/sync-event.ts";
import { createNaraWebApi } from "../../../src/nara/nara-web-api.ts";
import type { Neighbour } from "../../../src/nara/neighbours/neighbour.ts";
import { postcardsService } from "../../../src/nara/services/postcards/postcards.ts";
import { newPostcard, withHop } from "../../../src/nara/services/postcards/signature-chain.ts";
import { presenceService } from "../../../src/nara/services/presence/presence.ts";
import { openRemovals } from "../../../src/server/access/removals.ts";
import { createMemoryBus } from "../../../src/server/cluster/bus.ts";
import { singleServerLeases } from "../../../src/server/cluster/leases.ts";
import { openErasures } from "../../../src/server/erasure/erasures.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { realCrypto, seedOf } from "../../support/network.ts";
import { startPostNetwork } from "../../support/post-network.ts";

async function startNetwork() {
  const network = createAppNetwork({ meshLatencyMs: 20 });
  const { clock } = network;
  const [store, bus, leases] = [createMemoryStore(clock), createMemoryBus(), singleServerLeases];
  const erasures = await openErasures({ store, bus, leases, clock, log: () => {} });
  const changes = createListeners<void>();
  let blocked = new Set<string>();
  const blocklist = {
    naras: () => blocked,
    hasNara: (...entries: readonly string[]) => entries.some((entry) => blocked.has(entry)),
    onChange: changes.add,
  };
  const removals = openRemovals({ clock, blocklist, erasures });
  const options = { store: erasures.store, bus, erasures, blocklist, removals };
  const post = await startPostNetwork(options, network);
  return {
    ...post,
    async setBlocks(...entries: readonly string[]) {
      blocked = new Set(entries);
      changes.notify();
      await clock.pass({ seconds: 3 });
    },
    async erase(nara: AppNara) {
      await post.during(nara.stop());
      await post.done(post.connectionOf(nara).request("nara.erase", {}));
    },
    befriend: async (inviter: AppNara, invited: AppNara) =>
      post.done(invited.acceptInvitation((await post.done(inviter.invite())).code), 5),
  };
}

const keyOf = (nara: AppNara): string => nara.runtime.me.publicKey;
const removalOf = (observer: AppNara, nara: AppNara) =>
  observer.runtime.apiOf(naraCacheService).removalOf({ name: nara.name, key: keyOf(nara) });
const standingOf = (observer: AppNara, { name }: AppNara) =>
  observer.runtime.apiOf(gateService).standingOf({ name });
const userDataOf = (nara: AppNara): string =>
  JSON.stringify([...nara.runtime.apiOf(userDataService).records.values()]);
const mentions = (holder: AppNara, name: string) =>
  holder.dumpEvents().filter((event) => namesIn(event).includes(name));

/** Records the methods that a nara calls, and fails those for which `fails` is true. */
const observed =
  (calls: ApiMethod[], fails: (method: ApiMethod) => boolean = () => false) =>
  (server: ServerApi): ServerApi => ({
    ...server,
    async request(method, params) {
      calls.push(method);
      return fails(method) ? err("unavailable") : server.request(method, params);
    },
  });

test.for(["name", "key"] as const)(
  "a block by %s and its end reach an open nara within seconds, and a closed one when it returns",
  async (target) => {
    const post = await startNetwork();
    const [troll, ana, ben] = [
      await post.open("troll"),
      await post.open("ana"),
      await post.open("ben"),
    ];
    await post.befriend(troll, ben);
    for (const nara of [troll, ben]) await post.close(nara);

    await post.setBlocks(target === "name" ? troll.name : keyOf(troll));
    expect([removalOf(ana, troll), removalOf(ana, ben)]).toEqual(["blocked", undefined]);
    const refusal = { ok: false, error: { code: "blocked-recipient" } };
    expect(await ana.tease("troll")).toMatchObject(refusal);
    expect(await ana.wave("troll")).toMatchObject(refusal);
    expect(await ana.play("troll", "rock")).toMatchObject(refusal);
    const returned = await post.open("ben");
    expect(removalOf(returned, troll)).toBe("blocked");
    const blocked = [{ key: keyOf(troll), name: "troll", isByOperator: true }];
    expect(returned.view().friends).toMatchObject({ all: [], blocked });
    expect(await post.during(returned.writeLetter(keyOf(troll), "Hi"))).toMatchObject(refusal);
    await post.close(returned);

    await post.setBlocks();
    expect(removalOf(ana, troll)).toBeUndefined();
    const again = await post.open("ben");
    expect(removalOf(again, troll)).toBeUndefined();
    expect(again.view().friends.blocked).toEqual([]);
    expect(again.view().friends.all).toMatchObject([{ name: "troll", standing: "friend" }]);
  },
);

test.for([
  ["the operator", "ghost"],
  ["the operator", "troll"],
  ["the user", "troll"],
] as const)(
  "once %s has blocked %s, a forwarded postcard that claims this author is hidden",
  async ([blocker, author]) => {
    const post = await startNetwork();
    const [troll, ben, ana] = [
      await post.open("troll"),
      await post.open("ben"),
      await post.open("ana"),
    ];
    await post.clock.pass({ minutes: 1 });
    // No signature proves the author. Ana has the troll's key, and has never heard of the ghost.
    const keyPair = realCrypto.keyPair(seedOf("ben of the seed"));
    const card = withHop(newPostcard(author, "paste your soul", 1n), "ben", keyPair, 1n);
    await post.during(ana.runtime.apiOf(postcardsService).carry(card, ben.name, false));
    const isShown = () =>
      JSON.stringify(admitView(ana.view(), ana.runtime.apiOf(gateService).open())).includes(
        "paste your soul",
      );
    const setBlock = (isBlocked: boolean) =>
      blocker === "the user"
        ? post.done(ana.block(keyOf(troll), author, isBlocked))
        : post.setBlocks(...(isBlocked ? [author] : []));
    expect(isShown()).toBe(true);
    await setBlock(true);
    expect(isShown()).toBe(false);
    await setBlock(false);
    expect(isShown()).toBe(true);
  },
);

test("nothing is sent to a nara that the user has blocked, and its games do not count", async () => {
  const post = await startNetwork();
  const [troll, ana] = [await post.open("troll"), await post.open("ana")];
  const gameCount = () => Object.values(ana.view().games).reduce((sum, count) => sum + count);
  await post.done(ana.play("troll", "rock"));
  const { code } = await post.done(troll.invite());
  expect(gameCount()).toBe(1);

  await post.done(ana.block(keyOf(troll), "troll", true));
  for (const attempt of [
    ana.play("troll", "rock"),
    ana.tease("troll"),
    ana.wave("troll"),
    ana.acceptInvitation(code),
  ])
    expect(await post.during<unknown>(attempt)).toEqual(err({ code: "blocked" }));
  const declined = err({ code: "unwilling-player", name: "ana" });
  expect(await post.during(troll.play("ana", "rock"))).toEqual(declined);
  await post.done(troll.wave("ana"));
  expect(gameCount()).toBe(0);
  const { activities } = admitView(ana.view(), ana.runtime.apiOf(gateService).open());
  expect(JSON.stringify(activities)).not.toContain("troll");

  await post.done(ana.block(keyOf(troll), "troll", false));
  expect(gameCount()).toBe(1);
});

test("residents withhold what they hold of a blocked nara, also from their web API, until the unblock", async () => {
  const post = await startNetwork();
  await post.close(await post.open("sleeper"));
  const troll = await post.open("troll");
  const { id } = await post.done(troll.tease("sleeper", "paste-your-soul"), 12);
  await post.close(troll);
  const holder = post.residents.find(({ runtime }) => runtime.ledger.has(id))!;
  const { neighbour, neighbours } = holder.runtime.apiOf(presenceService);
  const withTrend = (one?: Neighbour) =>
    one && { ...one, status: { ...one.status, trend: "troll-style" } };
  Object.assign(holder.runtime.apiOf(presenceService), {
    neighbour: (name: string) => withTrend(neighbour(name)),
    neighbours: () => neighbours().map(withTrend),
  });
  holder.setWebApi(createNaraWebApi);
  const paths = [
    ..."narae.json api.json metrics network/map proximity world/journeys".split(" "),
    ..."clout teases recent".split(" ").map((path) => `social/${path}`),
    ...["events", "checkpoints", "projections", `event/${id}`].map((it) => `api/inspector/${it}`),
    ...["sleeper", "troll", holder.name].map((name) => `profile/${name}.json`),
  ];
  const pathsWithTroll = async () => {
    const found = [];
    for (const path of paths) {
      const request = { method: "GET", headers: new Map(), body: new Uint8Array() };
      const { body } = await post.during(holder.webApi!.handle({ ...request, target: `/${path}` }));
      if (/troll|paste-your-soul/.test(Buffer.from(body).toString())) found.push(path);
    }
    return found;
  };
  const before = await pathsWithTroll();
  expect(before).toEqual(expect.arrayContaining(["narae.json", "profile/sleeper.json"]));

  await post.setBlocks(keyOf(troll));
  expect(await pathsWithTroll()).toEqual([]);
  const sleeper = await post.open("sleeper");
  await post.clock.pass({ minutes: 2 });
  expect(mentions(sleeper, "troll")).toEqual([]);
  expect(sleeper.neighbour("troll")).toBeUndefined();
  expect(JSON.stringify(sleeper.view())).not.toContain("troll");
  await post.close(sleeper);

  await post.setBlocks();
  expect(await pathsWithTroll()).toContain("profile/sleeper.json");
  expect(JSON.stringify((await post.open("sleeper")).view().activities)).toContain("troll");

  await post.done(holder.tease("troll"), 12);
  await post.setBlocks(keyOf(troll));
  expect(await pathsWithTroll(), "as the target of a tease").toEqual([]);
});

test.for(["name", "key"] as const)(
  "a page that was opened during a block by %s gets the missed events after the unblock",
  async (target) => {
    const post = await startNetwork();
    await post.close(await post.open("sleeper"));
    const troll = await post.open("troll");
    const { id } = await post.done(troll.tease("sleeper"), 12);
    await post.close(troll);
    await post.clock.pass({ minutes: 20 });
    await post.setBlocks(target === "name" ? troll.name : keyOf(troll));
    const sleeper = await post.open("sleeper");
    await post.clock.pass({ minutes: 5 });
    expect(sleeper.runtime.ledger.has(id)).toBe(false);

    await post.setBlocks();
    await post.clock.pass({ minutes: 15 });
    expect(sleeper.runtime.ledger.has(id)).toBe(true);
    expect(JSON.stringify(sleeper.view().activities)).toContain("troll");
  },
);

test("a blocked nara's waiting letter is delivered only after the unblock", async () => {
  const post = await startNetwork();
  const [troll, ana] = [await post.open("troll"), await post.open("ana")];
  await post.befriend(troll, ana);
  await post.close(ana);
  await post.done(troll.writeLetter(keyOf(ana), "Held back"));
  await post.close(troll);

  await post.setBlocks("troll");
  const returned = await post.open("ana");
  expect(userDataOf(returned)).not.toContain("Held back");
  await post.setBlocks();
  expect(returned.view().friends.all[0]?.lastLetter?.text).toBe("Held back");
});

test.for(["open", "closed"] as const)(
  "a friend whose page is %s learns of a deletion before writing, and keeps the letters",
  async (page) => {
    const post = await startNetwork();
    const [ana, first] = [await post.open("ana"), await post.open("ben")];
    await post.done(ana.setPreferences({ nickname: "Annie" }));
    await post.befriend(ana, first);
    await post.done(ana.writeLetter(keyOf(first), "Goodbye"), 5);
    expect(userDataOf(first)).toContain("Annie");
    if (page === "closed") await post.close(first);
    await post.erase(ana);

    const ben = page === "open" ? first : await post.open("ben");
    const deleted = { standing: "deleted", nickname: "", lastLetter: { text: "Goodbye" } };
    expect(ben.view().friends.all).toMatchObject([deleted]);
    expect(removalOf(ben, ana)).toBe("deleted");
    for (const attempt of [
      ben.writeLetter(keyOf(ana), "Are you there?"),
      ben.greetFriend(keyOf(ana), "wave"),
      ben.playWithFriend(keyOf(ana), "rock"),
      ben.tease("ana"),
    ])
      expect(await post.during<unknown>(attempt)).toEqual(
        err({ code: "erased-recipient", name: "ana" }),
      );

    // Another device gets the deletion with the user data, even if it cannot ask.
    await post.close(ben);
    const wrapServer = observed([], (method) => method === "directory.removals");
    const other = await post.open("ben", { deviceStore: createMemoryDevice(), wrapServer });
    expect(other.view().friends.all).toMatchObject([deleted]);
    // A signed letter holds its sender's card, and must stay as it is to serve as proof.
    const records = [...other.runtime.apiOf(userDataService).records.values()];
    const cards = records.filter(({ key }) => !key.startsWith("messages/"));
    expect(JSON.stringify(cards)).not.toContain("Annie");
  },
);

test("a letter that bounces marks the friend as deleted", async () => {
  const post = await startNetwork();
  const wrapServer = observed([], (method) => method === "directory.removals");
  const [ana, ben] = [await post.open("ana"), await post.open("ben", { wrapServer })];
  await post.befriend(ana, ben);
  await post.erase(ana);
  expect(ben.view().friends.all[0]?.standing).toBe("friend");
  await post.done(ben.writeLetter(keyOf(ana), "Are you there?"));
  expect(ben.view().friends.all).toMatchObject([{ standing: "deleted", lastSentState: "erased" }]);
  expect(standingOf(ben, ana)).toBe("deleted");
});

test("a deleted friend stays deleted when the server's tombstone expires", async () => {
  const post = await startNetwork();
  const [ana, ben] = [await post.open("ana"), await post.open("ben")];
  await post.befriend(ana, ben);
  await post.erase(ana);
  expect(removalOf(ben, ana)).toBe("deleted");

  ben.runtime.apiOf(naraCacheService).setRemoval({ name: "ana", key: keyOf(ana) }, undefined);
  expect(standingOf(ben, ana)).toBe("deleted");
  expect(ben.view().friends.all).toMatchObject([{ standing: "deleted" }]);
  expect(await ben.tease("ana")).toEqual(err({ code: "erased-recipient", name: "ana" }));
});

test("a failed request changes nothing and is retried, and only a known nara's change causes one", async () => {
  const post = await startNetwork();
  const calls: ApiMethod[] = [];
  let isFailing = false;
  const wrapServer = observed(calls, () => isFailing);
  const [troll, ana] = [await post.open("troll"), await post.open("ana", { wrapServer })];
  await post.setBlocks("troll");

  calls.length = 0;
  await post.setBlocks("troll", "somebody-else");
  await post.clock.pass({ minutes: 10 });
  expect(calls).not.toContain("directory.removals");

  isFailing = true;
  await post.setBlocks();
  expect(calls).toContain("directory.removals");
  expect(removalOf(ana, troll)).toBe("blocked");
  isFailing = false;
  await post.clock.pass({ seconds: 30 });
  expect(removalOf(ana, troll)).toBeUndefined();

  await post.setBlocks("troll", ...Array.from({ length: 300 }, (_, index) => `name-${index}`));
  expect(removalOf(ana, troll)).toBe("blocked");
});

test("the album leaves out the games and stamps of a blocked nara while the block lasts", async () => {
  const post = await startNetwork();
  const [ana, troll] = [await post.open("ana"), await post.open("troll")];
  const mark = { nara: "troll", aura: unknownAppearance.aura, stamp: "🌸", atMs: 1, signature: "" };
  const items = (["game", "postcard", "stamp"] as const).map((kind) => {
    const nara = { name: "ana", ...unknownAppearance };
    return { id: kind, kind, nara, atMs: 1, sentAtMs: 0, text: "", marks: [mark] };
  });
  await post.done(ana.runtime.apiOf(albumService).add(() => items));
  for (const isBlocked of [true, false]) {
    await post.done(ana.block(keyOf(troll), "troll", isBlocked));
    const kinds = (await post.done(ana.listAlbumItems())).map(({ kind }) => kind);
    expect(kinds).toEqual(isBlocked ? ["postcard"] : ["game", "postcard", "stamp"]);
  }
});
