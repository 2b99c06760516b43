/**
 * Keeps MQTT clients from impersonating naras whose names are reserved. Our naras verify all
 * messages themselves, but Go naras accept unsigned ones, and replace a key, id or address whenever
 * they hear a new one (docs/reference/protocol/presence-and-life.md §2). A message that speaks as a
 * reserved name passes three checks:
 *
 * 1. It states the owner's key. An id or address that its signature does not cover is the one that
 *    is known. Anybody can alter such fields in a replay, so they are learned only from newspapers
 *    and from the newest hey_there, which the owner can always supersede.
 * 2. If such a message is normally signed, it has the owner's signature.
 * 3. The name is not bound to another connection. A signature binds the name to its connection until
 *    that closes, or until a newer hey_there or heartbeat arrives on another one. This stops replays,
 *    and authenticates the messages that the protocol leaves unsigned.
 *
 * One unsigned message needs no binding: the heartbeat that our naras send first when they reconnect.
 */

import { LRUCache } from "lru-cache";
import type { ErasedNaras } from "../../nara/base/ports.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { RelayContext } from "../base/context.ts";
import { cacheCapacity, limits } from "../base/limits.ts";
import type { NameRegistry } from "../base/name-registry.ts";
import { isSignedBy, type StatedIdentity, type Statement } from "./statements.ts";

/** The asynchronous methods reject with an `UnavailableError` if the name registry does. */
export interface IdentityGuard {
  /** Resolves with the reason for dropping a client's message, if there is one. */
  validate(statement: Statement, channel: PlazaChannel): Promise<string | undefined>;
  /** Checks a chau whose connection has closed. The caller verifies it with the key in it. */
  mayPublishLastWill(statement: Statement): Promise<boolean>;
  /** Learns from a message of a resident, or from one that has arrived through the uplink. */
  observe(statement: Statement, origin: "server" | "broker"): Promise<void>;
  /** Returns whether an unsigned claim contradicts what a nara has said about itself. */
  isMisstated(claim: StatedIdentity): Promise<boolean>;
  /** Returns the address in the latest signed message of a nara, if one has been heard. */
  addressOf(name: string): string | undefined;
  /** Returns whether a nara was last heard on the external broker, or undefined if it was not heard. */
  isOnBroker(name: string): boolean | undefined;
  forget(erased: ErasedNaras): void;
}

/**
 * How a nara's messages arrive. Each client has one such object, which is stored instead of its
 * connection. `server` covers residents, and the clients of the cluster's other servers.
 */
export interface PlazaChannel {
  readonly origin: "web-socket" | "tcp" | "server" | "broker";
  readonly isOpen: boolean;
}

/** What the owner of a name has said about itself, and where. */
interface Binding {
  readonly publicKey: string;
  /** The id in its newspaper. It outranks `greetedId`. */
  readonly signedId?: string | undefined;
  /** The unsigned id in its newest hey_there. */
  readonly greetedId?: string | undefined;
  readonly meshIp?: string | undefined;
  /**
   * The time of its latest hey_there or heartbeat. This relay may have missed those of a nara that
   * is not its client, so it starts with the time at which such a nara was first heard.
   */
  readonly aliveAtNs?: bigint | undefined;
  /** The channel of its latest hey_there or heartbeat. Any other client may only be replaying. */
  readonly livenessChannel?: PlazaChannel | undefined;
  readonly channel?: PlazaChannel;
}

const reasons = {
  misstated: "message misstates the key, id or address of a nara",
  unsigned: "message lacks the signature of its sender",
  boundElsewhere: "its sender is connected elsewhere",
};

