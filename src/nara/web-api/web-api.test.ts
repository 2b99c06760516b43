import { expect, test } from "vitest";
import type { StashView } from "../../app/view/view.ts";
import { secondsOf } from "../base/nanoseconds.ts";
import { err, ok } from "../base/result.ts";
import { heartbeatPayload } from "../events/social.ts";
import { newSyncEvent } from "../events/sync-event.ts";
import { newPostcard } from "../services/postcards/signature-chain.ts";
import type { Note } from "../services/stash/note.ts";
import { addEvent } from "../testing/add-event.ts";
import { testIdentityNamed, textOf } from "../testing/mesh-nara.ts";
import { saidAt } from "../testing/reports-about-bob.ts";
import { createWebApiFixture } from "../testing/web-api-fixture.ts";
import { maxListeners } from "./web-api.ts";

const readable = [
  "/narae.json",
  "/api.json",
  "/profile/alice.json",
  "/social/clout",
  "/social/teases",
  "/social/recent",
  "/world/journeys",
  "/network/map",
  "/proximity",
  "/api/inspector/events",
  "/api/inspector/checkpoints",
  "/api/inspector/projections",
];

const allButMallory = (name: string) => (name === "mallory" ? "new" : "trusted");

test("heartbeats are not listed as teases", async () => {
  const { get, ledger, clock } = createWebApiFixture();
  addEvent(ledger, newSyncEvent("social", clock.nowNs(), heartbeatPayload("bob")));
  const { events } = JSON.parse(textOf(await get("/social/recent")));
  expect(events.map(({ reason }: { reason: string }) => reason)).not.toContain("still-here");
});

test("a name with markup is escaped in all responses, and the JSON stays valid", async () => {
  const hostile = '<script>alert("x")</script>\u2028';
  const { get } = createWebApiFixture({ names: [hostile] });
  for (const path of readable) {
    const text = textOf(await get(path));
    expect(text, path).not.toMatch(/[<>&\u2028]/);
    expect(() => JSON.parse(text), path).not.toThrow();
  }
  const profile = await get(`/profile/${encodeURIComponent(hostile)}.json`);
  expect(JSON.parse(textOf(profile)).name).toBe(hostile);
});

test("a name cannot add a line to the metrics", async () => {
  const { get } = createWebApiFixture({ names: ['x"} 1\nnara_online{name="y'] });
  const lines = textOf(await get("/metrics")).split("\n");
  expect(lines.filter((line) => line.startsWith('nara_online{name="y'))).toEqual([]);
  expect(lines).toContain('nara_online{name="x\\"} 1\\nnara_online{name=\\"y"} 1');
});

test("only the owner can send a postcard", async () => {
  const sent: string[] = [];
  const scene = createWebApiFixture({
    more: {
      async startJourney(message) {
        sent.push(message);
        return { ok: true, value: newPostcard("alice", message, 1n) };
      },
    },
  });
  const body = '{"message":"hi <b>"}';
  expect((await scene.post("/world/start", body)).status).toBe(401);
  const stranger = await scene.post("/world/start", body, testIdentityNamed("mallory"));
  expect(JSON.parse(textOf(stranger))).toEqual({
    success: false,
    message: "Only the owner of this nara can do this: unknown sender: mallory",
  });
  const impostor = { ...testIdentityNamed("mallory"), name: "alice" };
  expect((await scene.post("/world/start", body, impostor)).status).toBe(401);
  expect(sent).toEqual([]);
  const mine = await scene.post("/world/start", body, scene.alice);
  expect(JSON.parse(textOf(mine))).toMatchObject({ success: true, message: "hi <b>" });
  expect((await scene.post("/world/start", body, scene.alice)).status).toBe(401);
  expect(sent).toEqual(["hi <b>"]);
  expect(scene.drops).toEqual(["unsigned", "invalid_signature", "invalid_signature", "duplicate"]);
});

test("an invalid request from the owner gets a specific error", async () => {
  const { post, alice, clock } = createWebApiFixture();
  const postAsOwner = async (path: string, body: string) => {
    await clock.advance(1);
    const { status, body: bytes } = await post(path, body, alice);
    return `${status} ${textOf({ body: bytes })}`;
  };
  expect(await postAsOwner("/world/start", "{")).toBe("400 Invalid JSON\n");
  expect(await postAsOwner("/world/start", "{}")).toBe("400 Message is required\n");
  expect(await postAsOwner("/world/start", '{"message":"hi"}')).toBe(
    "503 World journey not initialized\n",
  );
  expect(await postAsOwner("/world/start", "x".repeat(70_000))).toBe(
    "413 Request body too large\n",
  );
});

