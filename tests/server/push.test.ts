/** What the push service of a browser gets from the server. */
import { createPublicKey, verify } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createMetrics } from "../../src/server/base/metrics.ts";
import { watchBlocklist } from "../../src/server/entry/blocklist.ts";
import { createSources } from "../../src/server/entry/sources.ts";
import { createOpenInternet } from "../../src/server/relay/open-internet.ts";
import { createPushEgress } from "../../src/server/relay/push-egress.ts";
import { openPushNotifier } from "../../src/server/residents/push-notifier.ts";
import { createMemoryStore } from "../../src/server/store/memory-store.ts";
import type { PushWish } from "../../src/shared/push.ts";
import { createNetwork } from "../support/network.ts";
import { startPostNetwork } from "../support/post-network.ts";
import { startPushService } from "../support/push-service.ts";

const person = (name: string) => ({ name, key: `key-of-${name}` });

async function start({ isListed = true, addresses = ["127.0.0.1"] } = {}) {
  const service = await startPushService();
  onTestFinished(service.stop);
  const { clock } = createNetwork();
  const metrics = createMetrics();
  const resolve = async () => addresses;
  const send = createPushEgress({
    metrics,
    resolve,
    sources: createSources({
      ...{ clock: createSystemClock(), metrics, warn() {}, trustedProxies: [] },
      blocklist: watchBlocklist(undefined, () => {}),
    }),
    allowed: { authorities: isListed ? [service.host] : [], ranges: [] },
    openInternet: createOpenInternet({ nowMs: () => 0, publicHosts: [], resolve }),
  });
  const store = createMemoryStore(clock);
  const parts = { clock, metrics, store, send, publicUrl: ["https://nara.example"] };
  const notifier = await openPushNotifier(parts);
  const { subscription } = service;
  const pushOf = (wish: Partial<PushWish> = {}): string =>
    JSON.stringify({ subscription, quietHours: null, timeZone: "UTC", language: "es", ...wish });
  const notify = (from = "ben", push = pushOf()) =>
    notifier.notify({ to: person("ana"), from: person(from), notice: "letter", push });
  return { ...service, ...parts, parts, notifier, pushOf, notify };
}

test("the browser can decrypt who has written, and the push service can verify the server", async () => {
  const { notify, received, notifier, host } = await start();
  await notify();
  expect(received.map(({ text }) => JSON.parse(text))).toEqual([
    { notice: "letter", from: person("ben"), toKey: "key-of-ana", language: "es" },
  ]);
  const [, head, claims = "", signature = ""] =
    /^vapid t=(.+)\.(.+)\.(.+), k=/.exec(received[0]?.headers.authorization ?? "") ?? [];
  const bytesOf = (text: string) => Buffer.from(text, "base64url");
  expect(JSON.parse(bytesOf(claims).toString())).toMatchObject({
    aud: `http://${host}`,
    sub: "https://nara.example",
  });
  const [x = "", y = ""] = [1, 33].map((at) =>
    bytesOf(notifier.publicKey).toString("base64url", at, at + 32),
  );
  const key = createPublicKey({ format: "jwk", key: { kty: "EC", crv: "P-256", x, y } });
  const signed = Buffer.from(`${head}.${claims}`);
  expect(verify("sha256", signed, { key, dsaEncoding: "ieee-p1363" }, bytesOf(signature))).toBe(
    true,
  );
});

test("a server keeps its keys in its store", async () => {
  const { parts, notifier, clock } = await start();
  expect((await openPushNotifier(parts)).publicKey).toBe(notifier.publicKey);
  const other = await openPushNotifier({ ...parts, store: createMemoryStore(clock) });
  expect(other.publicKey).not.toBe(notifier.publicKey);
});

test("each friend causes at most one notification an hour", async () => {
  const { notify, received, clock } = await start();
  await Promise.all([notify("ben"), notify("ben"), notify("cleo")]);
  await clock.pass({ minutes: 59 });
  await notify("ben");
  expect(received).toHaveLength(2);
  await clock.pass({ minutes: 2 });
  await notify("ben");
  expect(received).toHaveLength(3);
});

test("nothing is sent in the quiet hours of the person's time zone, or kept until they begin", async () => {
  const { notify, pushOf, received, clock } = await start();
  const inTokyo = Number(clock.nowNs() / 60_000_000_000n) + 9 * 60;
  const quietHours = { fromMinute: (inTokyo - 10) % 1440, toMinute: (inTokyo + 10) % 1440 };
  const push = pushOf({ quietHours, timeZone: "Asia/Tokyo" });
  await notify("ben", push);
  expect(received).toEqual([]);
  await clock.pass({ minutes: 10 });
  await notify("ben", push);
  expect(received.map(({ headers }) => Number(headers.ttl))).toEqual([(1440 - 20) * 60]);
});

test.each([
  ["http://HOST/", []],
  ["https://127.0.0.1/", []],
  ["https://[::ffff:169.254.169.254]/", []],
  ["https://push.example/", ["8.8.8.8", "10.0.0.1"]],
  ["http://push.example:443/", ["8.8.8.8"]],
  ["https://push.example:25/", ["8.8.8.8"]],
])("without the operator's list, %s at %j is not called", async (url, addresses) => {
  const { notify, pushOf, subscription, host, received, metrics } = await start({
    isListed: false,
    addresses,
  });
  const endpoint = url.replace("HOST", host);
  await notify("ben", pushOf({ subscription: { ...subscription, endpoint } }));
  expect(received).toEqual([]);
  expect(metrics.text({})).toContain("push: a forbidden address");
});

test.each([
  [404, "dead"],
  [410, "dead"],
  [307, undefined],
  [503, undefined],
])("after the status %i there is no second request, and the endpoint is %s", async (status, is) => {
  const { notify, answer, received } = await start();
  answer.status = status;
  expect(await notify()).toBe(is);
  expect(received).toHaveLength(1);
});

test("a subscription that can never work is dead", async () => {
  const { notify, pushOf, subscription } = await start();
  const quietHours = { fromMinute: 0, toMinute: 1 };
  for (const push of [
    "{",
    pushOf({ quietHours, timeZone: "Moon/Base" }),
    pushOf({ subscription: { ...subscription, keys: { p256dh: "x", auth: "y" } } }),
  ])
    expect(await notify("ben", push)).toBe("dead");
});

test("the post office notifies nobody who looks at the page, and forgets a dead endpoint", async () => {
  const notices: string[] = [];
  const { open, close, done } = await startPostNetwork({
    notifier: {
      publicKey: "key",
      async notify({ notice }) {
        notices.push(notice);
        return "dead";
      },
    },
  });
  const [ana, ben] = [await open("ana"), await open("ben")];
  const write = () => done(ben.writeLetter(ana.runtime.me.publicKey, "Hello!"), 10);
  await done(ana.setPush("endpoint"));
  await done(ana.setInFront(true));
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  await write();
  expect(notices).toEqual([]);
  await close(ana);
  await write();
  await write();
  expect(notices).toEqual(["letter"]);
});
