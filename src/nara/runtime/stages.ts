/**
 * The standard stages. A behaviour lists the stages that its messages pass (behaviour.ts). A
 * service only adds stages for its own rules.
 */

import type { DropReason } from "../base/drops.ts";
import { maxFutureNs } from "../base/limits.ts";
import { msOf } from "../base/nanoseconds.ts";
import { decodeBase64, encodeBase64 } from "../codec/base64.ts";
import type { Keyring } from "../trust/keyring.ts";
import {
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

/** Publishes the message on the plaza. It is lost if the plaza is closed, as in the reference. */
export const toPlaza: EmitStage = {
  name: "transport: plaza",
  run({ message, behaviour, tools }) {
    const { plaza, envelope } = behaviour;
    if (plaza === undefined) throw new Error(`${behaviour.kind} has no topic`);
    tools.publish(plaza.topic(message), envelope.encode(message), plaza.qos);
    return message;
  },
};

/** Sends the message to its receiver (`EmitTools.sendToPeer`). */
export const toPeer: EmitStage = {
  name: "transport: peer",
  run({ message, behaviour, tools }) {
    if (message.toId === "") {
      throw new Error(`${message.kind} is for one peer, but names none (toId is empty)`);
    }
    tools.sendToPeer(message, behaviour);
    return message;
  },
};

// ── Receive ─────────────────────────────────────────────────────────────────────────────────

/** Refuses messages that the broker has stored. Naras never ask brokers to store messages. */
export const notRetained: ReceiveStage = {
  name: "live",
  prepare: ({ arrival }) =>
    arrival.path === "plaza" && arrival.retained ? drop("retained") : proceed,
};

/** Refuses messages of this nara, which the plaza sends back. */
export const notMyOwn: ReceiveStage = {
  name: "from another",
  prepare: ({ message, tools }) => (message.from === tools.me.name ? drop("own_echo") : proceed),
};

/** Refuses messages to other naras. The signature covers `toId`. */
export const forMe: ReceiveStage = {
  name: "for me",
  prepare: ({ message, tools: { me } }) =>
    ["", me.id, namePrefix + me.name].includes(message.toId) ? proceed : drop("not_for_me"),
};

/**
 * Refuses messages whose time is more than 60 s in the future (docs/reference/differences.md, Trust). It must
 * come after `verified`, because it also records how far the clocks differ.
 */
export const notFromFuture: ReceiveStage = {
  name: "in time",
  run({ message, tools }) {
    const ageNs = tools.clock.nowNs() - message.tsNs;
    tools.noteSkew(message.from, msOf(ageNs));
    return ageNs < -maxFutureNs ? drop("future") : proceed;
  },
};

/** Refuses old messages, which somebody else may have recorded and sent again. */
export const notOlderThan = (maxAgeMs: number): ReceiveStage => ({
  name: "recent",
  run: ({ message, tools }) =>
    msOf(tools.clock.nowNs() - message.tsNs) > maxAgeMs ? drop("stale") : proceed,
});

/**
 * Refuses repeated messages. Only verified ids are remembered, so it must come after `verified`.
 * Otherwise a forged message could block the real one.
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

/** Finds the base64 key that must have signed a message, or the reason why there is none. */
export type KeyFinder = (
  message: Message,
  keyring: Keyring,
) => { readonly publicKey: string } | { readonly reason: DropReason };

/** Verifies the signature with the key that `keyFor` finds. */
export function verified(keyFor: KeyFinder): Required<ReceiveStage> {
  const begin = (context: ReceiveContext): DropReason | undefined => {
    const { message, tools } = context;
    if (message.signature === "") return "unsigned";
    const found = keyFor(message, tools.keyring);
    if ("reason" in found) return found.reason;
    if (context.verification?.publicKey === found.publicKey) return undefined;
    const publicKey = decodeBase64(found.publicKey);
    const signature = decodeBase64(message.signature);
    if (publicKey?.length !== 32 || signature?.length !== 64) return "invalid_signature";
    // Keys are compared as text, and some base64 texts with different characters mean the same key.
    if (encodeBase64(publicKey) !== found.publicKey) return "invalid_signature";
    const valid = tools.verify({ publicKey, signature, message: context.signedBytes });
    context.verification = { publicKey: found.publicKey, valid };
    return undefined;
  };
  return {
    name: "verify",
    // An earlier message of the same batch may contain the key. Then `run` finds it.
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
      // The name or the id may have got another key during the verification.
      const found = keyFor(message, tools.keyring);
      const hasSameKey = "publicKey" in found && found.publicKey === verification.publicKey;
      return hasSameKey ? proceed : drop("key_conflict");
    },
  };
}