test("a profile contains what a neighbour has reported about others, with their barrios", async () => {
  const { get, ledger, clock } = createWebApiFixture();
  const startS = clock.nowNs() / 1_000_000_000n;
  const report = { observer: "bob", subject: "carol", importance: 3n };
  const events = [
    { ...report, type: "first-seen", start_time: startS },
    { ...report, type: "restart", start_time: startS, restart_num: 2n, last_restart: startS + 1n },
    { ...report, type: "status-change", online_state: "OFFLINE" },
    { ...report, subject: "alice", type: "status-change", online_state: "ONLINE" },
  ];
  for (const payload of events) {
    await clock.advance(1);
    addEvent(ledger, newSyncEvent("observation", clock.nowNs(), payload));
  }
  const profileOf = async (name: string) => JSON.parse(textOf(await get(`/profile/${name}.json`)));
  expect((await profileOf("bob")).observations).toEqual({
    alice: { online: "ONLINE", cluster_name: "ice cream", cluster_emoji: "🍧" },
    carol: {
      restarts: 2,
      start_time: Number(startS),
      online: "OFFLINE",
      last_restart: Number(startS) + 1,
      cluster_name: "popcorn",
      cluster_emoji: "🍿",
    },
  });
  expect((await profileOf("alice")).observations).toMatchObject({
    alice: { cluster_name: "ice cream" },
    bob: { cluster_name: "popcorn" },
  });
});

test("a profile omits observations that a stranger forged in the neighbour's name", async () => {
  const { get, ledger, clock } = createWebApiFixture({ tierOf: allButMallory });
  const lie = { observer: "bob", subject: "carol", type: "status-change", online_state: "MISSING" };
  const event = newSyncEvent("observation", clock.nowNs(), { ...lie, importance: 2n });
  addEvent(ledger, event, { proof: "vouched", voucher: "mallory" });
  expect(JSON.parse(textOf(await get("/profile/bob.json"))).observations).toEqual({});
});

test("the stash is only shown for signed requests", async () => {
  const { get, post } = createWebApiFixture();
  expect((await get("/api/stash/status")).status).toBe(401);
  expect((await get("/api/stash/update")).status).toBe(405);
  expect((await post("/api/stash/recover", "{}")).status).toBe(401);
});

test("the owner reads and writes the stash", async () => {
  let note: Note | undefined;
  const written: string[] = [];
  const view: StashView = {
    isSearching: false,
    exists: true,
    savedAtMs: 5000,
    hasEarlier: false,
    wanted: 3,
    confidants: ["bob"],
    keeping: { owners: 2, bytes: 300, capacity: 5 },
  };
  const { get, post, alice, clock } = createWebApiFixture({
    more: {
      stash: {
        note: () => note,
        views: { stash: () => view },
        async write(text) {
          written.push(text);
          return text === "null"
            ? err({ code: "note-not-replicated", detail: "nobody is here" })
            : ok(undefined);
        },
      },
    },
  });
  const requestAsOwner = async (path: string, body?: string) => {
    await clock.advance(1);
    const response = await (body === undefined ? get(path, alice) : post(path, body, alice));
    return textOf(response).trim();
  };
  expect(JSON.parse(await requestAsOwner("/api/stash/status"))).toEqual({
    has_stash: false,
    my_stash: null,
    target_count: 3,
    confidants: [
      { id: "id of bob", name: "bob", status: "confirmed", memory_mode: "", online: true },
    ],
    metrics: { stashes_stored: 2, total_bytes: 300, storage_limit: 5 },
  });
  note = { text: "fern", savedAtMs: 5999 };
  expect(await requestAsOwner("/api/stash/status")).toContain(
    '{"data":{"note":"fern"},"timestamp":5}',
  );
  note = { text: '{"b":[1],"a":"<"}', savedAtMs: 5999 };
  expect(await requestAsOwner("/api/stash/status")).toContain('"data":{"a":"<","b":[1]}');
  expect(await requestAsOwner("/api/stash/confidants")).toContain('"name":"bob"');
  expect(await requestAsOwner("/api/stash/update", '{"a":1} ')).toContain('"success":true');
  expect(await requestAsOwner("/api/stash/update", "null")).toBe(
    '{"message":"Failed to distribute stash: nobody is here","success":false}',
  );
  expect(await requestAsOwner("/api/stash/update", "{")).toBe("Invalid JSON");
  expect(await requestAsOwner("/api/stash/recover", "{}")).toContain('"success":true');
  expect(written).toEqual(['{"a":1}', "null"]);
});

test("events are paged, newest first, within bounds, and filtered", async () => {
  const scene = createWebApiFixture();
  for (let count = 0; count < 150; count++) {
    await scene.clock.advance(1);
    scene.tease("bob");
  }
  const listEvents = async (query: string) =>
    JSON.parse(textOf(await scene.get(`/api/inspector/events?${query}`)));
  const usual = await listEvents("");
  expect(usual).toMatchObject({ total: 153, has_more: true });
  expect(usual.events).toHaveLength(100);
  expect((await listEvents("limit=5000")).events).toHaveLength(100);
  expect((await listEvents("limit=-1&offset=x")).events).toHaveLength(100);
  const last = await listEvents("limit=10&offset=150");
  expect(last).toMatchObject({ has_more: false });
  expect(last.events).toHaveLength(3);
  expect(await listEvents("service=observation&subject=carol")).toMatchObject({ total: 1 });
  expect(await listEvents("offset=99999")).toMatchObject({ events: [], has_more: false });
});

