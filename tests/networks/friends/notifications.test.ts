/**
 * Tests push notifications under a virtual clock, from a friend's letter to the request that the
 * push service receives.
 */

import { createECDH } from "node:crypto";
import fc from "fast-check";
import * as v from "valibot";
import { expect, test } from "vitest";
import { createSystemRandom } from "../../../src/adapters/random.ts";
import { type ApiParams, apiLimits, pushDeviceSchema } from "../../../src/app/base/server-api.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { err, ok } from "../../../src/nara/base/result.ts";
import { openPushNotifier, type PushResponse } from "../../../src/server/api/push.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { createMetrics } from "../../../src/server/base/metrics.ts";
import { createDailyQuota } from "../../../src/server/store/capacity.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { encodeJson } from "../../../src/server/store/store.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { startPostNetwork } from "../../support/post-network.ts";
import { seededBytes } from "../../support/seeds/seeded-process.ts";

const keys = {
  p256dh: createECDH("prime256v1").generateKeys("base64url"),
  auth: seededBytes(16).toString("base64url"),
};
const device = (name: string) => ({
  subscription: { endpoint: `https://push.example/${name}`, keys },
  timeZone: "Asia/Tokyo",
  language: "en",
});
const user = (name: string) => ({ name, key: `key of ${name}` });

/**
 * Starts a notifier with one subscribed device. The fake push service returns `responses` in order,
 * and then accepts every request.
 */
async function start(...responses: (PushResponse | "network error")[]) {
  const network = createAppNetwork({ meshLatencyMs: 20 });
  const { clock } = network;
  const store = createMemoryStore(clock);
  const [sent, ttlsS, log]: [string[], number[], string[]] = [[], [], []];
  const metrics = createMetrics();
  const notifier = await openPushNotifier({
    clock,
    store,
    metrics,
    random: createSystemRandom(),
    publicUrl: [],
    warn: (_, text) => log.push(text),
    async send({ endpoint, headers }) {
      sent.push(new URL(endpoint).pathname.slice(1));
      ttlsS.push(Number(headers.TTL));
      const response = responses.shift() ?? { status: 201 };
      return response === "network error"
        ? err({ reason: response, isTransient: true })
        : ok(response);
    },
  });
  const update = (changes: Partial<ApiParams<"push.update">>, quota = createDailyQuota(clock)) =>
    notifier.handlers["push.update"](
      { unsubscribe: [], ...changes },
      { ...user("ana"), quota, village: 1, mayRequest: () => true, waitUntil() {} },
    );
  await update({ subscribe: device("phone") });
  const notify = (from = "ben", mayRequest = () => true) =>
    notifier.notify({ to: user("ana"), from: user(from), notice: "letter", mayRequest });
  const write = (...args: Parameters<typeof notify>) => {
    void notify(...args);
    return clock.pass({ seconds: 1 });
  };
  /** Returns quiet hours in Tokyo time that start and end the given number of minutes from now. */
  const quietHours = (from: number, to: number) => {
    const now = Math.floor(msOf(clock.nowNs()) / 60_000) + 9 * 60;
    return { fromMinute: (now + from) % 1440, toMinute: (now + to) % 1440 };
  };
  return {
    network,
    clock,
    store,
    notifier,
    metrics,
    responses,
    sent,
    ttlsS,
    log,
    update,
    notify,
    write,
    quietHours,
  };
}

test.each([200, 201, 202])(
  "after a %i, each friend causes at most one notification an hour",
  async (status) => {
    const { notify, sent, clock } = await start({ status });
    await Promise.all([notify("ben"), notify("ben"), notify("cleo")]);
    await clock.pass({ minutes: 59 });
    await notify();
    expect(sent).toHaveLength(2);
    await clock.pass({ minutes: 2 });
    await notify();
    expect(sent).toHaveLength(3);
  },
);

