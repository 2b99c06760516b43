/**
 * Sends requests to confidants: to store the note of this nara, or to send it back. Refusals have
 * the reference's words (docs/reference/protocol/mesh-runtime-checkpoints.md §4).
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Sealed } from "../../identity/seal.ts";
import type { CallRefusal } from "../../runtime/calls.ts";
import type { Addressee, ServiceContext } from "../../runtime/service.ts";
import { type ResponsePayload, stashRequest, stashStore } from "./messages.ts";

/** An encrypted note that a confidant has sent back. */
export interface ReturnedNote extends Sealed {
  /** Time by the confidant's clock, in Unix seconds. */
  readonly storedAtS: number;
}

export type ConfidantOutcome<Value> = Outcome<Value> & {
  /** The confidant has answered that it does not keep the note: it has no room, or no copy. */
  readonly isDeclined?: boolean;
};

export interface ConfidantClient {
  storeWith(confidant: Addressee, sealed: Sealed): Promise<ConfidantOutcome<void>>;
  requestFrom(confidant: Addressee): Promise<ConfidantOutcome<ReturnedNote>>;
}

/** How long to wait for an answer (§4). */
const answerMs = 30_000;

export function createConfidantClient(
  nara: Pick<ServiceContext, "me" | "clock" | "call">,
): ConfidantClient {
  const { me, clock } = nara;
  /** Times in requests never decrease, even if the clock is set back. */
  let latestS = 0;

  return {
    async storeWith(to, { nonce, ciphertext }) {
      if (to.id === "") return refuse(`store request: ${noTarget}`);
      latestS = Math.max(latestS, secondsOf(clock.nowNs()));
      const payload = { owner_id: me.id, owner: me.name, nonce, ciphertext, ts: latestS };
      const answer = await nara.call(stashStore, payload, { to, timeoutMs: answerMs });
      if (!answer.ok) return refuse(`store request: ${whyNot(answer.refusal, to)}`);
      const ack = answer.value.payload;
      if (ack.success) return accept(undefined);
      return { ...refuse(`store failed: ${ack.reason}`), isDeclined: true };
    },

    async requestFrom(to) {
      if (to.id === "") return refuse(`request: ${noTarget}`);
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

const noTarget = "mesh-only message has no target (ToID is empty)";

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
