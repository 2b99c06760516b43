/** The real handlers of the server API, with in-memory connections under virtual time. */

import { createSystemClock } from "../../adapters/clock.ts";
import { createNodeCrypto } from "../../adapters/crypto/server-crypto.ts";
import type { ChangedFingerprints } from "../../app/base/removals.ts";
import type { ServerApi } from "../../app/base/server-api.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { err } from "../../nara/base/result.ts";
import { emptyBlocklist } from "../../relay/admission/blocklist.ts";
import { allCapabilities } from "../../shared/capabilities.ts";
import { createAwaitedCrypto } from "../../simulation/awaited-crypto.ts";
import type { VirtualClock } from "../../simulation/virtual-clock.ts";
import { type ApiDeps, createApi } from "../api/api.ts";
import type { ApiCaller } from "../api/handler.ts";
import { createMetrics } from "../base/metrics.ts";
import { type BusSubscription, createMemoryBus } from "../cluster/bus.ts";
import { eraseNara } from "../erasure/erase.ts";
import { createDailyQuota } from "../store/capacity.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { createStoredNames } from "../store/stored-names.ts";

export interface MemoryConnection extends ServerApi {
  /** Claims the nara's name, as a handshake does, and connects if the name is granted. */
  connect(): Promise<void>;
  /**
   * Disconnects. Pending requests fail even if the server has handled them, and new ones fail
   * immediately.
   */
  disconnect(): void;
}

export interface MemoryServerOptions extends Partial<ApiDeps> {
  /** The one-way latency. By default, requests take no virtual time. */
  readonly latencyMs?: number;
}

export function createMemoryServer(clock: VirtualClock, options: MemoryServerOptions = {}) {
  const { store = createMemoryStore(clock), bus = createMemoryBus(), latencyMs } = options;
  const unknown = async () => undefined;
  const names = createStoredNames({ store, clock });
  const api = createApi({
    store,
    clock,
    bus,
    metrics: createMetrics(),
    crypto: createAwaitedCrypto(createNodeCrypto(createSystemClock()), clock),
    log: () => {},
    warn: () => {},
    capabilities: new Set(allCapabilities),
    ownerOf: names.ownerOf,
    lookUp: unknown,
    rows: names.rows,
    erasures: {
      hasKey: () => false,
      erase: (nara, quota) => eraseNara({ store, bus, clock }, nara, quota),
    },
    blocklist: emptyBlocklist,
    removals: { find: () => ({ blocked: [], deleted: [] }), onChange: () => () => {} },
    ...options,
  });

  const transmit = async (message: unknown) => {
    const json = JSON.stringify(message);
    if (latencyMs) await new Promise<void>((resolve) => clock.after(latencyMs, resolve));
    return JSON.parse(json);
  };

  /**
   * Creates a connection that starts disconnected. Connections that share a `quota` act as one
   * client IP.
   */
  function createConnection(
    nara: Pick<ApiCaller, "name" | "key"> & Partial<ApiCaller>,
  ): MemoryConnection {
    const { name, key, quota = createDailyQuota(clock) } = nara;
    const [changes, newMail] = [createListeners<void>(), createListeners<void>()];
    const removals = createListeners<ChangedFingerprints>();
    let session: { caller: ApiCaller; mail: BusSubscription; stopRemovals(): void } | undefined;
    let isFocused = false;
    return {
      state: () => (session ? "connected" : "disconnected"),
      onStateChange: changes.add,
      onMail: newMail.add,
      onRemovals: removals.add,
      setFocused(focused) {
        isFocused = focused;
      },
      async request(method, params) {
        const used = session;
        if (used === undefined) return err("unavailable");
        const result = await api.handle(used.caller, method, await transmit(params));
        const response = await transmit(result);
        return session === used ? response : err("unavailable");
      },
      async connect() {
        if ((await names.claim({ name, publicKey: key }, quota)) !== "granted" || session) return;
        session = {
          caller: { village: 1, quota, mayRequest: () => true, waitUntil: () => {}, ...nara },
          mail: api.onMail(key, async () => {
            newMail.notify();
            return isFocused;
          }),
          stopRemovals: api.onRemovals(removals.notify),
        };
        changes.notify();
      },
      disconnect() {
        if (session === undefined) return;
        session.mail.cancel();
        session.stopRemovals();
        session = undefined;
        changes.notify();
      },
    };
  }

  return { store, names, api, createConnection };
}
