/** The endpoints from which peers fetch history, and their response cache. */

import { maxFrameBytes } from "../../base/limits.ts";
import type { Clock, MeshResponse } from "../../base/ports.ts";
import { bool, encodeGo, int64, list, raw, struct, text } from "../../codec/go-types.ts";
import type { Ledger } from "../../ledger/ledger.ts";
import {
  eventsForRequest,
  readSyncRequest,
  type SyncRequest,
  syncRequest,
  writeSyncAnswer,
} from "../../sync/sync-request.ts";
import { createEventPrinter, printFirstThatFit } from "../../sync/sync-response.ts";
import {
  jsonAnswer,
  jsonText,
  methodNotAllowed,
  notTheSender,
  queryValue,
  textAnswer,
} from "../wire/http.ts";
import type { Endpoint, EndpointDeps } from "./endpoint.ts";

/**
 * Size of the cache of printed events, in UTF-16 units. A page of 5000 events fits in, with 500 units
 * each. It needs up to 6 MB, and the residents of a village share it.
 */
const maxPrintedUnits = 3 * 1024 * 1024;

/** `/events/sync`: events in the memory of this nara (docs/reference/protocol/events-and-ledger.md §6). */
export function eventsSyncEndpoint(deps: EndpointDeps): Endpoint {
  const { me, keyPair, clock, random, ledger, sharing } = deps;
  const printEvent = createEventPrinter(maxPrintedUnits, deps.keyring.idOf, sharing);
  const recent = createRecentAnswers(clock, ledger);

  const write = (request: SyncRequest): MeshResponse => {
    const answerer = { name: me.name, keyPair, nowNs: clock.nowNs(), random, printEvent };
    return jsonText(writeSyncAnswer(request, eventsForRequest(request, ledger), answerer));
  };

  return {
    path: "/events/sync",
    isAuthenticated: true,
    onlyReads: true,
    maxBodyBytes: maxFrameBytes,
    cost: "measured",
    answer({ method, body, sender }) {
      if (method !== "POST") return methodNotAllowed();
      const request = readSyncRequest(body);
      if (!request.ok) return textAnswer(400, request.refusal);
      if (request.value.from !== sender) {
        deps.countDrop("not_its_author");
        return notTheSender();
      }
      // Samples are never cached, because a nara that asks for several wants different events.
      if (request.value.mode === "sample") return write(request.value);
      const question = encodeGo(syncRequest, { ...request.value, from: "" });
      return recent.getOrWrite(question, () => write(request.value));
    },
  };
}

const checkpointsAnswer = struct({
  /** Already printed as JSON. Null if there is no checkpoint. */
  checkpoints: list(raw),
  count: int64,
  has_more: bool,
  limit: int64,
  offset: int64,
  server: text,
  total: int64,
});

/** §1. */
const defaultLimit = 1000n;
const maxLimit = 10_000n;

/**
 * `/api/checkpoints/all`: all checkpoints, page by page, for older naras (mesh-runtime-checkpoints
 * §1).
 */
export function checkpointsAllEndpoint(deps: EndpointDeps): Endpoint {
  const { me, ledger, clock } = deps;
  const recent = createRecentAnswers(clock, ledger);

  const write = (limit: bigint, offset: bigint): MeshResponse => {
    const all = provenCheckpoints(ledger);
    const first = Math.min(Number(offset), all.length);
    const page = printFirstThatFit(all.slice(first, first + Number(limit)));
    return jsonAnswer(checkpointsAnswer, {
      checkpoints: all.length === 0 ? null : page,
      count: BigInt(page.length),
      has_more: first + page.length < all.length,
      limit,
      offset,
      server: me.name,
      total: BigInt(all.length),
    });
  };

  return {
    path: "/api/checkpoints/all",
    isAuthenticated: false,
    onlyReads: true,
    maxBodyBytes: 0,
    cost: "measured",
    answer({ rawQuery }) {
      const requested = wholeNumber(queryValue(rawQuery, "limit"), 1n, defaultLimit);
      const limit = requested > maxLimit ? maxLimit : requested;
      const offset = wholeNumber(queryValue(rawQuery, "offset"), 0n, 0n);
      return recent.getOrWrite(`${limit} ${offset}`, () => write(limit, offset));
    },
  };
}

/** The ledger should contain no other checkpoints. This makes sure that no others are sent. */
const provenCheckpoints = (ledger: Pick<EndpointDeps["ledger"], "ofKind" | "trustOf">) =>
  ledger.ofKind("checkpoint").filter(({ id }) => ledger.trustOf(id)?.proof === "proven");

/** Reads an integer like Go. Returns `otherwise` if it is invalid or less than `min`. */
function wholeNumber(written: string, min: bigint, otherwise: bigint): bigint {
  if (!/^[+-]?\d{1,40}$/.test(written)) return otherwise;
  const value = BigInt(written.replace(/^\+/, ""));
  return value >= min && BigInt.asIntN(64, value) === value ? value : otherwise;
}

/** Short, because a signed list of events contains the second in which it was signed. */
const keptMs = 5_000;
/** Size of all cached answers together. A page of 5000 events has 2.5 MB. */
const maxBytes = 8 * 1024 * 1024;

/**
 * Caches answers for some seconds, for requests that are the same. The answers must not depend on
 * the sender. The signature in the headers is made for each request (auth.ts).
 *
 * @param ledger the source of the answers. When it changes, the cache is cleared
 */
export function createRecentAnswers(
  clock: Pick<Clock, "monotonicMs">,
  ledger: Pick<Ledger, "count" | "version">,
) {
  /** By question. The oldest come first. */
  const answers = new Map<string, { readonly answer: MeshResponse; readonly atMs: number }>();
  let bytes = 0;
  let ledgerState = "";

  const forget = (question: string): void => {
    bytes -= sizeOf(question, answers.get(question)?.answer);
    answers.delete(question);
  };

  const forgetOutdated = (nowMs: number): void => {
    const now = `${ledger.version()} ${ledger.count()}`;
    for (const [question, { atMs }] of answers) {
      if (ledgerState === now && nowMs - atMs <= keptMs && bytes <= maxBytes) break;
      forget(question);
    }
    ledgerState = now;
  };

  return {
    /** Returns the stored answer, or calls `write` and stores the result. */
    getOrWrite(question: string, write: () => MeshResponse): MeshResponse {
      const nowMs = clock.monotonicMs();
      forgetOutdated(nowMs);
      const known = answers.get(question);
      if (known !== undefined) return known.answer;
      const answer = write();
      if (sizeOf(question, answer) > maxBytes) return answer;
      answers.set(question, { answer, atMs: nowMs });
      bytes += sizeOf(question, answer);
      forgetOutdated(nowMs);
      return answer;
    },
  };
}

const sizeOf = (question: string, answer: MeshResponse | undefined): number =>
  answer === undefined ? 0 : 2 * question.length + answer.body.length;
