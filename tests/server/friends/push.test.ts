/** Tests the Web Push requests that the server sends to a browser's push service. */

import { createPublicKey, verify } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { notificationsService } from "../../../src/app/services/notifications.ts";
import type { ServiceCommands } from "../../../src/app/services/service-list.ts";
import type { NaraView } from "../../../src/app/view/view-parts.ts";
import { createNara } from "../../../src/library/node.ts";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import type { Service } from "../../../src/nara/runtime/service.ts";
import { emptyBlocklist } from "../../../src/relay/admission/blocklist.ts";
import { createClientIps } from "../../../src/relay/admission/client-ips.ts";
import { createPublicAddressFilter } from "../../../src/relay/mesh/egress-policy.ts";
import { openWebPushClient } from "../../../src/server/api/push.ts";
import { createPushEgress } from "../../../src/server/api/push-egress.ts";
import { createMetrics } from "../../../src/server/base/metrics.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { createNetwork } from "../../support/network.ts";
import { startPushService } from "../../support/push-service.ts";
import { serverForTest } from "../support/fixtures.ts";

const payload = { notice: "letter", from: { name: "ben" }, toKey: "ana", language: "es" } as const;

async function start({ isListed = true, addresses = ["127.0.0.1"], environment = {} } = {}) {
  const service = await startPushService();
  onTestFinished(service.stop);
  const { clock } = createNetwork();
  const metrics = createMetrics();
  const resolve = async () => addresses;
  const warnings: string[] = [];
  const warn = (_: string, text: string) => void warnings.push(text);
  const send = createPushEgress({
    warn,
    environment,
    metrics,
    resolve,
    clientIps: createClientIps({
      clock: createSystemClock(),
      metrics,
      warn,
      trustedProxies: [],
      blocklist: emptyBlocklist,
    }),
    allowed: { authorities: isListed ? [service.host] : [], ranges: [] },
    publicAddressFilter: createPublicAddressFilter({
      nowMs: () => 0,
      publicHosts: [],
      resolve,
      warn,
    }),
  });
  const store = createMemoryStore(clock);
  const deps = { clock, store, send, publicUrl: ["https://nara.example"] };
  const client = await openWebPushClient(deps);
  const push = (endpoint = service.subscription.endpoint) => {
    const subscription = { ...service.subscription, endpoint };
    const target = { subscription, quietHours: null, timeZone: "UTC", language: "es" };
    return client.push(target, payload, msOf(clock.nowNs()));
  };
  return { ...service, clock, deps, client, push, warnings };
}

test("the browser can decrypt the notification, and the push service can verify the VAPID signature", async () => {
  const { push, received, client, host } = await start();
  await push();
  expect(received.map(({ text }) => JSON.parse(text))).toEqual([payload]);
  const [, head, claims = "", signature = ""] =
    /^vapid t=(.+)\.(.+)\.(.+), k=/.exec(received[0]?.headers.authorization ?? "") ?? [];
  const bytesOf = (text: string) => Buffer.from(text, "base64url");
  expect(JSON.parse(bytesOf(claims).toString())).toMatchObject({
    aud: `http://${host}`,
    sub: "https://nara.example",
  });
  const [x = "", y = ""] = [1, 33].map((offset) =>
    bytesOf(client.publicKey).toString("base64url", offset, offset + 32),
  );
  const key = createPublicKey({ format: "jwk", key: { kty: "EC", crv: "P-256", x, y } });
  const signed = Buffer.from(`${head}.${claims}`);
  expect(verify("sha256", signed, { key, dsaEncoding: "ieee-p1363" }, bytesOf(signature))).toBe(
    true,
  );
});

test("a server persists its VAPID keys in its store", async () => {
  const { deps, client, clock } = await start();
  expect((await openWebPushClient(deps)).publicKey).toBe(client.publicKey);
  const other = await openWebPushClient({ ...deps, store: createMemoryStore(clock) });
  expect(other.publicKey).not.toBe(client.publicKey);
});

test.each([
  ["http://HOST/", []],
  ["https://127.0.0.1/", []],
  ["https://[::ffff:169.254.169.254]/", []],
  ["https://push.example/", ["8.8.8.8", "10.0.0.1"]],
  ["http://push.example:443/", ["8.8.8.8"]],
  ["https://push.example:25/", ["8.8.8.8"]],
])("unless the operator allows it, no request is sent to %s at %j", async (url, addresses) => {
  const { push, host, received } = await start({ isListed: false, addresses });
  expect(await push(url.replace("HOST", host))).toEqual({
    type: "rejected",
    reason: "forbidden address",
  });
  expect(received).toEqual([]);
});

test("redirects are not followed, and Retry-After and network errors are reported", async () => {
  const { push, nextResponse, received, clock, stop } = await start();
  nextResponse.status = 307;
  expect(await push()).toMatchObject({ type: "rejected" });
  expect(received).toHaveLength(1);
  nextResponse.status = 429;
  expect(await push()).toMatchObject({ type: "transient", retryAtMs: msOf(clock.nowNs()) + 1000 });
  stop();
  expect(await push()).toEqual({ type: "transient", reason: "unreachable" });
});

test("if a proxy is configured, a failed connection is explained without the proxy's URL", async () => {
  const environment = { HTTPS_PROXY: "http://user:secret@proxy.example:3128" };
  const explanation = expect.stringMatching(/^(?!.*secret).*no proxy.*HTTPS_PROXY/);
  const { push, stop, warnings } = await start({ environment, addresses: [] });
  await push();
  expect(warnings).toEqual([]);
  await push("https://push.example/");
  expect(warnings).toEqual([explanation]);
  stop();
  await push();
  expect(warnings).toEqual([explanation, explanation]);

  const withoutProxy = await start({ addresses: [] });
  await withoutProxy.push("https://push.example/");
  expect(withoutProxy.warnings).toEqual([]);
});

test("the server logs a 502 without the endpoint, and still pushes the next letter", async () => {
  const { host, subscription, nextResponse, received } = await start();
  const server = await serverForTest(`--allow-egress ${host}`);
  const services: readonly Service[] = [notificationsService];
  const [ana, ben] = [
    await createNara({ server: server.url, services }),
    await createNara({ server: server.url, services }),
  ];
  for (const nara of [ana, ben]) {
    onTestFinished(nara.stop);
    await nara.start();
    const view = nara.view as () => Partial<Pick<NaraView, "me" | "notifications">>;
    await expect.poll(() => view().notifications?.serverKey).toBeDefined();
  }
  const invitation = await ben.invite();
  if (!invitation.ok) throw new Error(invitation.error.code);
  // Subscribing is a command of the page, and not part of the library's API.
  await (ana as typeof ana & ServiceCommands).subscribePush({
    subscription,
    timeZone: "UTC",
    language: "es",
  });
  await ana.acceptInvitation(invitation.value.code);
  await expect.poll(() => ben.view().friends.all).toHaveLength(1);
  const toKey = ana.view().me.publicKey;
  nextResponse.status = 502;
  await ben.writeLetter(toKey, "Hello!");
  await expect.poll(server.stderr).toContain(`${host} failed (status 502); retrying`);
  nextResponse.status = 201;
  await ben.writeLetter(toKey, "Hello again!");
  await expect.poll(() => received.length).toBeGreaterThan(1);
  const from = { name: ben.name, key: ben.view().me.publicKey };
  expect(JSON.parse(received[1]?.text ?? "")).toEqual({ ...payload, from, toKey });
  expect(server.stderr()).not.toContain(new URL(subscription.endpoint).pathname);
});
