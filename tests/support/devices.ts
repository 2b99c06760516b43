/**
 * Several devices of one user, each with the real nara runner, storage and services, under virtual
 * time. Their tunnels behave like the relay's: a new one closes the old one, which then reconnects
 * with backoff.
 */

import { createAppNara } from "../../src/app/app-nara.ts";
import { hpke } from "../../src/app/base/hpke.ts";
import type { ServerApi } from "../../src/app/base/server-api.ts";
import { createHandover } from "../../src/app/device/handover.ts";
import { outboxService } from "../../src/app/device/postcard-outbox.ts";
import { userDataService } from "../../src/app/user-data/user-data.ts";
import type { Cancel } from "../../src/nara/base/ports.ts";
import { ok } from "../../src/nara/base/result.ts";
import { backoffMs } from "../../src/nara/base/retry.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { createIdentity, mintIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import type { MemoryConnection } from "../../src/server/testing/memory-server.ts";
import { createHostRuntime } from "../../src/worker/host/host-runtime.ts";
import { createNaraRunner } from "../../src/worker/host/nara-runner.ts";
import type { HostedNara, NaraFactory } from "../../src/worker/hosted-nara/hosted-nara.ts";
import { createSoulStore, namedSoulOf } from "../../src/worker/storage/soul-store.ts";
import { createHostStorage } from "../../src/worker/storage/storage.ts";
import { createProfile, hello } from "../../src/worker/testing/test-host.ts";
import { realCrypto, seedOf } from "./network.ts";
import type { startPostNetwork } from "./post-network.ts";
import { nextFingerprint } from "./seeds/seeded-process.ts";

type PostNetwork = Awaited<ReturnType<typeof startPostNetwork>>;
export type Device = ReturnType<ReturnType<typeof createDevices>["add"]>;

const tunnelBackoff = { firstMs: 1000, maxMs: 60_000 };

export function createDevices(network: PostNetwork, name: string) {
  const { clock, broker, server } = network;
  const identity = createIdentity(bindSoul(seedOf(`${name} of the seed`), name), name);
  const key = encodeBase64(realCrypto.keyPair(identity.soul.seed).publicKey);
  const bootstrapPeers = network.residents.map(({ runtime }) => runtime.me);
  let holder: { readonly device: string; drop(): void } | undefined;
  let runs = 0;

  function createTunnel(device: string, isOnline: () => boolean) {
    const { random } = network.createPorts(`tunnel ${++runs}`);
    const connection: MemoryConnection = server.createConnection({ name, key });
    let cancelRetry: Cancel | undefined;
    let failures = 0;
    let isStopped = false;
    const drop = (): void => {
      if (holder?.drop === drop) holder = undefined;
      connection.disconnect();
      cancelRetry?.();
      if (!isStopped) connect(backoffMs(tunnelBackoff, failures++, random));
    };
    const connect = (delayMs = 60): void => {
      cancelRetry = clock.after(delayMs, async () => {
        if (!isOnline()) return drop();
        holder?.drop();
        holder = { device, drop };
        await connection.connect();
        if (holder?.drop !== drop) connection.disconnect();
      });
    };
    const disconnect = (): void => {
      isStopped = true;
      drop();
    };
    return { server: connection, connect, disconnect };
  }

  function add(device: string) {
    const profile = { ...createProfile({ soul: namedSoulOf(identity) }), clock };
    const storage = createHostStorage(profile.values);
    const hooks: { beforeRequest?(method: string): void; connections: number } = { connections: 0 };
    let unblock: Cancel | undefined;
    let latest: ReturnType<typeof createAppNara<ReturnType<typeof outboxService>>> | undefined;

    const prepare = (meshIp?: string) => {
      const { server: connection, ...tunnel } = createTunnel(device, () => unblock === undefined);
      connection.onStateChange(() => {
        if (connection.state() === "connected") hooks.connections += 1;
      });
      const request: ServerApi["request"] = (method, params) => {
        hooks.beforeRequest?.(method);
        return connection.request(method, params);
      };
      const ports = network.createPorts(`${device} ${runs}`, meshIp);
      return {
        ...tunnel,
        identity,
        hpke,
        ports,
        device: storage,
        server: { ...connection, request },
      };
    };

    const naraFactory: NaraFactory = {
      publicKeyOf: () => key,
      create(_identity, _settings, continuation) {
        const { ports, connect, disconnect, ...deps } = prepare(`100.64.9.${runs & 255}`);
        const nara = createAppNara({
          ...deps,
          ...continuation,
          ports: {
            ...ports,
            plaza: {
              ...broker.plaza,
              connect: (attempt) => broker.plaza.connect({ ...attempt, clientId: device }),
            },
            mesh: { ...ports.mesh, bootstrapPeers: () => bootstrapPeers },
          },
          services: [outboxService(storage, async () => unblock === undefined)],
        });
        clock.beforeNext(() => nara.runtime.settled());
        connect();
        latest = nara;
        // The members that the runner does not use are left out.
        return {
          ...nara,
          userData: nara.runtime.apiOf(userDataService),
          gate: { onChange: () => () => {} },
          exportEvents: async () => ok({ dump: undefined }),
          stop: () => nara.stop().finally(disconnect),
          stopWithoutChau: () => nara.stopWithoutChau().finally(disconnect),
        } as unknown as HostedNara;
      },
      createHandover: (_identity, _settings, options) =>
        createHandover({ ...prepare(), values: storage, ...options }),
    };
    const runner = createNaraRunner(
      {
        ...profile,
        ...network.createPorts(device),
        mint: () => mintIdentity(nextFingerprint()),
        storage,
        store: createSoulStore(storage),
        loadRuntime: async () => createHostRuntime(naraFactory),
      },
      { onState() {}, onDelta() {} },
    );

    const dropTunnel = (): void => {
      if (holder?.device === device) holder.drop();
    };

    return {
      name: device,
      hooks,
      runner,
      storage,
      values: profile.values,
      /** Returns the nara, if it is running on this device. */
      nara: () => (runner.nara().ok ? latest : undefined),
      /** Opens the page, or chooses "Use here" if it is open. */
      open(): void {
        runner.start(hello);
        void runner.enqueue(runner.useHere);
      },
      close: () => network.during(runner.stop(), 3),
      goOffline(): void {
        unblock ??= broker.block(device);
        dropTunnel();
      },
      dropTunnel,
      goOnline(): void {
        unblock?.();
        unblock = undefined;
      },
    };
  }

  return { add };
}
