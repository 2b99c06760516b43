import { expect, test, vi } from "vitest";
import { err, ok } from "../../nara/base/result.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import type { Tunnel } from "../../tunnel/tunnel.ts";
import { createTunnelApi } from "./tunnel-api.ts";

const key = new Uint8Array(32).fill(9);
/** A tunnel that forges a plaintext response, as an attacker without the session key would. */
const forger: Pick<Tunnel, "request"> = {
  request: async () =>
    ok({ head: { status: 200, fields: [] }, body: utf8('{"ok":true,"value":[]}') }),
};

test("a request waits a few seconds for a connection, and a forged response is rejected", async () => {
  const clock = createVirtualClock();
  const api = createTunnelApi(clock, key);
  const early = api.server.request("sync.list", {});
  await clock.pass({ seconds: 5 });
  const late = api.server.request("sync.list", {});
  api.onClosed("disconnected");
  await clock.pass({ seconds: 5 });
  api.onOpen(forger, key);
  expect([await early, await late]).toEqual([err("unavailable"), err("invalid")]);
});

test("stopping fails pending requests and cancels their timers", async () => {
  const cancel = vi.fn();
  const api = createTunnelApi({ after: () => cancel }, key);
  const waiting = api.server.request("sync.list", {});
  api.onClosed("stopped");
  expect(await waiting).toEqual(err("unavailable"));
  expect(await api.server.request("sync.list", {})).toEqual(err("unavailable"));
  expect(cancel).toHaveBeenCalledOnce();
});

test("only actual state changes are reported, and a failure is never reported as unsupported", () => {
  const api = createTunnelApi(createVirtualClock(), key);
  const states: string[] = [];
  api.server.onStateChange(() => states.push(api.server.state()));
  api.onClosed("disconnected");
  api.onOpen(forger, new Uint8Array(32));
  expect(states).toEqual([]);
  api.onOpen(forger, undefined);
  api.onOpen(forger, key);
  api.onClosed("disconnected");
  api.onClosed("stopped");
  expect(states).toEqual(["unsupported", "connected", "disconnected"]);
});