test("each attempt is counted with its result", async () => {
  const { write, clock, metrics } = await start({ status: 502 });
  await write();
  await clock.pass({ minutes: 10 });
  const relay = { mesh: "private", outbound: "unknown", inbound: "unknown" } as const;
  const text = await metrics.text({ gauges: {}, relay, tables: new Map() });
  expect(text).toContain('push_attempts_total{result="transient"} 1');
  expect(text).toContain('push_attempts_total{result="accepted"} 1');
});

test.each([
  { status: 429 },
  { status: 502 },
  { status: 503, retryAfter: "soon" },
  "network error",
] as const)("%j is logged and retried, only for the device that failed", async (failure) => {
  const { write, update, sent, log, clock } = await start(failure);
  await update({ subscribe: device("laptop") });
  await write();
  expect(sent).toEqual(["phone", "laptop"]);
  await clock.pass({ hours: 1 });
  expect(sent).toEqual(["phone", "laptop", "phone"]);
  expect(log).toEqual([
    expect.stringMatching(/^a notification to push.example failed \([\w ]+\); retrying$/),
  ]);
});

test.each([307, 400, 401, 403, 413])("a %i is logged and not retried", async (status) => {
  const { write, sent, log, clock } = await start({ status });
  await write();
  await clock.pass({ hours: 24 });
  expect(sent).toHaveLength(1);
  expect(log).toEqual([`a notification to push.example failed (status ${status}); giving up`]);
});

test.each([403, 502])(
  "a %i neither suppresses nor delays the friend's next notification",
  async (status) => {
    const { write, sent, clock } = await start({ status });
    await write();
    await write();
    expect(sent).toHaveLength(2);
    await clock.pass({ hours: 24 });
    expect(sent).toHaveLength(2);
  },
);

test.each(["seconds", "a date"])(
  "Retry-After as %s also applies to the next letter",
  async (form) => {
    const { write, sent, responses, clock } = await start();
    const date = new Date(msOf(clock.nowNs()) + 600_000).toUTCString();
    responses.push({ status: 429, retryAfter: form === "seconds" ? "600" : date });
    await write();
    await write();
    await clock.pass({ seconds: 595 });
    expect(sent).toHaveLength(1);
    await clock.pass({ seconds: 5 });
    expect(sent).toHaveLength(2);
  },
);

test("retries use backoff, count against the TTL, and are limited", async () => {
  const { write, ttlsS, log, clock } = await start(...Array(100).fill({ status: 500 }));
  await write();
  await clock.pass({ hours: 48 });
  expect(ttlsS).toHaveLength(1 + limits.push.retries);
  expect(ttlsS.at(-1)).toBeLessThan(86_400 - 1800);
  expect(log.at(-1)).toContain("giving up");
});

test("a Retry-After beyond the TTL ends the delivery", async () => {
  const { notify, log } = await start({ status: 429, retryAfter: "99999999999" });
  await notify();
  expect(log).toEqual([expect.stringContaining("giving up")]);
});

test.each(["quiet hours", "unsubscribing", "stopping"])(
  "a retry is cancelled by %s",
  async (cause) => {
    const { write, update, quietHours, notifier, sent, clock } = await start({
      status: 503,
      retryAfter: "600",
    });
    await write();
    if (cause === "quiet hours") await update({ quietHours: quietHours(5, 60) });
    if (cause === "unsubscribing") await update({ unsubscribe: ["https://push.example/phone"] });
    if (cause === "stopping") notifier.stop();
    await clock.pass({ hours: 24 });
    expect(sent).toHaveLength(1);
  },
);

test("nothing is sent in the quiet hours of the device's time zone, and the TTL ends when they begin", async () => {
  const { notify, update, quietHours, ttlsS, clock } = await start();
  await update({ quietHours: quietHours(-10, 10) });
  await notify();
  await clock.pass({ minutes: 10 });
  await notify();
  expect(ttlsS).toEqual([(1440 - 20) * 60]);
});

