/**
 * Sends one signed request to a peer, and verifies its answer with the key that is pinned for its
 * name (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */

import type { DropReason } from "../base/drops.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type {
  Clock,
  Crypto,
  ListQuestion,
  MeshBounds,
  MeshFailure,
  MeshHeaders,
  MeshRequest,
  MeshSend,
} from "../base/ports.ts";
import { fromUtf8, utf8 } from "../codec/utf8.ts";
import type { Author } from "../sync/event-list.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { PeerRegistry } from "./peers.ts";
import { dropReasons, isFresh, signatureHeader, signRequest, verifyResponse } from "./wire/auth.ts";
import { type MeshPath, meshUrl } from "./wire/protocol.ts";

export interface MeshQuestion extends MeshBounds, ListQuestion {
  readonly method: "GET" | "POST";
  readonly path: MeshPath;
  /** Without the question mark; "" for none. */
  readonly query?: string;
  /** JSON. */
  readonly body?: string;
  /** Whether the peer must sign its answer. An unsigned answer is only a hint. */
  readonly isAuthenticated: boolean;
  /** Asks only at the address that the peer has proved, not where others say that it is. */
  readonly onlyProvenAddress?: boolean;
  readonly headers?: readonly (readonly [string, string])[];
}

export interface MeshAnswer {
  readonly status: number;
  readonly headers: MeshHeaders;
  readonly text: string;
}

/**
 * | type | meaning |
 * |---|---|
 * | read_only | this nara is in read-only mode, and asks nobody |
 * | no_address | no address of the peer is known |
 * | unreachable, timeout, too_large | see `MeshFailure` |
 * | busy | too many requests are waiting for an answer already; or see `MeshFailure` |
 * | untrusted | the answer is not from this peer, too old, or invalid |
 * | refused | the peer refused the request |
 */
export interface AskRefusal {
  readonly type: "read_only" | "no_address" | MeshFailure["type"] | "untrusted" | "refused";
  /** A short sentence for a person. */
  readonly why: string;
  /** HTTP status of a refusal. */
  readonly status?: number;
}

/** Whether a peer that refused with this status may answer later. */
export const isOverloaded = (status: number | undefined): boolean =>
  status === 429 || (status !== undefined && status >= 500);

export interface AskDeps {
  readonly send: MeshSend;
  readonly me: Author;
  readonly keyring: Pick<Keyring, "keyOf" | "confirm">;
  readonly clock: Clock;
  readonly crypto: Pick<Crypto, "verify">;
  readonly peers: Pick<PeerRegistry, "addressesOf" | "isProven" | "removeHint" | "countMiss">;
  /** An answer was refused for this reason. */
  countDrop?(reason: DropReason): void;
  /**
   * @param aheadMs how far this clock is ahead of the peer's clock, by an answer that the peer
   * signed
   */
  noteSkew?(name: string, aheadMs: number): void;
}

interface AnswerFault {
  readonly reason: DropReason;
  /** A short sentence for a person. */
  readonly why: string;
}

export type Ask = (
  name: string,
  question: MeshQuestion,
) => Promise<Outcome<MeshAnswer, AskRefusal>>;

/**
 * Requests that may wait for an answer at the same time. Each uses a connection, and memory for its
 * answer.
 */
const maxOpenQuestions = 64;
/** Length of the part of a refusal that is used. */
const maxReasonLength = 200;

