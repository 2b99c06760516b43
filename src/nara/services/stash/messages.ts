/**
 * The messages of the stash.
 *
 * | kind | direction | meaning |
 * |---|---|---|
 * | stash:store | owner → confidant | please keep this note |
 * | stash:ack | confidant → owner | the note is kept, or the reason why not |
 * | stash:request | owner → confidant | please send the note back |
 * | stash:response | confidant → owner | the note, or that there is none. Also sent without a request when the owner returns |
 * | stash-refresh | owner → plaza | the owner is back, and asks its confidants for the note |
 *
 * Format: docs/reference/protocol/mesh-runtime-checkpoints.md §4. Stricter rules: docs/reference/differences.md, Stash.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import {
  bool,
  bytes,
  omitEmpty,
  safeInt,
  struct,
  text,
  type ValueOf,
} from "../../codec/go-types.ts";
import { type JsonLimits, plazaLimits } from "../../codec/json-reader.ts";
import { nonceLength, type Sealed } from "../../identity/seal.ts";
import { type CallRefusal, drop, proceed } from "../../runtime/behaviour.ts";
import { ephemeral, meshRequest } from "../../runtime/message-patterns.ts";
import type { Addressee, ServiceContext } from "../../runtime/service.ts";

/** The fields have the order in which they are signed. Times are Unix seconds. */
export const stashPayloads = {
  "stash:store": struct({
    owner_id: text,
    owner: omitEmpty(text),
    nonce: bytes,
    ciphertext: bytes,
    ts: safeInt,
  }),
  "stash:ack": struct({
    owner_id: text,
    stored_at: safeInt,
    success: bool,
    reason: omitEmpty(text),
  }),
  "stash:request": struct({ owner_id: text, request_id: omitEmpty(text) }),
  "stash:response": struct({
    owner_id: text,
    request_id: omitEmpty(text),
    found: bool,
    nonce: omitEmpty(bytes),
    ciphertext: omitEmpty(bytes),
    stored_at: omitEmpty(safeInt),
  }),
  "stash-refresh": struct({ owner_id: text, owner: omitEmpty(text) }),
};

export type StorePayload = ValueOf<(typeof stashPayloads)["stash:store"]>;
export type RequestPayload = ValueOf<(typeof stashPayloads)["stash:request"]>;
export type ResponsePayload = ValueOf<(typeof stashPayloads)["stash:response"]>;

/**
 * Largest size of a ciphertext. The reference has no limit. A note of this size in base64 fills a
 * third of the largest message (base/limits.ts, `maxFrameBytes`).
 */
export const maxStashBytes = 64 * 1024;

/**
 * Larger than the largest note in base64, so that a note that is too large gets the right answer.
 */
const stashLimits: JsonLimits = { ...plazaLimits, stringBytes: plazaLimits.size };

/**
 * Messages of one author that are accepted in a minute. An owner stores and requests its note a few
 * times an hour.
 */
const perMinute = { store: 30, ack: 60, request: 20, response: 30, refresh: 6 };

// ── What a payload must hold, in the reference's words ──────────────────────────────────────

export function whyStoreIsInvalid({
  owner_id,
  nonce,
  ciphertext,
}: StorePayload): string | undefined {
  if (owner_id === "") return noOwner;
  if (nonce?.length !== nonceLength) return "nonce must be 24 bytes for XChaCha20-Poly1305";
  return ciphertext === null || ciphertext.length === 0 ? "ciphertext required" : undefined;
}

/** For a request or a refresh. */
export function whyRequestIsInvalid({
  owner_id,
}: Pick<RequestPayload, "owner_id">): string | undefined {
  return owner_id === "" ? noOwner : undefined;
}

const noOwner = "owner_id required";

// ── Behaviours ──────────────────────────────────────────────────────────────────────────────