test("online and offline periods are computed from events, the newest first", async () => {
  const { ledger, get, clock } = createWebApiFixture({ tierOf: allButMallory });
  const startS = secondsOf(clock.nowNs());
  const change = (state: string): void => {
    addEvent(
      ledger,
      newSyncEvent("observation", clock.nowNs(), {
        observer: "alice",
        subject: "bob",
        type: "status-change",
        importance: 1n,
        online_state: state,
      }),
    );
  };
  change("ONLINE");
  await clock.advance(60_000);
  change("OFFLINE");
  await clock.advance(30_000);
  change("ONLINE");
  await clock.advance(10_000);
  const hearsay = { subject: "bob", type: "status-change", online_state: "MISSING" };
  addEvent(
    ledger,
    newSyncEvent("observation", clock.nowNs(), { ...hearsay, observer: "mallory", importance: 1n }),
    { proof: "vouched", voucher: "mallory" },
  );
  const { periods, total_uptime } = JSON.parse(textOf(await get("/api/inspector/uptime/bob")));
  // The total uptime exceeds these periods, so the remainder is listed as the oldest period.
  expect(periods.pop()).toMatchObject({ type: "historical", duration: total_uptime - 70 });
  expect(periods).toEqual([
    { type: "online", start_time: startS + 90, end_time: 0, duration: 10, ongoing: true },
    {
      type: "offline",
      start_time: startS + 60,
      end_time: startS + 90,
      duration: 30,
      ongoing: false,
    },
    { type: "online", start_time: startS, end_time: startS + 60, duration: 60, ongoing: false },
  ]);
});

test("the stream has a limited number of listeners, and only contains recent events about this nara", async () => {
  const { api, ledger, clock, tease } = createWebApiFixture();
  const received: string[] = [];
  const unsubscribe = api.subscribe((text) => received.push(text));
  for (let count = 1; count < maxListeners; count++) {
    expect(api.subscribe(() => {})).toBeDefined();
  }
  expect(api.subscribe(() => {})).toBeUndefined();
  const others = { type: "tease", actor: "bob", target: "carol", reason: "random" };
  addEvent(ledger, newSyncEvent("social", clock.nowNs(), others));
  const old = { ...others, target: "alice" };
  addEvent(ledger, newSyncEvent("social", clock.nowNs() - 120_000_000_000n, old));
  addEvent(ledger, newSyncEvent("social", clock.nowNs(), { ...old, reason: "comeback" }), {
    proof: "vouched",
    voucher: "mallory",
  });
  expect(received).toHaveLength(1);
  await clock.advance(5);
  tease("carol");
  expect(received).toHaveLength(2);
  unsubscribe?.();
  await clock.advance(5);
  tease("bob");
  expect(received).toHaveLength(2);
  expect(api.subscribe(() => {})).toBeDefined();
});

test("health checks get the name of the nara at /", async () => {
  const response = await createWebApiFixture().get("/");
  expect([response.status, textOf(response)]).toEqual([200, '{"server":"alice"}\n']);
});

test("all other paths and invalid ones are passed on to the mesh", async () => {
  const { get } = createWebApiFixture();
  for (const path of [
    "/ping",
    "/narae.json/",
    "//narae.json",
    "/api/nope",
    "/%zz",
    "/a/../api.json",
  ]) {
    expect((await get(path)).status, path).toBe(404);
  }
  expect((await get("/profile/.json")).status).toBe(404);
  expect((await get("/status/bob")).status).toBe(404);
  expect(textOf(await get("/events"))).toBe("SSE not supported\n");
});

test.for([10, 11, 24])(
  "after %i visits, the uptime timeline shows the last ten, and sums up the others",
  async (visits) => {
    const { get, ledger, lives, clock } = createWebApiFixture();
    const nowS = secondsOf(clock.nowNs());
    for (let ago = visits; ago > 0; ago--) {
      addEvent(ledger, saidAt(nowS - ago * 480, "hey-there"));
      addEvent(ledger, saidAt(nowS - ago * 480 + 60, "chau"));
    }
    lives.restore("bob", {
      ...lives.summaryOf("bob"),
      online: "OFFLINE",
      uptimeMs: visits * 60_000,
    });
    const { periods }: { periods: { type: string; duration: number }[] } = JSON.parse(
      textOf(await get("/api/inspector/uptime/bob")),
    );
    const durationsOf = (wanted: string) =>
      periods.flatMap(({ type, duration }) => (type === wanted ? duration : []));
    expect(durationsOf("online")).toEqual(Array(10).fill(60));
    expect(durationsOf("historical")[0] ?? 0).toBe((visits - 10) * 60);
  },
);
