/**
 * Models one process of a Go nara (the reference implementation): its identity, timers, ledger and
 * connections. No state survives `kill`.
 */
import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import type { MeshHandler, PlazaLink } from "../../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { type SyncEvent, signSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";
import { signRequest } from "../../../src/nara/mesh/wire/auth.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { type Network, seedOf } from "../network.ts";
import { createGoLedger } from "./ledger.ts";

export type GoProcess = ReturnType<typeof createGoProcess>;

/** The parts of a simulated network that a Go nara uses. */
export interface GoNetwork extends Pick<Network, "clock" | "crypto"> {
  readonly broker: Pick<Network["broker"], "plaza">;
  readonly mesh: Pick<Network["mesh"], "join" | "cut" | "restore">;
}

export interface GoZine {
  readonly from: string;
  readonly createdAtS: bigint;
  readonly events: readonly SyncEvent[];
}

/**
 * The zine handlers of a network's Go naras, by mesh address. They exchange zines as objects, because
 * encoding them would take most of the time of a large simulation.
 */
export type Tailnet = Map<string, (zine: GoZine) => GoZine | undefined>;

export interface GoNaraOptions {
  readonly tailnet: Tailnet;
  readonly name: string;
  readonly meshIp: string;
  /** Seeds the random number generator. The keys are derived from the name alone. */
  readonly seed: string;
  readonly ledgerCapacity?: number | undefined;
}

/**
 * A URL with two ports or without a host is invalid. Each Go nara has a machine of its own, so a
 * loopback host leads to no other nara, and the TLD `.invalid` never resolves.
 */
const canDial = (baseUrl: string): boolean =>
  URL.canParse(baseUrl) && !/^127\.|^localhost$|\.invalid$/.test(new URL(baseUrl).hostname);

export function createGoProcess(
  network: GoNetwork,
  { name, meshIp, seed, tailnet, ledgerCapacity }: GoNaraOptions,
  hasKey: (name: string) => boolean,
) {
  const { clock, broker } = network;
  const { id, soul } = createIdentity(bindSoul(seedOf(name), name), name);
  const keyPair = network.crypto.keyPair(soul.seed);
  const me = { name, id, meshIp, keyPair, publicKey: encodeBase64(keyPair.publicKey) };
  const random = createSeededRandom(`${name} ${seed}`);
  const transport = network.mesh.join(meshIp);
  const subscriptions = new Map<string, (text: string, topic: string) => void>();
  let link: PlazaLink | undefined;
  let stopServing = (): void => {};
  let isAlive = true;
  let isReachable = true;
  let openInbox = (): void => {};
  const inboxOpened = new Promise<void>((resolve) => {
    openInbox = resolve;
  });

  /** Returns a random integer in [0, limit). */
  const below = (limit: number): number => Math.floor(random.fraction() * limit);
  const after = (ms: number, task: () => unknown) => clock.after(ms, () => isAlive && task());
  const sleep = (ms: number) => new Promise<void>((resolve) => after(ms, resolve));

  const connect = (onOpen: () => void): void => {
    link = broker.plaza.connect({
      clientId: name,
      onOpen() {
        for (const filter of subscriptions.keys()) void link?.subscribe(filter);
        onOpen();
      },
      onFrame({ topic, payload }) {
        const filter = topic.replace(/^nara\/newspaper\/.*/, "nara/newspaper/#");
        void inboxOpened.then(
          () => isAlive && subscriptions.get(filter)?.(fromUtf8(payload), topic),
        );
      },
      onClosed: () => void after(1000 * (5 + below(30)), () => connect(onOpen)),
    });
  };

  return {
    me,
    random,
    tailnet,
    ledger: createGoLedger(ledgerCapacity, hasKey),
    nowNs: clock.nowNs,
    nowS: () => secondsOf(clock.nowNs()),
    below,
    after,
    sleep,
    connect,
    /** Starts delivering messages from the plaza, which are queued until then. */
    openInbox,
    /**
     * Runs a task repeatedly, with a delay between the end of one run and the start of the next.
     */
    async loop(delayMs: () => number, task: () => unknown): Promise<never> {
      for (;;) await sleep(delayMs()).then(task);
    },
    signText: (text: string) => encodeBase64(keyPair.sign(utf8(text))),
    signEvent: (event: SyncEvent) => signSyncEvent(event, name, keyPair),
    /** Registers a handler for a topic filter. Call this before `connect`. */
    subscribe: (filter: string, handler: (text: string, topic: string) => void) =>
      void subscriptions.set(filter, handler),
    /** Publishes a message. It is lost if the plaza is disconnected. */
    publish: (topic: string, text: string) => void link?.publish(topic, utf8(text), 0),
    serve(handler: MeshHandler): void {
      stopServing = transport.serve(handler);
    },
    /**
     * Sends a GET request, or a POST if there is a body. Resolves with the response body, or with
     * undefined after any error.
     */
    async request(baseUrl: string, path: string, body = ""): Promise<string | undefined> {
      if (!canDial(baseUrl)) return undefined;
      const method = body === "" ? "GET" : "POST";
      const headers = new Map(signRequest(me, clock.nowNs(), { method, path }));
      const request = { method, target: path, headers, body: utf8(body) };
      const limits = { deadlineMs: 5000, maxBodyBytes: Infinity };
      const response = await transport.send(baseUrl, request, limits);
      const isOk = isAlive && response.ok && response.value.status === 200;
      return isOk ? fromUtf8(response.value.body) : undefined;
    },
    isReachable: () => isReachable,
    /** While a nara is unreachable, mesh requests to it fail. Its own requests still succeed. */
    setReachable(next: boolean): void {
      isReachable = next;
      if (isReachable) network.mesh.restore(meshIp);
      else network.mesh.cut(meshIp);
    },
    kill(): void {
      isAlive = false;
      tailnet.delete(meshIp);
      stopServing();
      void link?.close();
    },
  };
}
