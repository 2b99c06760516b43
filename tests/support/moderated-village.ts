/** A server whose operator can block naras, with everything that shows one nara to another. */
import type { AppNara } from "../../src/app/app-nara.ts";
import type { DeviceStore } from "../../src/app/base/app-ports.ts";
import { createLibraryNara, type LibraryNaraDeps } from "../../src/library/library-nara.ts";
import type { Failure } from "../../src/nara/base/failure.ts";
import { createListeners } from "../../src/nara/base/listeners.ts";
import type { Result } from "../../src/nara/base/result.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { openRemovals } from "../../src/server/access/removals.ts";
import { createMemoryBus } from "../../src/server/cluster/bus.ts";
import { singleServerLeases } from "../../src/server/cluster/leases.ts";
import { openErasures } from "../../src/server/erasure/erasures.ts";
import { createAppearanceLookUps } from "../../src/server/residents/appearances.ts";
import { createMemoryStore } from "../../src/server/store/memory-store.ts";
import { openNameRows } from "../../src/server/store/name-rows.ts";
import type { PushPayload } from "../../src/shared/server-contract.ts";
import { showNotifications } from "../../src/worker/service-worker/notifications.ts";
import { type AppNetwork, createAppNetwork } from "./app-network.ts";
import { realCrypto, seedOf } from "./network.ts";
import { mailTools, startPostNetwork } from "./post-network.ts";

export async function startModeratedVillage() {
  const network = createAppNetwork({ meshLatencyMs: 5 });
  const { clock } = network;
  const [bus, leases] = [createMemoryBus(), singleServerLeases];
  const store = createMemoryStore(clock);
  const erasures = await openErasures({ store, bus, leases, clock, log: () => {} });
  const [blocked, changes] = [new Set<string>(), createListeners<void>()];
  const blocklist = {
    naras: () => blocked,
    hasNara: (...entries: readonly string[]) => entries.some((entry) => blocked.has(entry)),
    onChange: changes.add,
  };
  const removals = openRemovals({ clock, blocklist, erasures });
  const join: AppNetwork["join"] = (name, options) =>
    network.join(name, {
      ...options,
      ...(name.startsWith("resident") && { erasures, services: [mailTools] }),
    });
  const post = await startPostNetwork(
    { store: erasures.store, bus, erasures, blocklist, removals },
    { ...network, join },
  );
  const roster = post.residents.map(({ runtime }) => runtime.me);
  const lookUps = createAppearanceLookUps({
    rows: openNameRows({ store: erasures.store, clock }),
    clock,
    bus,
    blocklist,
    assignments: { assignedVillageOf: async () => undefined },
  });
  post.residents.forEach(lookUps.serveVillage(1, roster).add);

  /** Lets time pass until the work is done. */
  const during = async <Value>(work: Promise<Value>): Promise<Value> => {
    let isDone = false;
    const ended = work.finally(() => (isDone = true));
    for (let step = 0; !isDone; step++) {
      if (step === 1200) throw new Error("The work has not ended after a minute.");
      await clock.pass({ ms: 50 });
    }
    return ended;
  };
  const done = <Value>(command: Promise<Result<Value, Failure>>) => during(unwrap(command));

  return {
    ...post,
    during,
    done,
    /** Returns what the server gives to an embed of this nara. */
    findEmbedded: lookUps.find,
    /** The nara stays connected, like one that comes through another server. */
    blockAsOperator({ name }: AppNara): void {
      blocked.add(name);
      changes.notify();
    },
    async erase(nara: AppNara): Promise<void> {
      await during(nara.stop());
      await post.done(post.connectionOf(nara).request("nara.erase", {}));
    },
    /** Starts a program that uses the library. */
    async openProgram(name: string, seed: string, deps: Partial<LibraryNaraDeps>) {
      const key = encodeBase64(realCrypto.keyPair(seedOf(seed)).publicKey);
      const server = post.server.createConnection({ name, key, village: 1 });
      const ports = network.createPorts(name, "100.64.9.9");
      const { nara } = createLibraryNara({
        ...deps,
        identity: createIdentity(bindSoul(seedOf(seed), name), name),
        ports: { ...ports, mesh: { ...ports.mesh, bootstrapPeers: () => roster } },
        server,
        serverUrl: "https://nara.example",
        transport: { open: () => void server.connect(), close: async () => server.disconnect() },
      });
      await during(nara.start());
      return nara;
    },
  };
}

/** Returns the texts of the notification that the service worker shows for a push message. */
export async function notificationFor(device: DeviceStore, payload: PushPayload) {
  let shown = { title: "", body: "" };
  const worker = Object.assign(new EventTarget(), {
    navigator: { language: "en" },
    registration: {
      async showNotification(title: string, { body = "" }: NotificationOptions) {
        shown = { title, body };
      },
      getNotifications: async () => [],
    },
  });
  showNotifications(worker as unknown as ServiceWorkerGlobalScope, {
    list: async (prefix) => [...(await device.list(prefix))],
  });
  const data = { text: () => JSON.stringify(payload) };
  await new Promise((waitUntil) =>
    worker.dispatchEvent(Object.assign(new Event("push"), { data, waitUntil })),
  );
  return shown;
}
