/**
 * A runtime for testing services. Pipelines, envelopes and signatures are real; only the plaza and
 * the mesh are simulated. Mock peers have identities and can sign, so their messages pass through
 * all receive stages as if they came from the network.
 */
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import { createInMemoryPlaza, type InMemoryPlaza } from "../../simulation/in-memory-plaza.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { createVirtualClock, type VirtualClock } from "../../simulation/virtual-clock.ts";
import type { Personality } from "../base/appearance.ts";
import type { Crypto, KeyPair, LogLine, MeshTransport, Ports } from "../base/ports.ts";
import { err, ok } from "../base/result.ts";
import { encodeBase64 } from "../codec/base64.ts";
import { fromUtf8, utf8 } from "../codec/utf8.ts";
import {
  type EventKindName,
  encodeSyncEvent,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
  signSyncEvent,
} from "../events/sync-event.ts";
import { type Identity, mintIdentity } from "../identity/identity.ts";
import { createVault, type Vault } from "../identity/seal.ts";
import { signResponse } from "../mesh/wire/auth.ts";
import type {
  AnyBehaviour,
  Behaviour,
  Draft,
  EventBehaviour,
  Message,
  Self,
} from "../runtime/behaviour.ts";
import type { ReceiveResult } from "../runtime/inbox.ts";
import { createRuntime, type Runtime } from "../runtime/runtime.ts";
import { builtInService, provide, type Service } from "../runtime/service.ts";
import { asMethods, type CommandsOf, readViews, type ViewsOf } from "../runtime/service-api.ts";
import { createSettings, type SettingsOptions } from "../runtime/settings.ts";

/** Another nara that can send messages to the nara under test. */
export interface MockPeer extends Self {
  readonly keyPair: KeyPair;
  /** Returns the JSON of an event signed by this peer. */
  say<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    payload: Partial<Payloads[Kind]>,
  ): string;
  /** Returns the JSON of a message signed by this peer. */
  say<Payload>(behaviour: Behaviour<Payload>, payload: Payload, changes?: Partial<Draft>): string;
}

export interface MockRuntime {
  commandsOf<Target extends Service>(service: Target): CommandsOf<Target>;
  viewOf<Target extends Service>(service: Target): ViewsOf<Target>;
  readonly runtime: Runtime;
  readonly clock: VirtualClock;
  readonly plaza: InMemoryPlaza;
  readonly me: Self;
  /** The messages that the nara under test sent over the mesh, oldest first. */
  readonly sent: readonly { readonly toId: string; readonly text: string }[];
  readonly log: readonly LogLine[];
  /** Creates a peer whose key the nara under test knows. */
  peer(name: string): MockPeer;
  /** Creates a peer whose key the nara under test does not know. */
  stranger(name: string): MockPeer;
  /** Passes a peer's message through the real receive stages. */
  deliver<Payload>(
    from: MockPeer,
    behaviour: Behaviour<Payload>,
    payload: Payload,
    changes?: Partial<Draft>,
  ): Promise<ReceiveResult>;
  /** Emits a local message, as another service of the nara under test would. */
  emitLocal<Payload>(behaviour: Behaviour<Payload>, payload: Payload): void;
  /** Registers a handler, and returns the list to which it appends each message. */
  record<Payload>(behaviour: Behaviour<Payload>): readonly Message<Payload>[];
}

export interface MockRuntimeOptions {
  readonly services: readonly Service[];
  /** Stubs for the dependencies of `services`. See {@link stub}. */
  readonly stubs?: readonly Service[];
  readonly settings?: SettingsOptions;
  readonly crypto: Crypto;
  readonly name?: string;
  /** An identity to use instead of one that is derived from the name. */
  readonly me?: Self;
  readonly keyPair?: KeyPair;
  /** Encrypts the nara's stash. Defaults to a vault with an all-zero seed. */
  readonly vault?: Vault;
  readonly personality?: Personality;
  /**
   * Intercepts each message that is sent over the mesh. `send` resolves to an error message to
   * simulate a failure, or to undefined for success.
   */
  readonly mesh?: { send(toId: string, text: string): Promise<string | undefined> };
  /** A mesh transport to use instead of the simulated one. */
  readonly transport?: MeshTransport;
  /** The initial time of the virtual clock, in Unix nanoseconds. */
  readonly startNs?: bigint;
}

/**
 * Returns the mesh address of a mock peer. The name is hex-encoded, because names may contain
 * characters that host names cannot.
 */
export const mockAddressOf = (name: string): string => `peer-${bytesToHex(utf8(name))}`;

const nameAt = (hostName: string): string =>
  fromUtf8(hexToBytes(hostName.slice(mockAddressOf("").length)));

/** Declares a stub for a service, which implements only the functions that the test needs. */
export const stub = <Api extends object>(service: Service<Api>, api: NoInfer<Partial<Api>>) =>
  provide(service, api as Api);

