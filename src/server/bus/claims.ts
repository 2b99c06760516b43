/**
 * Makes sure that a name belongs to one key at all relays. A relay subscribes to every name that it
 * has granted, and objects when another relay asks for the name with another key
 * (docs/explanation/bus.md). The messages are JSON:
 *
 * | message | sent to | fields |
 * |---|---|---|
 * | ask | the subject of the name | `relay`, `key`. Every relay that knows the name answers |
 * | answer | the inbox of the relay that asked | `relay`, `key`, `granted`: false while the answering relay still asks itself |
 * | here | the subject of the name | `relay`, `key`: the newest tunnel of this key is at this relay |
 */
import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { type BrokerMessage, isInboxSubject, type MessageBroker, subjects } from "./broker.ts";
import type { Bus, ClaimRefusal } from "./bus.ts";
import { claimWaitMs } from "./limits.ts";
import type { ReplyInbox } from "./reply-inbox.ts";

export interface ClaimsParts {
  readonly broker: MessageBroker;
  readonly inbox: ReplyInbox;
  readonly clock: Clock;
  /** This relay's id. */
  readonly relay: string;
}

interface NameClaim {
  readonly key: string;
  granted: boolean;
  onMoved: () => void;
  readonly stopListening: Cancel;
  /** Ends the claim with a result. */
  decide: (verdict: "granted" | ClaimRefusal) => void;
  result: Promise<Outcome<undefined, ClaimRefusal>>;
}

const relayId = v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/));
const key = v.pipe(v.string(), v.maxLength(64));
const ClaimMessage = v.variant("type", [
  v.object({ type: v.literal("ask"), relay: relayId, key }),
  v.object({ type: v.literal("answer"), relay: relayId, key, granted: v.boolean() }),
  v.object({ type: v.literal("here"), relay: relayId, key }),
]);
type ClaimMessage = v.InferOutput<typeof ClaimMessage>;

export function createClaims(parts: ClaimsParts): Pick<Bus, "claim" | "releaseName"> {
  const { broker, inbox, clock, relay } = parts;
  const claims = new Map<string, NameClaim>();
  const publish = (subject: string, claimMessage: ClaimMessage, reply?: string): void =>
    broker.publish(subject, utf8(JSON.stringify(claimMessage)), reply);
  const announceHere = (name: string, key: string): void =>
    publish(subjects.name(name), { type: "here", relay, key });

  const removeClaim = (name: string, claim: NameClaim): void => {
    claim.stopListening();
    if (claims.get(name) === claim) claims.delete(name);
  };
  /**
   * Whether the other relay wins when both ask at the same time: the one with the lower id does.
   */
  const otherRelayWins = (other: string): boolean => other < relay;

  const onMessage = (name: string, message: BrokerMessage): void => {
    const claim = claims.get(name);
    const claimMessage = readMessage(message.bytes);
    if (claim === undefined || claimMessage === undefined) return;
    if (claimMessage.type === "here" && claimMessage.key === claim.key && claim.granted) {
      claim.onMoved();
    }
    if (claimMessage.type !== "ask" || message.reply === undefined) return;
    if (!isInboxSubject(message.reply)) return;
    const { granted } = claim;
    publish(`${message.reply}.${relay}`, { type: "answer", relay, key: claim.key, granted });
    if (!granted && claimMessage.key !== claim.key && otherRelayWins(claimMessage.relay)) {
      claim.decide("taken");
    }
  };

  const askOthers = (name: string, key: string, onMoved: () => void): NameClaim => {
    let resolve: (outcome: Outcome<undefined, ClaimRefusal>) => void = () => {};
    const result = new Promise<Outcome<undefined, ClaimRefusal>>((resolvePromise) => {
      resolve = resolvePromise;
    });
    const claim: NameClaim = {
      key,
      granted: false,
      onMoved,
      // Subscribes before it asks. So if two relays ask at the same time, at least one of them gets
      // the other's message.
      stopListening: broker.subscribe(subjects.name(name), (message) => onMessage(name, message)),
      result,
      decide: (verdict) => {
        if (claim.granted) return;
        stopWaiting();
        answers.close();
        if (verdict !== "granted") {
          removeClaim(name, claim);
          return resolve(refuse(verdict));
        }
        claim.granted = true;
        announceHere(name, key);
        resolve(accept(undefined));
      },
    };
    const answers = inbox.open((message) => {
      if (message.hasNoListener) return claim.decide("granted");
      const claimMessage = readMessage(message.bytes);
      if (claimMessage?.type !== "answer" || claimMessage.key === key) return;
      if (claimMessage.granted || otherRelayWins(claimMessage.relay)) claim.decide("taken");
    });
    const stopWaiting = clock.after(claimWaitMs, () =>
      claim.decide(broker.isOpen() ? "granted" : "unasked"),
    );
    claims.set(name, claim);
    publish(subjects.name(name), { type: "ask", relay, key }, answers.subject);
    return claim;
  };

  return {
    claim: async (name, key, onMoved) => {
      const claim = claims.get(name);
      if (claim !== undefined) {
        if (claim.key !== key) return refuse("taken");
        claim.onMoved = onMoved;
        if (claim.granted) announceHere(name, key);
        return claim.result;
      }
      if (!broker.isOpen()) return refuse("unasked");
      return askOthers(name, key, onMoved).result;
    },
    releaseName: (name) => {
      const claim = claims.get(name);
      if (claim === undefined) return;
      removeClaim(name, claim);
      claim.decide("unasked");
    },
  };
}

function readMessage(bytes: Uint8Array): ClaimMessage | undefined {
  if (bytes.length > 1_000) return undefined;
  try {
    const parsed = v.safeParse(ClaimMessage, JSON.parse(fromUtf8(bytes)));
    return parsed.success ? parsed.output : undefined;
  } catch {
    return undefined;
  }
}
