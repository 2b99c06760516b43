/**
 * The standard stages of the emit and receive pipelines. Each behaviour lists the stages that its
 * messages pass (behaviour.ts), and may add stages of its own.
 *
 * Stages report the keys and ids in messages to the directory, which decides (trust/key-claims.ts).
 */

import type { DropReason } from "../base/drops.ts";
import { maxFutureNs } from "../base/limits.ts";
import { msOf } from "../base/nanoseconds.ts";
import { decodeBase64, decodePublicKey, encodeBase64 } from "../codec/base64.ts";
import type { KeySource } from "../trust/key-claims.ts";
import type { Keyring } from "../trust/keyring.ts";
import {
  type Behaviour,
  drop,
  type EmitStage,
  type Message,
  namePrefix,
  proceed,
  type ReceiveContext,
  type ReceiveStage,
} from "./behaviour.ts";

// ── Emit ────────────────────────────────────────────────────────────────────────────────────

/** Signs the message with the key of this nara. */
export const signed: EmitStage = {
  name: "sign",
  run({ message, behaviour, tools }) {
    const signature = tools.keyPair.sign(behaviour.envelope.signedBytes(message));
    return { ...message, signature: encodeBase64(signature) };
  },
};

/**
 * Publishes the message on the plaza. As in the reference, the message is lost if the nara is not
 * connected.
 */
export const toPlaza: EmitStage = {
  name: "transport: plaza",
  run({ message, behaviour, tools }) {
    const { plaza, envelope } = behaviour;
    if (plaza === undefined) throw new Error(`${behaviour.kind} has no topic`);
    tools.publish(plaza.topic(message), envelope.encode(message), plaza.qos, message);
    return message;
  },
};

/** Sends the message to its recipient (`EmitStageDeps.sendToPeer`). */
export const toPeer: EmitStage = {
  name: "transport: peer",
  run({ message, behaviour, tools }) {
    if (!message.toId) {
      throw new Error(`${message.kind} is for one peer, but names none (toId is empty)`);
    }
    if (!message.to) throw new Error(`peer not registered: ${message.toId}`);
    tools.sendToPeer(message.to, message, behaviour);
    return message;
  },
};

/** Returns whether a message is direct, and not one of the protocol, which has only the stash's. */
export const isExtension = ({ kind, emit }: Pick<Behaviour, "kind" | "emit">): boolean =>
  emit.includes(toPeer) && !kind.startsWith("stash:");

/** Passes a local message to the handlers of this nara's services. */
export const toServices: EmitStage = {
  name: "transport: local",
  run({ message, behaviour, tools }) {
    tools.dispatch(message, behaviour);
    return message;
  },
};

// ── Receive ─────────────────────────────────────────────────────────────────────────────────

/** Drops retained MQTT messages. Naras never publish with the retain flag. */
export const notRetained: ReceiveStage = {
  name: "live",
  prepare: ({ arrival }) =>
    arrival.path === "plaza" && arrival.retained ? drop("retained") : proceed,
};

/** Drops this nara's own messages, which the broker echoes back. */
export const notMyOwn: ReceiveStage = {
  name: "from another",
  prepare: ({ message, tools }) => (message.from === tools.me.name ? drop("own_echo") : proceed),
};

/** Drops a blocked nara's messages. It follows `verified`, which finds the sender's key. */
export const notBlocked: ReceiveStage = {
  name: "not blocked",
  run: ({ message, verification, tools }) =>
    tools.isBlocked(message.from, verification?.publicKey) ? drop("blocked") : proceed,
};

/**
 * Drops messages that are addressed to another nara. It checks `toId`, because the signature does
 * not cover `to`.
 */
export const forMe: ReceiveStage = {
  name: "for me",
  prepare: ({ message, tools: { me } }) =>
    [undefined, me.id, namePrefix + me.name].includes(message.toId) ? proceed : drop("not_for_me"),
};

/** Drops messages that are dated more than 60 s ahead (docs/reference/differences.md, Trust). */
export const notFromFuture: ReceiveStage = {
  name: "in time",
  run: ({ message, tools }) =>
    message.tsNs - tools.clock.nowNs() > maxFutureNs ? drop("future") : proceed,
};

/** Drops messages that are older than `maxAgeMs`, to limit replay attacks. */
export const notOlderThan = (maxAgeMs: number): ReceiveStage => ({
  name: "recent",
  run: ({ message, tools }) =>
    msOf(tools.clock.nowNs() - message.tsNs) > maxAgeMs ? drop("stale") : proceed,
});

/**
 * Drops duplicates. Must come after `verified`, because a forged message could otherwise occupy the
 * id of the real message.
 */
export const once: ReceiveStage = {
  name: "dedupe",
  prepare: ({ message, tools }) =>
    tools.verifiedIds.has(message.id) ? drop("duplicate") : proceed,
  run({ message, tools }) {
    if (tools.verifiedIds.has(message.id)) return drop("duplicate");
    tools.verifiedIds.set(message.id, true);
    return proceed;
  },
};