export const mockIdentity = (
  { name, id }: Pick<Self, "name" | "id">,
  personality: Personality = { agreeableness: 50, sociability: 50, chill: 50 },
): Identity => ({
  ...mintIdentity(new Uint8Array(32)),
  name,
  id,
  soulText: "",
  personality,
  isNewborn: false,
});

/** Stands in for the nara's other services. */
const mockService = builtInService({
  name: "mock",
  setup: ({ on, emit, register }) => ({ on, emit, register }),
});

export function createMockRuntime(options: MockRuntimeOptions): MockRuntime {
  const clock = createVirtualClock({ startNs: options.startNs ?? 1_767_225_600_000_000_000n });
  const plaza = createInMemoryPlaza({ clock });
  const sent: { toId: string; text: string }[] = [];
  const log: LogLine[] = [];
  const keyPairOf = (name: string): KeyPair =>
    options.crypto.keyPair(utf8(name.padEnd(32, "·").slice(0, 32)).slice(0, 32));
  const selfOf = (name: string): Self => ({
    name,
    id: `${name}-id-0000`,
    publicKey: encodeBase64(keyPairOf(name).publicKey),
  });
  const me = options.me ?? selfOf(options.name ?? "alice");
  /** A transport on which every peer replies with an empty, signed response. */
  const transport: MeshTransport = {
    async send(baseUrl, { body }) {
      const name = nameAt(new URL(baseUrl).hostname);
      const [toId, text] = [selfOf(name).id, fromUtf8(body)];
      sent.push({ toId, text });
      const failure = await options.mesh?.send(toId, text);
      if (failure !== undefined) return err({ type: "unreachable", message: failure });
      const emptyBody = new Uint8Array();
      const headers = signResponse({ name, keyPair: keyPairOf(name) }, clock.nowNs(), emptyBody);
      return ok({ status: 200, headers: new Map(headers), body: emptyBody });
    },
    serve: () => () => {},
    address: () => undefined,
    unreachableReason: () => undefined,
    onChange: () => () => {},
  };
  const identity = mockIdentity(me, options.personality);
  const ports: Ports = {
    clock,
    random: createSeededRandom(1),
    crypto: options.crypto,
    plaza: plaza.plaza,
    mesh: options.transport ?? transport,
    log: (line) => void log.push(line),
  };
  const runtime = createRuntime({
    services: [mockService, ...(options.stubs ?? []), ...options.services],
    settings: createSettings(options.settings ?? {}, identity, ports),
    ports,
    keyPair: options.keyPair ?? keyPairOf(me.name),
    vault: options.vault ?? createVault(new Uint8Array(32), createSeededRandom(1)),
    me,
    identity,
  });

  const { on, emit, register } = runtime.apiOf(mockService);

  const stranger = (name: string): MockPeer => {
    const self = selfOf(name);
    const keyPair = keyPairOf(name);
    return {
      ...self,
      keyPair,
      say(behaviour: AnyBehaviour, payload: never, changes: Partial<Draft> = {}) {
        if (behaviour.type === "event") {
          const event: SyncEvent = newSyncEvent(behaviour.kind, clock.nowNs(), payload);
          return encodeSyncEvent(signSyncEvent(event, name, keyPair));
        }
        const draft = {
          kind: behaviour.kind,
          version: behaviour.version,
          tsNs: clock.nowNs(),
          from: name,
          fromId: self.id,
          to: me.name,
          toId: me.id,
          inReplyTo: undefined,
          ...changes,
          payload,
        };
        const unsigned = {
          ...draft,
          id: behaviour.envelope.id(draft),
          contentKey: undefined,
          signature: "",
        };
        const signature = encodeBase64(keyPair.sign(behaviour.envelope.signedBytes(unsigned)));
        return behaviour.envelope.encode({ ...unsigned, signature });
      },
    };
  };

  return {
    commandsOf: () => asMethods(runtime.commands) as never,
    viewOf: (service) => readViews(runtime.apis.get(service) ?? {}) as never,
    runtime,
    clock,
    plaza,
    me,
    sent,
    log,
    stranger,
    peer(name) {
      const peer = stranger(name);
      runtime.directory.pin(peer.name, peer.id, peer.publicKey);
      runtime.mesh.peers.setProven(peer.name, mockAddressOf(peer.name));
      return peer;
    },
    deliver: (from, behaviour, payload, changes) =>
      runtime.receiveFromPeer(from.say(behaviour, payload, changes)),
    emitLocal: (behaviour, payload) => void emit(register(behaviour), payload),
    record<Payload>(behaviour: Behaviour<Payload>) {
      const messages: Message<Payload>[] = [];
      on(behaviour, (message) => void messages.push(message));
      return messages;
    },
  };
}
