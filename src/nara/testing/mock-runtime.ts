/**
 * A runtime for tests of services. Pipelines, envelopes and signatures are real. Only the plaza and
 * the mesh are simulated. Peers have identities and can sign, so their messages pass all stages, as
 * if they came from the network.
 */
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import { accept, refuse } from "../base/outcome.ts";
import type { Crypto, KeyPair, LogLine, MeshTransport, Ports } from "../base/ports.ts";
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
import type { Personality } from "../identity/looks.ts";
import { createVault, type Vault } from "../identity/seal.ts";
import { signResponse } from "../mesh/wire/auth.ts";
import type { AnyBehaviour, Behaviour, Draft, EventBehaviour, Self } from "../runtime/behaviour.ts";
import type { Verdict } from "../runtime/inbox.ts";
import { createRuntime, type Runtime } from "../runtime/runtime.ts";
import type { Service } from "../runtime/service.ts";
import { asMethods, type CommandsOf, readViews, type ViewsOf } from "../runtime/service-api.ts";
import { createSettings, type SettingsOptions } from "../runtime/settings.ts";
import { createInMemoryPlaza, type InMemoryPlaza } from "./in-memory-plaza.ts";
import { createSeededRandom } from "./seeded-random.ts";
import { createVirtualClock, type VirtualClock } from "./virtual-clock.ts";

/** Another nara that can send messages to the nara under test. */
export interface MockPeer extends Self {
  readonly keyPair: KeyPair;
  /** A signed event of this peer, as text. */
  say<Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    payload: Partial<Payloads[Kind]>,
  ): string;
  /** A signed message of this peer, as text. */
  say<Payload>(behaviour: Behaviour<Payload>, payload: Payload, changes?: Partial<Draft>): string;
}

export interface MockRuntime {
  commandsOf<One extends Service>(service: One): CommandsOf<One>;
  viewOf<One extends Service>(service: One): ViewsOf<One>;
  readonly runtime: Runtime;
  readonly clock: VirtualClock;
  readonly plaza: InMemoryPlaza;
  readonly me: Self;
  /** The messages that were sent over the mesh, the oldest first. */
  readonly sent: readonly { readonly toId: string; readonly text: string }[];
  readonly log: readonly LogLine[];
  /** A peer whose key the nara under test knows. */
  peer(name: string): MockPeer;
  /** A peer whose key the nara under test does not know. */
  stranger(name: string): MockPeer;
  /** Passes a message of a peer through the real receive stages. */
  deliver<Payload>(
    from: MockPeer,
    behaviour: Behaviour<Payload>,
    payload: Payload,
    changes?: Partial<Draft>,
  ): Promise<Verdict>;
}

export interface MockRuntimeOptions {
  readonly services: readonly Service[];
  /** Replacements for the services that they need. See {@link stub}. */
  readonly stubs?: readonly (readonly [Service, object])[];
  readonly settings?: SettingsOptions;
  readonly crypto: Crypto;
  readonly name?: string;
  /** An identity to use instead of one that is derived from the name. */
  readonly me?: Self;
  readonly keyPair?: KeyPair;
  /** Encrypts what others keep for the nara under test. Default: a key of zeros. */
  readonly vault?: Vault;
  readonly personality?: Personality;
  /**
   * Gets each message that is sent over the mesh. Returns the reason if the message cannot be
   * delivered, else undefined.
   */
  readonly mesh?: { send(toId: string, text: string): Promise<string | undefined> };
  /** A mesh to use instead of the simulated one. */
  readonly transport?: MeshTransport;
  /** The time at the start, in Unix nanoseconds. */
  readonly startNs?: bigint;
}

/**
 * The address of a peer. The host name contains the bytes of its name, because names may contain
 * any characters.
 */
export const mockAddressOf = (name: string): string => `peer-${bytesToHex(utf8(name))}`;

const nameAt = (hostName: string): string =>
  fromUtf8(hexToBytes(hostName.slice(mockAddressOf("").length)));

/** Replaces a service with those of its functions that the test needs. */
export const stub = <Api extends object>(service: Service<Api>, api: NoInfer<Partial<Api>>) =>
  [service, api] as const;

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
  /** All peers answer each message with an empty, signed response. */
  const transport: MeshTransport = {
    async send(baseUrl, { body }) {
      const name = nameAt(new URL(baseUrl).hostname);
      const [toId, text] = [selfOf(name).id, fromUtf8(body)];
      sent.push({ toId, text });
      const why = await options.mesh?.send(toId, text);
      if (why !== undefined) return refuse({ type: "unreachable", why });
      const emptyBody = new Uint8Array();
      const headers = signResponse({ name, keyPair: keyPairOf(name) }, clock.nowNs(), emptyBody);
      return accept({ status: 200, headers: new Map(headers), body: emptyBody });
    },
    serve: () => () => {},
    address: () => "",
    trouble: () => "",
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
    services: options.services,
    settings: createSettings(options.settings ?? {}, identity, ports),
    stubs: new Map(options.stubs),
    ports,
    keyPair: options.keyPair ?? keyPairOf(me.name),
    vault: options.vault ?? createVault(new Uint8Array(32), createSeededRandom(1)),
    me,
    identity,
  });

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
          version: 1,
          tsNs: clock.nowNs(),
          from: name,
          fromId: self.id,
          to: me.name,
          toId: me.id,
          inReplyTo: "",
          ...changes,
          payload,
        };
        const unsigned = {
          ...draft,
          id: behaviour.envelope.id(draft),
          contentKey: "",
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
      runtime.keyring.pin(peer.name, peer.id, peer.publicKey);
      runtime.mesh.peers.setProven(peer.name, mockAddressOf(peer.name));
      return peer;
    },
    deliver: (from, behaviour, payload, changes) =>
      runtime.receiveFromPeer(from.say(behaviour, payload, changes)),
  };
}