/**
 * Returns the base64 public key with which to verify a message, or the reason why there is none.
 */
export type KeyFinder = (
  message: Message,
  keyring: Keyring,
) => { readonly publicKey: string } | { readonly reason: DropReason };

/** Verifies the signature with the key that `keyFor` finds. */
export function verified(keyFor: KeyFinder): Required<ReceiveStage> {
  const begin = (context: ReceiveContext): DropReason | undefined => {
    const { message, tools } = context;
    if (message.signature === "") return "unsigned";
    const found = keyFor(message, tools.directory);
    if ("reason" in found) return found.reason;
    if (context.verification?.publicKey === found.publicKey) return undefined;
    const publicKey = decodePublicKey(found.publicKey);
    const signature = decodeBase64(message.signature);
    if (publicKey === undefined || signature?.length !== 64) return "invalid_signature";
    const valid = tools.verify({ publicKey, signature, message: context.signedBytes });
    context.verification = { publicKey: found.publicKey, valid };
    return undefined;
  };
  return {
    name: "verify",
    // Do not drop a message from an unknown sender yet. An earlier message of the same batch may
    // pin the sender's key, so `run` looks the key up again.
    prepare(context) {
      const reason = begin(context);
      return reason === undefined || reason === "unknown_sender" ? proceed : drop(reason);
    },
    async run(context) {
      const reason = begin(context);
      if (reason !== undefined) return drop(reason);
      const { verification, message, tools } = context;
      if (verification === undefined || !(await verification.valid))
        return drop("invalid_signature");
      // Check again, because another key may have been pinned for the author during verification.
      const found = keyFor(message, tools.directory);
      const hasSameKey = "publicKey" in found && found.publicKey === verification.publicKey;
      return hasSameKey ? proceed : drop("key_conflict");
    },
  };
}

/** Finds the key that is pinned for the author's id. */
export const byId: KeyFinder = (message, keyring) => {
  const publicKey = keyring.keyOfId(message.fromId);
  return publicKey === undefined ? { reason: "unknown_sender" } : { publicKey };
};

/**
 * Finds the key that is pinned for the author's name. The signature covers the author's id, but not
 * the name. So the stage `pinsId` must follow, to bind that id to the name.
 */
export const byName: KeyFinder = ({ from, fromId }, keyring) => {
  const publicKey = keyring.keyOf(from);
  return publicKey === undefined || fromId === "" ? { reason: "unknown_sender" } : { publicKey };
};

/**
 * Pins the author's id, and drops the message if the author already has a different id. Must come
 * after `verified`.
 *
 * If another nara has already pinned the same id, the author gets no id. The message then passes
 * only if the author has signed its own name in an earlier message.
 */
export const pinsId: ReceiveStage = {
  name: "id",
  run({ message: { from, fromId }, tools: { directory, me } }) {
    if (fromId === me.id) return drop("id_conflict");
    directory.pin(from, fromId, directory.keyOf(from) ?? "", "vote");
    const id = directory.idOf(from);
    const isAllowed = id === undefined ? directory.isProven(from) : id === fromId;
    return isAllowed ? proceed : drop("id_conflict");
  },
};

/** The identity that a message claims for its author. */
export interface AuthorClaims {
  readonly name: string;
  readonly source: KeySource;
  /** The signed id; "" if the message has none. */
  readonly id: string;
  /** Base64. */
  readonly publicKey: string;
}

/** Returns a stage that accepts at most `perMinute` messages of one kind per author. */
export function rateLimited(perMinute: number): ReceiveStage {
  return {
    name: "rate limit",
    run: ({ message, tools }) =>
      tools.isWithinRate(`${message.kind} ${message.from}`, perMinute, message.tsNs)
        ? proceed
        : drop("rate_limited"),
  };
}

/**
 * Returns the stages for a self-signed message, which contains its author's public key
 * (docs/reference/differences.md, Trust):
 * - `verify` checks the signature with the contained key.
 * - `key` drops the message if the keyring would reject its claim, and records the conflict.
 * - `pin` reports the claim. It must be the last stage, so that a dropped message pins no key.
 */
export function stagesWithOwnKey<Payload>(claimsOf: (message: Message<Payload>) => AuthorClaims) {
  // The cast is safe, because a stage sees only the messages of its own behaviour.
  const claimsOfAny = claimsOf as (message: Message) => AuthorClaims;
  const report = (method: "pin" | "checkPin", { message, tools }: ReceiveContext) => {
    const { name, id, publicKey, source } = claimsOfAny(message);
    const error = tools.directory[method](name, id, publicKey, source);
    return error === undefined ? proceed : drop(error);
  };
  const key: ReceiveStage = {
    name: "key",
    run: (context) => (report("checkPin", context) === proceed ? proceed : report("pin", context)),
  };
  const pin: ReceiveStage = { name: "pin", run: (context) => report("pin", context) };
  return {
    verify: verified((message) => ({ publicKey: claimsOfAny(message).publicKey })),
    key,
    pin,
  };
}