export function createAsk(deps: AskDeps): Ask {
  const { me, keyring, clock, crypto, peers, countDrop = () => {} } = deps;
  let openQuestions = 0;

  const requestOf = (question: MeshQuestion): MeshRequest => {
    const { method, path, query = "", body = "", isAuthenticated, headers = [] } = question;
    const content: [string, string][] = body === "" ? [] : [["content-type", "application/json"]];
    const proof = isAuthenticated ? signRequest(me, clock.nowNs(), { method, path }) : [];
    return {
      method,
      target: query === "" ? path : `${path}?${query}`,
      headers: new Map([...headers, ...content, ...proof]),
      body: utf8(body),
    };
  };

  /**
   * Checks whether the answer was signed by this peer within the last seconds. Undefined if it was.
   */
  const findFault = async (
    name: string,
    headers: MeshHeaders,
    body: Uint8Array,
  ): Promise<AnswerFault | undefined> => {
    const verdict = await verifyResponse({ headers, body }, { keyOf: keyring.keyOf, crypto });
    if (!verdict.ok)
      return { reason: dropReasons[verdict.refusal.type], why: verdict.refusal.text };
    const signedBy = verdict.value;
    if (signedBy.name !== name) {
      return { reason: "not_its_author", why: `${signedBy.name} answers in place of ${name}` };
    }
    const nowNs = clock.nowNs();
    const aheadMs = Number(nowNs / 1_000_000n - signedBy.atMs);
    deps.noteSkew?.(name, aheadMs);
    if (isFresh(signedBy, nowNs)) return undefined;
    const reason = aheadMs > 0 ? "stale" : "future";
    return { reason, why: `the clock of ${name} differs too much from the clock of this nara` };
  };

  const askAtAddress = async (
    name: string,
    address: string,
    question: MeshQuestion,
  ): Promise<Outcome<MeshAnswer, AskRefusal>> => {
    const sent = await withDeadline(
      clock,
      question,
      (question.send ?? deps.send)(meshUrl(address), requestOf(question), question),
    );
    if (!sent.ok) {
      if (sent.refusal.type === "too_large") countDrop("too_large");
      return sent;
    }
    const { status, headers, body } = sent.value;
    if (question.isAuthenticated && (headers.has(signatureHeader) || status === 200)) {
      const fault = await findFault(name, headers, body);
      if (fault !== undefined) {
        countDrop(fault.reason);
        return refuse({ type: "untrusted", why: fault.why });
      }
    }
    await question.waitForReadPermit?.();
    return accept({ status, headers, text: fromUtf8(body) });
  };

  const addressesFor = (name: string, { onlyProvenAddress }: MeshQuestion): readonly string[] => {
    const addresses = peers.addressesOf(name);
    if (onlyProvenAddress !== true) return addresses;
    return peers.isProven(name) ? addresses.slice(0, 1) : [];
  };

  const askEachAddress: Ask = async (name, question) => {
    let last: Outcome<MeshAnswer, AskRefusal> = refuse({
      type: "no_address",
      why: `no address of ${name} is known`,
    });
    for (const address of addressesFor(name, question)) {
      last = await askAtAddress(name, address, question);
      if (last.ok) break;
      if (last.refusal.type === "unreachable") peers.countMiss(name, address);
      else if (last.refusal.type === "untrusted") peers.removeHint(name, address);
      else break;
    }
    return last.ok && last.value.status !== 200 ? checkStatus(last.value, question) : last;
  };

  return async (name, question) => {
    if (openQuestions >= maxOpenQuestions) {
      return refuse({ type: "busy", why: "this nara waits for too many answers already" });
    }
    openQuestions++;
    try {
      return await askEachAddress(name, question);
    } finally {
      openQuestions--;
    }
  };
}

/**
 * Refuses answers with another status than 200. Only `/peer/query` also answers with 307 and 404.
 */
function checkStatus(answer: MeshAnswer, { path }: MeshQuestion): Outcome<MeshAnswer, AskRefusal> {
  if (path === "/peer/query" && (answer.status === 307 || answer.status === 404)) {
    return accept(answer);
  }
  const why = `server returned ${answer.status}: ${answer.text.trim().slice(0, maxReasonLength)}`;
  return refuse({ type: "refused", why, status: answer.status });
}

/** Limits the waiting time. The transport should do so, too, but this does not depend on it. */
export function withDeadline<Value>(
  clock: Pick<Clock, "after">,
  { deadlineMs }: MeshBounds,
  sent: Promise<Outcome<Value, MeshFailure>>,
): Promise<Outcome<Value, MeshFailure>> {
  return new Promise((resolve) => {
    const cancel = clock.after(deadlineMs, () =>
      resolve(refuse({ type: "timeout", why: `no answer within ${deadlineMs} ms` })),
    );
    void sent
      .catch(() => refuse({ type: "unreachable" as const, why: "the connection broke" }))
      .then((outcome) => {
        cancel();
        resolve(outcome);
      });
  });
}