/** The key pinned for the author's id. */
export const byId: KeyFinder = (message, keyring) => {
  const publicKey = keyring.keyOfId(message.fromId);
  return publicKey === undefined ? { reason: "unknown_sender" } : { publicKey };
};

/** The key pinned for the author's name. The name is not signed, so `pinsId` must follow. */
export const byName: KeyFinder = ({ from, fromId }, keyring) => {
  const publicKey = keyring.keyOf(from);
  return publicKey === undefined || fromId === "" ? { reason: "unknown_sender" } : { publicKey };
};

/**
 * Pins the author's id. Refuses the message if another id is pinned for the author. If another nara has taken
 * the id, the author must have proved its name. It must come after `verified`.
 */
export const pinsId: ReceiveStage = {
  name: "id",
  run({ message: { from, fromId }, tools: { keyring, me } }) {
    if (fromId === me.id) return drop("id_conflict");
    keyring.pin(from, fromId, keyring.keyOf(from) ?? "", false);
    const id = keyring.idOf(from);
    const isAllowed = id === "" ? keyring.isProven(from) : id === fromId;
    return isAllowed ? proceed : drop("id_conflict");
  },
};

/** What a message says about its author. */
export interface AuthorClaims {
  readonly name: string;
  /** Whether the signature covers the name. Otherwise anybody could have written the name. */
  readonly nameIsSigned: boolean;
  /** The signed id; "" if it contains none. */
  readonly id: string;
  /** Base64. */
  readonly publicKey: string;
}

/**
 * Refuses a message if its name is known with another key, or its key with another name. The page
 * shows the conflict. It must come after `verified`. (docs/reference/differences.md, Trust)
 */
function matchesKnownKey(introduction: (message: Message) => AuthorClaims): ReceiveStage {
  return {
    name: "key",
    run({ message, tools }) {
      const { name, id, publicKey, nameIsSigned } = introduction(message);
      const judged = tools.keyring.judge(name, id, publicKey, nameIsSigned);
      if (judged === "pinned" || judged === "known") return proceed;
      // This refuses the key too, and records the conflict.
      tools.keyring.pin(name, id, publicKey, nameIsSigned);
      return drop(judged);
    },
  };
}

/**
 * Pins the key that has verified a message. It must be the last stage, so that refused messages
 * leave no keys behind.
 */
export function pinsKey(introduction: (message: Message) => AuthorClaims): ReceiveStage {
  return {
    name: "pin",
    run({ message, tools }) {
      const { name, id, publicKey, nameIsSigned } = introduction(message);
      const verdict = tools.keyring.pin(name, id, publicKey, nameIsSigned);
      return verdict === "pinned" || verdict === "known" ? proceed : drop(verdict);
    },
  };
}

/** Accepts at most `perMinute` messages of this kind from one author. */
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
 * Stages for a message that contains the key of its author: they verify it with this key, compare
 * the key with the known one, and pin it at the end.
 */
export function stagesWithOwnKey<Payload>(
  introduction: (message: Message<Payload>) => AuthorClaims,
) {
  // Stages see messages of their own behaviour only, so the payload is the one declared here.
  const introduce = introduction as (message: Message) => AuthorClaims;
  return {
    verify: verified((message) => ({ publicKey: introduce(message).publicKey })),
    key: matchesKnownKey(introduce),
    pin: pinsKey(introduce),
  };
}