test("a notification waits while the sender is over its rate limit", async () => {
  const { write, sent, clock } = await start();
  let isAllowed = false;
  await write("ben", () => isAllowed);
  expect(sent).toEqual([]);
  isAllowed = true;
  await clock.pass({ minutes: 1 });
  expect(sent).toEqual(["phone"]);
});

test("subscriptions are limited per user and per client IP", async () => {
  const { update, notify, sent, clock } = await start();
  const usedUp = createDailyQuota(clock, {
    ...limits.daily,
    pushSubscriptions: { entries: 0, bytes: 0 },
  });
  expect(await update({ subscribe: device("laptop") }, usedUp)).toMatchObject(
    ok({ error: "quota" }),
  );
  expect(await update({ subscribe: device("phone") }, usedUp)).toMatchObject(
    ok({ error: undefined }),
  );
  const names = Array.from({ length: apiLimits.pushDevices }, (_, index) => `tablet-${index}`);
  for (const name of names) await update({ subscribe: device(name) });
  await notify();
  expect(sent).toEqual(names);
});

test.each([
  { endpoint: "https://push.example/laptop", keys: { p256dh: "x", auth: "y" } },
  { endpoint: "https://push.example/laptop", keys: { ...keys, p256dh: "A".repeat(87) } },
  { endpoint: "laptop", keys },
])("unusable subscription %# is refused on arrival", async (subscription) => {
  const { update, notify, sent, log } = await start();
  const subscribe = { ...device("laptop"), subscription };
  expect(await update({ subscribe })).toMatchObject(ok({ error: "unusable" }));
  await notify();
  expect([sent, log]).toEqual([["phone"], []]);
});

test("in an unknown time zone, the quiet hours follow the device's UTC offset", async () => {
  const { notify, update, quietHours, ttlsS, clock } = await start();
  const subscribe = { ...device("phone"), timeZone: "Etc/Unknown", utcOffsetMin: 9 * 60 };
  await update({ subscribe, quietHours: quietHours(-10, 10) });
  await notify();
  await clock.pass({ minutes: 10 });
  await notify();
  expect(ttlsS).toEqual([(1440 - 20) * 60]);
  expect(await update({ subscribe })).toMatchObject(ok({ error: undefined }));
});

test("no value of a device, new or already stored, ends a subscription", async () => {
  const value = fc.oneof(
    fc.constantFrom("Etc/Unknown", "Moon/Base", "+25:00", "", "x".repeat(99), undefined, 1e9),
    fc.jsonValue({ maxDepth: 1 }),
  );
  const values = fc.record({ timeZone: value, utcOffsetMin: value, language: value });
  const damage = fc.option(fc.record({ quietHours: value, neighbour: value }));
  await fc.assert(
    fc.asyncProperty(values, damage, async (odd, stored) => {
      const { update, notify, sent, store, clock } = await start();
      // At least one of two letters, an hour apart, is outside this minute in every zone.
      const quietHours = { fromMinute: 0, toMinute: 1 };
      const phone = { ...device("phone"), ...odd };
      const unusable = { endpoint: "https://push.example/old", keys: { p256dh: "x", auth: "y" } };
      const old = { ...device("old"), subscription: unusable, isGone: false };
      const table = store.table(tables.pushSubscriptions);
      if (stored === null)
        await update({ subscribe: v.parse(pushDeviceSchema, phone), quietHours });
      else {
        const devices = [stored.neighbour, old, { ...phone, isGone: false }];
        const entry = { devices, quietHours: stored.quietHours ?? quietHours };
        await table.put(user("ana").key, encodeJson(entry));
      }
      await notify();
      await clock.pass({ minutes: 61 });
      await notify();
      expect(sent).toContain("phone");
      expect(new TextDecoder().decode(await table.get(user("ana").key))).not.toContain(
        '"isGone":true',
      );
    }),
    { seed: 1, numRuns: 40 },
  );
});

/**
 * Starts the friends Ana and Ben on a server with push notifications. Ana's nara has no
 * subscription yet.
 */
