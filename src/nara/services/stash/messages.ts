/**
 * The messages of the stash, with which an owner backs up its note (an encrypted text) on other
 * naras (its confidants).
 *
 * | kind | direction | meaning |
 * |---|---|---|
 * | stash:store | owner → confidant | store this note |
 * | stash:ack | confidant → owner | success, or the reason for the rejection |
 * | stash:request | owner → confidant | send the note back |
 * | stash:response | confidant → owner | the note, or that there is none. Also sent unsolicited when the owner returns |
 * | stash-refresh | owner → plaza | the owner is back, and asks all its confidants for the note |
 * | stash:recovered | local | the result of the recovery |
 *
 * Format: docs/reference/protocol/mesh-runtime-checkpoints.md §4. Where this implementation is
 * stricter: docs/reference/differences.md, Stash.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import { err, ok, type Result } from "../../base/result.ts";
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
import { drop, proceed, type RequestError } from "../../runtime/behaviour.ts";
import { ephemeral, local, meshRequest } from "../../runtime/message-patterns.ts";
import type { Addressee, ServiceContext } from "../../runtime/service.ts";

/**
 * The payloads. Field order matters, because it determines the signed bytes. Times are Unix
 * seconds.
 */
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
 * The maximum size of a ciphertext. The Go reference implementation has no limit. In base64, a note
 * of this size takes a third of the maximum message size (base/limits.ts, `maxFrameBytes`).
 */
export const maxStashBytes = 64 * 1024;

/**
 * Allows strings longer than the largest valid note, so that an oversized note is parsed and gets a
 * specific error response.
 */
const stashLimits: JsonLimits = { ...plazaLimits, stringBytes: plazaLimits.size };

/**
 * Rate limits per author. An honest owner stores and requests its note only a few times an hour.
 */
const perMinute = { store: 30, ack: 60, request: 20, response: 30, refresh: 6 };

// ── Validation, with the error texts of the Go reference implementation ──────────────────────

export function validateStorePayload({
  owner_id,
  nonce,
  ciphertext,
}: StorePayload): string | undefined {
  if (owner_id === "") return noOwner;
  if (nonce?.length !== nonceLength) return "nonce must be 24 bytes for XChaCha20-Poly1305";
  return ciphertext === null || ciphertext.length === 0 ? "ciphertext required" : undefined;
}

/** Validates a request or a refresh. Returns the error text, or undefined. */
export function validateRequestPayload({
  owner_id,
}: Pick<RequestPayload, "owner_id">): string | undefined {
  return owner_id === "" ? noOwner : undefined;
}

const noOwner = "owner_id required";

// ── Behaviours ──────────────────────────────────────────────────────────────────────────────

export const stashAck = meshRequest("stash:ack", stashPayloads["stash:ack"], {
  acceptsBlocked: true,
  perMinute: perMinute.ack,
});
export const stashStore = meshRequest("stash:store", stashPayloads["stash:store"], {
  acceptsBlocked: true,
  perMinute: perMinute.store,
  limits: stashLimits,
  response: stashAck,
});
/**
 * Retried on rejection, because an owner that has just restarted does not know the sender's key
 * yet.
 */
export const stashResponse = meshRequest("stash:response", stashPayloads["stash:response"], {
  acceptsBlocked: true,
  perMinute: perMinute.response,
  limits: stashLimits,
  isRetried: true,
});
export const stashRequest = meshRequest("stash:request", stashPayloads["stash:request"], {
  acceptsBlocked: true,
  perMinute: perMinute.request,
  response: stashResponse,
});

export const refreshTopic = "nara/plaza/stash_refresh";

/**
 * Declares the refresh message. Every nara receives it, but only the owner's confidants verify its
 * signature.
 *
 * @param hasNoteOf Returns whether this nara stores a note for the given name.
 */