export const stashAck = meshRequest("stash:ack", stashPayloads["stash:ack"], {
  perMinute: perMinute.ack,
});
export const stashStore = meshRequest("stash:store", stashPayloads["stash:store"], {
  perMinute: perMinute.store,
  limits: stashLimits,
  answer: stashAck,
});
/** Sent again if it is refused: an owner that has just returned knows no keys yet. */
export const stashResponse = meshRequest("stash:response", stashPayloads["stash:response"], {
  perMinute: perMinute.response,
  limits: stashLimits,
  isRetried: true,
});
export const stashRequest = meshRequest("stash:request", stashPayloads["stash:request"], {
  perMinute: perMinute.request,
  answer: stashResponse,
});

export const refreshTopic = "nara/plaza/stash_refresh";

/**
 * All naras receive this message, but only confidants of its owner verify it.
 *
 * @param keepsFor whether this nara keeps a note for a name
 */
export const createStashRefresh = (keepsFor: (ownerName: string) => boolean) =>
  ephemeral("stash-refresh", stashPayloads["stash-refresh"], {
    topic: refreshTopic,
    perMinute: perMinute.refresh,
    // An older one was answered already.
    maxAgeMs: 60_000,
    first: {
      name: "kept",
      prepare: ({ message }) => (keepsFor(message.from) ? proceed : drop("not_for_me")),
    },
  });

/** The runtime adds their answers. stash-refresh is missing, because it needs to know whose notes are kept. */
export const stashBehaviours = [stashStore, stashRequest] as const;

/** An encrypted note that a confidant has sent back. */
export interface ReturnedNote extends Sealed {
  /** Time by the confidant's clock, in Unix seconds. */
  readonly storedAtS: number;
}

export type ConfidantOutcome<Value> = Outcome<Value> & {
  /** The confidant has answered that it does not keep the note: it has no room, or no copy. */
  readonly isDeclined?: boolean;
};

/** How long to wait for an answer (§4). */
const answerMs = 30_000;

export type ConfidantClient = ReturnType<typeof createConfidantClient>;

/**
 * Sends requests to confidants: to store the note of this nara, or to send it back. Refusals have
 * the reference's words (docs/reference/protocol/mesh-runtime-checkpoints.md §4).
 */
export function createConfidantClient(nara: Pick<ServiceContext, "me" | "clock" | "call">) {
  const { me, clock } = nara;
  /** Times in requests never decrease, even if the clock is set back. */
  let latestS = 0;

  return {
    async storeWith(to: Addressee, { nonce, ciphertext }: Sealed): Promise<ConfidantOutcome<void>> {
      latestS = Math.max(latestS, secondsOf(clock.nowNs()));
      const payload = { owner_id: me.id, owner: me.name, nonce, ciphertext, ts: latestS };
      const answer = await nara.call(stashStore, payload, { to, timeoutMs: answerMs });
      if (!answer.ok) return refuse(`store request: ${whyNot(answer.refusal, to)}`);
      const ack = answer.value.payload;
      if (ack.success) return accept(undefined);
      return { ...refuse(`store failed: ${ack.reason}`), isDeclined: true };
    },

    async requestFrom(to: Addressee): Promise<ConfidantOutcome<ReturnedNote>> {
      const payload = { owner_id: me.id, request_id: "" };
      const answer = await nara.call(stashRequest, payload, { to, timeoutMs: answerMs });
      if (!answer.ok) return refuse(`request: ${whyNot(answer.refusal, to)}`);
      const given = readReturnedNote(answer.value.payload);
      if (given !== undefined) return accept(given);
      return { ...refuse(`confidant ${to.id} has no stash for us`), isDeclined: true };
    },
  };
}

/** Undefined if the response contains no note. */
export function readReturnedNote(response: ResponsePayload): ReturnedNote | undefined {
  const { found, nonce, ciphertext, stored_at: storedAtS } = response;
  if (!found || nonce === null || ciphertext === null || ciphertext.length === 0) return undefined;
  return { nonce, ciphertext, storedAtS };
}

function whyNot(refusal: CallRefusal, { id }: Addressee): string {
  switch (refusal.type) {
    case "timed-out":
      return "call timed out";
    case "not-sent":
      return `mesh send to ${id}: ${refusal.why}`;
    case "stopped":
      return "the nara stops";
  }
}