async function startFriends(...responses: PushResponse[]) {
  const { network, store, notifier, sent, quietHours } = await start(...responses);
  const options = { store, notify: notifier.notify, pushHandlers: notifier.handlers };
  const { open, close, done, connectionOf } = await startPostNetwork(options, network);
  const [ana, ben] = [await open("ana"), await open("ben")];
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  const write = () => done(ben.writeLetter(ana.runtime.me.publicKey, "Hello!"), 10);
  return { ana, ben, open, close, done, connectionOf, write, sent, quietHours };
}

test("all devices are notified, unless the active device has the focus or sets quiet hours", async () => {
  const { ana, open, close, done, write, sent, quietHours } = await startFriends();
  await done(ana.subscribePush(device("phone")));
  await close(ana);
  const laptop = await open("ana", { deviceStore: createMemoryDevice() });
  expect(laptop.view().notifications.endpoint).toBeUndefined();
  await done(laptop.setFocused(true));
  await write();
  await done(laptop.setFocused(false));
  await done(laptop.setPreferences({ quietHours: quietHours(-10, 10) }));
  await write();
  expect(sent).toEqual([]);
  await done(laptop.setPreferences({ quietHours: null }));
  await done(laptop.subscribePush(device("laptop")));
  await write();
  expect(sent).toEqual(["phone", "laptop"]);
});

test("a failed push is not retried once the user has returned to the page", async () => {
  const { ana, done, write, sent } = await startFriends({ status: 503, retryAfter: "60" });
  await done(ana.subscribePush(device("phone")));
  await write();
  await done(ana.setFocused(true), 120);
  expect(sent).toEqual(["phone"]);
});

test("a late renewal does not turn notifications on again", async () => {
  const { ana, done } = await startFriends();
  await done(ana.subscribePush(device("phone")));
  void ana.unsubscribePush();
  await done(ana.renewPush(device("phone")));
  expect(ana.view().notifications.endpoint).toBeUndefined();
});

test("a device that unsubscribes while offline informs the server when it reconnects", async () => {
  const { ana, done, connectionOf, write, sent } = await startFriends();
  await done(ana.subscribePush(device("phone")));
  connectionOf(ana).disconnect();
  await done(ana.unsubscribePush());
  await done(connectionOf(ana).connect().then(ok));
  await write();
  expect(sent).toEqual([]);
});

test.each([404, 410])(
  "after a %i, the device learns that it needs a new subscription",
  async (status) => {
    const { ana, open, close, done, write, sent } = await startFriends({ status });
    await done(ana.subscribePush(device("old")));
    await close(ana);
    await write();
    const reopened = await open("ana");
    expect(reopened.view().notifications.error).toBe("gone");
    await write();
    await done(reopened.renewPush(device("new")));
    expect(reopened.view().notifications.error).toBeUndefined();
    await write();
    expect(sent).toEqual(["old", "new"]);
  },
);

test("a notification is not retried once its sender is blocked", async () => {
  const { network, clock, store, notifier, sent } = await start({ status: 503 });
  let isBlocked = false;
  const blocklist = { hasNara: (name: string) => isBlocked && name === "ben" };
  const post = await startPostNetwork(
    { store, blocklist, notify: notifier.notify, pushHandlers: notifier.handlers },
    network,
  );
  const [ana, ben] = [await post.open("ana"), await post.open("ben")];
  await post.done(ben.acceptInvitation((await post.done(ana.invite())).code), 5);
  const subscribe = device("laptop");
  await post.done(post.connectionOf(ana).request("push.update", { subscribe, unsubscribe: [] }));
  await post.close(ana);

  await post.done(ben.writeLetter(ana.runtime.me.publicKey, "Hello"), 1);
  expect(sent).toEqual(["laptop"]);
  isBlocked = true;
  await clock.pass({ minutes: 10 });
  expect(sent).toEqual(["laptop"]);
});