export const createStashRefresh = (hasNoteOf: (ownerName: string) => boolean) =>
  ephemeral("stash-refresh", stashPayloads["stash-refresh"], {
    acceptsBlocked: true,
    topic: refreshTopic,
    perMinute: perMinute.refresh,
    // Drop older messages, which can only be replays.
    maxAgeMs: 60_000,
    first: {
      name: "kept",
      prepare: ({ message }) => (hasNoteOf(message.from) ? proceed : drop("not_for_me")),
    },
  });

/**
 * The local message with which the stash reports the recovery of this nara's note from its
 * confidants. Handle it with `nara.on`, and read the note with the command `readNote`.
 *
 * - `count` is 1 whenever a confidant has returned a version of the note that this nara lacked.
 * - `count` is 0 if, before that, a copy cannot be decrypted or the search ends. This is reported
 *   at most once, and an intact copy may still follow.
 *
 * @category Service messages
 */
export const stashRecovered = local("stash:recovered", struct({ count: safeInt }));

/**
 * The behaviours of the stash. Each response is registered automatically with its request.
 * stash-refresh is registered separately, because it needs access to the stored notes.
 */
export const stashBehaviours = [stashStore, stashRequest, stashRecovered] as const;

/** An encrypted note that a confidant has sent back. */
export interface ReturnedNote extends Sealed {
  /** When the confidant stored the note, by the confidant's clock, in Unix seconds. */
  readonly storedAtS: number;
}

export type ConfidantResult<Value> = Result<Value> & {
  /**
   * True if the confidant responded negatively, for example because it is full or has no copy.
   * Unset after a timeout or transport error.
   */
  readonly isDeclined?: boolean;
};

/** The response timeout (§4). */
const responseTimeoutMs = 30_000;

export interface ConfidantClient {
  storeWith(to: Addressee, note: Sealed): Promise<ConfidantResult<void>>;
  requestFrom(to: Addressee): Promise<ConfidantResult<ReturnedNote>>;
}

/**
 * Creates the client that asks confidants to store or return this nara's note. Errors are worded as
 * in the Go reference implementation (docs/reference/protocol/mesh-runtime-checkpoints.md §4).
 */
export function createConfidantClient(
  nara: Pick<ServiceContext, "me" | "clock" | "request">,
): ConfidantClient {
  const { me, clock } = nara;
  /** Keeps request timestamps monotonic, even if the clock is set back. */
  let latestS = 0;

  return {
    async storeWith(to, { nonce, ciphertext }) {
      latestS = Math.max(latestS, secondsOf(clock.nowNs()));
      const payload = { owner_id: me.id, owner: me.name, nonce, ciphertext, ts: latestS };
      const response = await nara.request(stashStore, payload, {
        to,
        timeoutMs: responseTimeoutMs,
      });
      if (!response.ok) return err(`store request: ${describeRequestError(response.error, to)}`);
      const ack = response.value.payload;
      if (ack.success) return ok(undefined);
      return { ...err(`store failed: ${ack.reason}`), isDeclined: true };
    },

    async requestFrom(to) {
      const payload = { owner_id: me.id, request_id: "" };
      const response = await nara.request(stashRequest, payload, {
        to,
        timeoutMs: responseTimeoutMs,
      });
      if (!response.ok) return err(`request: ${describeRequestError(response.error, to)}`);
      const note = readReturnedNote(response.value.payload);
      if (note !== undefined) return ok(note);
      return { ...err(`confidant ${to.id} has no stash for us`), isDeclined: true };
    },
  };
}

/** Extracts the encrypted note from a response. Returns undefined if there is none. */
export function readReturnedNote(response: ResponsePayload): ReturnedNote | undefined {
  const { found, nonce, ciphertext, stored_at: storedAtS } = response;
  if (!found || nonce === null || ciphertext === null || ciphertext.length === 0) return undefined;
  return { nonce, ciphertext, storedAtS };
}

function describeRequestError(error: RequestError, { id }: Addressee): string {
  return error.code === "not-sent" ? `mesh send to ${id}: ${error.message}` : error.message;
}