export function createIdentityGuard(
  { clock, crypto }: Pick<RelayContext, "clock" | "crypto">,
  names: Pick<NameRegistry, "ownerOf">,
): IdentityGuard {
  const expiry = { ...cacheCapacity, ttl: limits.names.ttlMs, ttlAutopurge: true };
  const bindings = new LRUCache<string, Binding>(expiry);
  /**
   * Go naras also look up keys and addresses by id. Nobody can prove an id, so a visitor could
   * silence a nara by reserving its id first. Only the channels of Go naras therefore reserve one.
   */
  const namesById = new LRUCache<string, string>(expiry);
  const isOnBroker = (name: string): boolean | undefined => {
    const channel = bindings.peek(name)?.channel;
    return channel && channel.origin === "broker";
  };

  /** Resolves with undefined if the name is free. Another key may mean that it has a new owner. */
  const findOwner = async ({ name, publicKey }: StatedIdentity): Promise<Binding | undefined> => {
    const known = bindings.get(name);
    if (known && (!publicKey || publicKey === known.publicKey)) return known;
    const owner = isValidPeerName(name) ? await names.ownerOf(name) : undefined;
    if (owner !== bindings.peek(name)?.publicKey) bindings.delete(name);
    return owner === undefined ? undefined : (bindings.peek(name) ?? { publicKey: owner });
  };

  /** A nara keeps an id that it has stated first, unless a nara on the external broker has it. */
  const hasForeignId = ({ name, id = "" }: StatedIdentity, owner: Binding | undefined): boolean => {
    const holder = namesById.get(id) ?? name;
    return holder !== name && (isOnBroker(holder) || id !== idOf(owner));
  };

  /** Returns the id that a statement must not contradict. */
  const requiredId = (name: string, owner?: Binding, statement?: Statement): string | undefined => {
    if (statement !== undefined && signsId(statement)) return undefined;
    return statement && isNewestHeyThere(statement, name) ? lastingIdOf(owner) : idOf(owner);
  };

  const isMisstated = async (stated: StatedIdentity, statement?: Statement): Promise<boolean> => {
    const owner = await findOwner(stated);
    return (
      contradicts(stated.publicKey || undefined, owner?.publicKey) ||
      contradicts(stated.meshIp, owner?.meshIp) ||
      contradicts(stated.id || undefined, requiredId(stated.name, owner, statement)) ||
      hasForeignId(stated, owner)
    );
  };
  const misstatesSpeaker = async (statement: Statement): Promise<boolean> => {
    const checks = statement.speakers.map((speaker) => isMisstated(speaker, statement));
    return (await Promise.all(checks)).includes(true);
  };

  const isNewer = (tsNs: bigint | undefined, name: string): boolean =>
    tsNs !== undefined && tsNs > (bindings.peek(name)?.aliveAtNs ?? 0n);
  const isNewestHeyThere = ({ presence, aliveAtNs }: Statement, name: string): boolean =>
    presence?.kind === "hey-there" && isNewer(aliveAtNs, name);

  /** Records a statement that has the owner's signature. */
  const bind = (
    name: string,
    owner: Binding,
    statement: Statement,
    channel: PlazaChannel,
  ): void => {
    const known = bindings.peek(name) ?? owner;
    if (known.publicKey !== owner.publicKey) return;
    const { presence, aliveAtNs } = statement;
    const isLatest = isNewer(aliveAtNs, name);
    // A newspaper's signature does not cover the name, and a nara's id changes with its name. A
    // replay may thus carry a former id, so a client's id counts only on the liveness channel.
    const isIdProven =
      signsId(statement) && (!isClient(channel) || channel === known.livenessChannel);
    const ids =
      presence?.id && isNewestHeyThere(statement, name)
        ? { signedId: lastingIdOf(known), greetedId: presence.id }
        : { signedId: (isIdProven && presence?.id) || known.signedId, greetedId: known.greetedId };
    const id = idOf(ids);
    const firstHeardAtNs = isClient(channel) ? undefined : clock.nowNs();
    const ownName = copyText(name);
    bindings.set(ownName, {
      publicKey: owner.publicKey,
      ...ids,
      meshIp: signsAddress(statement) ? presence?.meshIp : known.meshIp,
      aliveAtNs: isLatest ? aliveAtNs : (known.aliveAtNs ?? firstHeardAtNs),
      livenessChannel: isLatest ? channel : known.livenessChannel,
      channel,
    });
    if (id && (channel.origin === "broker" || channel.origin === "tcp")) namesById.set(id, ownName);
  };

  const validateSpeaker = async (name: string, statement: Statement, channel: PlazaChannel) => {
    const owner = await findOwner({ name });
    if (owner === undefined) return undefined;
    const { signed, aliveAtNs } = statement;
    if (signed && !(await isSignedBy(crypto, statement, owner.publicKey))) return reasons.unsigned;
    const bound = bindings.peek(name)?.channel;
    const isBoundElsewhere = bound !== channel && bound?.isOpen;
    const takesOver = signed && isNewer(aliveAtNs, name);
    if (isBoundElsewhere && !takesOver) return reasons.boundElsewhere;
    if (signed) return void bind(name, owner, statement, channel);
    const isHeartbeat = aliveAtNs !== undefined;
    return bound === channel || isHeartbeat ? undefined : reasons.unsigned;
  };

  return {
    async validate(statement, channel) {
      if (await misstatesSpeaker(statement)) return reasons.misstated;
      for (const name of new Set(statement.speakers.map((speaker) => speaker.name))) {
        const reason = await validateSpeaker(name, statement, channel);
        if (reason !== undefined) return reason;
      }
      return undefined;
    },
    async mayPublishLastWill(statement) {
      const { presence } = statement;
      if (presence === undefined || (await misstatesSpeaker(statement))) return false;
      return isNewer(presence.tsNs, presence.author.name);
    },
    async observe(statement, origin) {
      const speaker = statement.presence?.author ?? statement.speakers[0];
      const owner = speaker && (await findOwner(speaker));
      if (!speaker || !owner || !(await isSignedBy(crypto, statement, owner.publicKey))) return;
      // A replay on the uplink must not take the name from a client that is still connected.
      const livenessChannel = bindings.peek(speaker.name)?.livenessChannel;
      const isConnectedHere = livenessChannel?.isOpen && isClient(livenessChannel);
      if (!isConnectedHere || isNewer(statement.aliveAtNs, speaker.name))
        bind(speaker.name, owner, statement, { origin, isOpen: true });
    },
    isMisstated: (claim) => isMisstated(claim),
    addressOf: (name) => bindings.peek(name)?.meshIp,
    isOnBroker,
    forget(erased) {
      for (const [name, { publicKey }] of [...bindings.entries()])
        if (erased.has(name, publicKey)) bindings.delete(name);
      for (const [id, name] of [...namesById.entries()]) if (erased.has(name)) namesById.delete(id);
    },
  };
}

const idOf = (known: Partial<Binding> | undefined): string | undefined =>
  known?.signedId ?? known?.greetedId;

/**
 * Returns the id that even a newer hey_there cannot change. A visitor has none: it can be renamed,
 * so its signed id may be a former one, from a replayed newspaper.
 */
const lastingIdOf = (known: Binding | undefined): string | undefined =>
  known?.livenessChannel?.origin === "web-socket" ? undefined : known?.signedId;

const isClient = ({ origin }: PlazaChannel): boolean => origin === "web-socket" || origin === "tcp";

const contradicts = (stated: string | undefined, known: string | undefined): boolean =>
  stated !== undefined && known !== undefined && stated !== known;

const signsId = ({ presence }: Statement): boolean => presence?.kind === "newspaper";

const signsAddress = ({ presence }: Statement): boolean =>
  presence?.kind === "newspaper" || presence?.kind === "hey-there";
