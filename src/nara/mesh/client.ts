/**
 * Sends signed requests to peers by name, and verifies their responses with the key that is pinned for that name
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1; events-and-ledger.md §6, §7).
 */

import type { DropReason } from "../base/drops.ts";
import { maxBatchBytes, maxFrameBytes } from "../base/limits.ts";
import { nsPerS } from "../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type {
  Clock,
  Crypto,
  ListQuestion,
  MeshBounds,
  MeshFailure,
  MeshRequest,
  MeshResponse,
  MeshSend,
  MeshTransport,
} from "../base/ports.ts";
import { bool, decodeGoStream, encodeGo, type GoType, struct, text } from "../codec/go-types.ts";
import type { JsonRefusal } from "../codec/json-reader.ts";
import { fromUtf8, utf8 } from "../codec/utf8.ts";
import { encodeSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import type { Coordinate } from "../identity/barrio.ts";
import { type Author, type InSteps, runInTurns } from "../sync/event-list.ts";
import { syncRequest } from "../sync/sync-request.ts";
import { readSyncResponse, type SyncResponse, syncResponseClaim } from "../sync/sync-response.ts";
import {
  checkZine,
  type PrintedEvent,
  readZine,
  writeZine,
  type Zine,
  zineClaim,
} from "../sync/zine.ts";
import { type Keyring, verifyListAndConfirmName } from "../trust/keyring.ts";
import {
  coordinatesAnswer,
  peerAnswer,
  pingAnswer,
  redirectHeader,
} from "./endpoints/peer-info.ts";
import type { PeerRegistry } from "./peers.ts";
import { dropReasons, isFresh, signatureHeader, signRequest, verifyResponse } from "./wire/auth.ts";
import { type MeshPath, meshUrl, type PathOf, type Postcard, postcard } from "./wire/protocol.ts";

export interface PingResult {
  /** Duration of the request and its answer. */
  readonly rttMs: number;
  /** Base64. Nobody signed it. */
  readonly publicKey: string;
  readonly meshIp: string;
}

/** What a peer knows about another nara. Nobody signed it. */
export type PeerHint =
  | { readonly type: "known"; readonly publicKey: string; readonly meshIp: string }
  /** Another nara may know it. */
  | { readonly type: "ask"; readonly name: string }
  | { readonly type: "unknown" };

/** The fields of a request for events, without `from`. See events-and-ledger §6. */
export interface SyncQuestion {
  readonly kinds?: readonly string[] | null;
  readonly subjects?: readonly string[] | null;
  readonly mode?: "sample" | "page" | "recent" | "";
  readonly sampleSize?: number;
  /** Unix nanoseconds. The default is the beginning. */
  readonly cursorNs?: bigint;
  readonly pageSize?: number;
  readonly limit?: number;
  readonly sinceNs?: bigint;
  readonly sliceIndex?: number;
  readonly sliceTotal?: number;
  readonly maxEvents?: number;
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

interface PeerRequest extends MeshBounds, ListQuestion {
  readonly method: "GET" | "POST";
  readonly path: MeshPath;
  /** Without the question mark. */
  readonly query?: string | undefined;
  /** JSON. */
  readonly body?: string;
  readonly headers?: readonly (readonly [string, string])[];
  /** Whether request and response are signed. An unsigned response is only a hint. */
  readonly isAuthenticated: boolean;
  /** The default is all known addresses of the peer. */
  readonly addresses?: readonly string[];
  /** The default is 200 only. */
  readonly expectedStatuses?: readonly number[];
  readonly ignoresReadOnly?: boolean;
}

type PeerReply<Value> = Promise<Outcome<Value, AskRefusal>>;

export type MeshClient = ReturnType<typeof createMeshClient>;

/** For the whole request (§1). */
const questionTimeoutMs = 5000;
/** For zines, events and postcards. The reference intends the same (§1, "nominal"). */
const deliveryTimeoutMs = 15_000;
const brief = { deadlineMs: questionTimeoutMs, maxBodyBytes: maxFrameBytes };
const delivery = { deadlineMs: deliveryTimeoutMs, maxBodyBytes: maxFrameBytes };
const batch = { deadlineMs: deliveryTimeoutMs, maxBodyBytes: maxBatchBytes };

/** Each open request uses a connection, and memory for its response. */
const maxOpenRequests = 64;
/** The text of an error response is truncated to this length. */
const maxReasonLength = 200;

const success = struct({ from: text, success: bool });

export interface MeshClientDeps {
  readonly transport: Pick<MeshTransport, "send" | "address" | "askForList">;
  readonly me: Author;
  readonly keyring: Pick<Keyring, "keyOf" | "confirm">;
  readonly clock: Clock;
  readonly crypto: Pick<Crypto, "verify">;
  readonly peers: PeerRegistry;
  /** In read-only mode, the nara sends no requests. */
  isReadOnly?(): boolean;
  /** A response was dropped for this reason. */
  countDrop?(reason: DropReason): void;
  /** @param aheadMs how far this clock is ahead of the peer's clock, by a response that the peer signed */
  noteSkew?(name: string, aheadMs: number): void;
}

export function createMeshClient(deps: MeshClientDeps) {
  const { transport, me, keyring, clock, crypto, peers } = deps;
  let openRequests = 0;
  const askForList = transport.askForList ?? ((askNow) => askNow({}));

  const untrusted = (reason: DropReason, why: string) => {
    deps.countDrop?.(reason);
    return refuse<AskRefusal>({ type: "untrusted", why });
  };
  const unreadable = (what: string, reason: JsonRefusal) =>
    untrusted(reason, `unreadable ${what}: ${reason}`);

  /** Checks that the peer has signed this response within the last seconds. */
  const authenticate = async (name: string, response: MeshResponse): PeerReply<MeshResponse> => {
    const signed = await verifyResponse(response, { keyOf: keyring.keyOf, crypto });
    if (!signed.ok) return untrusted(dropReasons[signed.refusal.type], signed.refusal.text);
    if (signed.value.name !== name)
      return untrusted("not_its_author", `${signed.value.name} answers in place of ${name}`);
    const nowNs = clock.nowNs();
    const aheadMs = Number(nowNs / 1_000_000n - signed.value.atMs);
    deps.noteSkew?.(name, aheadMs);
    if (isFresh(signed.value, nowNs)) return accept(response);
    const why = `the clock of ${name} differs too much from the clock of this nara`;
    return untrusted(aheadMs > 0 ? "stale" : "future", why);
  };

  const sendTo = async (
    name: string,
    address: string,
    request: PeerRequest,
  ): PeerReply<MeshResponse> => {
    const send = request.send ?? transport.send;
    const sending = send(meshUrl(address), toMeshRequest(request, me, clock.nowNs()), request);
    const sent = await withDeadline(clock, request, sending);
    if (!sent.ok) {
      if (sent.refusal.type === "too_large") deps.countDrop?.("too_large");
      return sent;
    }
    // Errors such as 429 are not signed.
    const needsProof = sent.value.status === 200 || sent.value.headers.has(signatureHeader);
    return request.isAuthenticated && needsProof ? authenticate(name, sent.value) : sent;
  };

  /** Tries the next address only if the peer is not at this one. */
  const sendToPeer = async (name: string, request: PeerRequest): PeerReply<MeshResponse> => {
    let result: Outcome<MeshResponse, AskRefusal> | undefined;
    for (const address of request.addresses ?? peers.addressesOf(name)) {
      result = await sendTo(name, address, request);
      if (result.ok) break;
      if (result.refusal.type === "untrusted") peers.removeHint(name, address);
      else if (result.refusal.type !== "unreachable") break;
      // If this nara itself has no connection, a missing response says nothing about the peer.
      else if (transport.address() !== "") peers.countMiss(name, address);
    }
    return result ?? refuse({ type: "no_address", why: `no address of ${name} is known` });
  };

  const ask = async (
    name: string,
    request: PeerRequest,
  ): PeerReply<MeshResponse & { readonly text: string }> => {
    if (deps.isReadOnly?.() && !request.ignoresReadOnly)
      return refuse({ type: "read_only", why: "this nara is in read-only mode" });
    if (openRequests >= maxOpenRequests)
      return refuse({ type: "busy", why: "this nara waits for too many answers already" });
    openRequests++;
    try {
      const response = await sendToPeer(name, request);
      if (!response.ok) return response;
      await request.waitForReadPermit?.();
      const { status, body } = response.value;
      const { expectedStatuses = [200] } = request;
      const text = fromUtf8(body);
      if (expectedStatuses.includes(status)) return accept({ ...response.value, text });
      const why = `server returned ${status}: ${text.trim().slice(0, maxReasonLength)}`;
      return refuse({ type: "refused", why, status });
    } finally {
      openRequests--;
    }
  };

  /** The same zine is sent to several naras, so it is written only once. */
  let lastZine: { mine: readonly PrintedEvent[]; atS: bigint; text: string } | undefined;
  const zineOf = (mine: readonly PrintedEvent[]): string => {
    const nowNs = clock.nowNs();
    const atS = nowNs / nsPerS;
    if (lastZine?.mine !== mine || lastZine.atS !== atS) {
      lastZine = { mine, atS, text: writeZine(mine, me, nowNs) };
    }
    return lastZine.text;
  };

  const askJson = async <Value>(
    name: string,
    type: GoType<Value>,
    question: PeerRequest,
  ): PeerReply<Value> => {
    const answer = await ask(name, question);
    if (!answer.ok) return answer;
    const read = decodeGoStream(type, answer.value.text);
    return read.ok ? read : unreadable("answer", read.refusal);
  };

  /** Asks for a list of events, and decodes it with `read`. Call it inside `askForList`. */
  const askAndRead = async <Value>(
    name: string,
    question: PeerRequest,
    read: (text: string) => InSteps<Outcome<Value, JsonRefusal>>,
    what = "answer",
  ): PeerReply<Value> => {
    const answer = await ask(name, { ...question, ...batch });
    if (!answer.ok) return answer;
    const list = await runInTurns(read(answer.value.text), clock);
    return list.ok ? list : unreadable(what, list.refusal);
  };

  const ping = async (name: string, addresses: readonly string[]): PeerReply<PingResult> => {
    const sentMs = clock.monotonicMs();
    const headers = [["x-nara-from", me.name]] as const;
    const answer = await askJson(name, pingAnswer, { ...get("/ping"), headers, addresses });
    if (!answer.ok) return answer;
    const rttMs = clock.monotonicMs() - sentMs;
    const { from, public_key: publicKey, mesh_ip: meshIp } = answer.value;
    const pinned = keyring.keyOf(name);
    if (from !== name) return untrusted("not_its_author", `${from} answers in place of ${name}`);
    if (pinned !== undefined && pinned !== publicKey) {
      return untrusted("key_conflict", `${name} answers with another key`);
    }
    return accept({ rttMs, publicKey, meshIp });
  };

  return {
    ping: (name: string): PeerReply<PingResult> => ping(name, peers.addressesOf(name)),
    /**
     * Pings a peer only at its proven address. Nobody signs the answer, so an answer from elsewhere
     * does not show that the peer is online.
     */
    pingProvenAddress: (name: string): PeerReply<PingResult> =>
      ping(name, peers.isProven(name) ? peers.addressesOf(name).slice(0, 1) : []),

    /** Undefined if the peer has no coordinates. */
    async fetchCoordinates(name: string): PeerReply<Coordinate | undefined> {
      const answer = await askJson(name, coordinatesAnswer, get("/coordinates"));
      return answer.ok ? accept(answer.value.coordinates) : answer;
    },

    /**
     * Asks `name` for the key and address of `target`.
     *
     * @param asked the naras that were asked before, this one included
     */
    async askAboutPeer(
      name: string,
      target: string,
      asked: readonly string[],
    ): PeerReply<PeerHint> {
      const names = asked.map(encodeURIComponent).join(",");
      const query = `target=${encodeURIComponent(target)}&asked=${names}`;
      const answer = await ask(name, {
        ...get("/peer/query"),
        query,
        expectedStatuses: [200, 307, 404],
      });
      if (!answer.ok) return answer;
      if (answer.value.status === 307) {
        const next = answer.value.headers.get(redirectHeader) ?? "";
        return accept(next === "" ? { type: "unknown" } : { type: "ask", name: next });
      }
      if (answer.value.status !== 200) return accept({ type: "unknown" });
      const read = decodeGoStream(peerAnswer, answer.value.text);
      if (!read.ok) return unreadable("answer", read.refusal);
      const { target: about, public_key: publicKey, mesh_ip: meshIp } = read.value;
      if (about !== target || publicKey === "") return accept({ type: "unknown" });
      return accept({ type: "known", publicKey, meshIp });
    },

    /** Fetches events. The peer has signed the list as a whole. Each event must still be verified. */
    fetchEvents: (name: string, question: SyncQuestion): PeerReply<SyncResponse> =>
      askForList(async (hostHooks) => {
        const body = encodeGo(syncRequest, toSyncRequest(me.name, question));
        const request = { ...post("/events/sync", body), ...hostHooks };
        const read = await askAndRead(name, request, readSyncResponse);
        if (!read.ok) return read;
        if (read.value.from !== name) {
          return untrusted("not_its_author", `the list of events is from ${read.value.from}`);
        }
        if (
          !(await verifyListAndConfirmName(deps, name, (key) => syncResponseClaim(read.value, key)))
        ) {
          return untrusted("invalid_signature", "the signature of the list of events is invalid");
        }
        return read;
      }),

    /**
     * Sends a zine with these events, and returns the zine that the peer sends back. It is signed and
     * recent.
     */
    exchangeZine: (name: string, mine: readonly PrintedEvent[]): PeerReply<Zine> =>
      askForList(async (hostHooks) => {
        const request = { ...post("/gossip/zine", zineOf(mine)), ...hostHooks };
        const read = await askAndRead(name, request, readZine, "zine");
        if (!read.ok) return read;
        const verdict = checkZine(read.value, name, clock.nowNs());
        if (!verdict.ok) return untrusted(verdict.refusal, `the zine is ${verdict.refusal}`);
        if (!(await verifyListAndConfirmName(deps, name, (key) => zineClaim(read.value, key)))) {
          return untrusted("invalid_signature", "the signature of the zine is invalid");
        }
        return read;
      }),

    /** Sends one event. Returns false if the peer knows it already or is not interested in it. */
    async sendEvent(name: string, event: SyncEvent): PeerReply<boolean> {
      const question = post("/dm", encodeSyncEvent(event));
      const answer = await askJson(name, success, question);
      return answer.ok ? accept(answer.value.success) : answer;
    },

    /** Sends a postcard to its next carrier. A refusal contains the reason that the peer gives. */
    async relayPostcard(name: string, card: Postcard): PeerReply<void> {
      // The reference cannot read a list that is null (docs/reference/differences.md, Postcards and places).
      const body = encodeGo(postcard, { ...card, hops: card.hops ?? [] });
      const answer = await askJson(name, success, post("/world/relay", body));
      if (!answer.ok) return answer;
      return answer.value.success
        ? accept(undefined)
        : untrusted("invalid", "the answer does not report success");
    },

    /** Sends a runtime message. Resolves with the reason if it could not be sent, else with undefined. */
    async sendMessage(toId: string, message: string, name: string): Promise<string | undefined> {
      if (name === "") return `peer not registered: ${toId}`;
      // `emit` has decided already whether this message may be sent.
      const answer = await ask(name, { ...post("/mesh/message", message), ignoresReadOnly: true });
      return answer.ok ? undefined : answer.refusal.why;
    },

    /** Asks a guide what it knows about others (`/acquaintances`) or thinks of them (`/clout`). Go naras do not answer this. */
    askGuide: <Value>(
      name: string,
      path: "/acquaintances" | "/clout",
      answer: GoType<Value>,
      query?: string,
    ): PeerReply<Value> => askJson(name, answer, { ...get(path), query, isAuthenticated: true }),
  };
}

const get = (path: PathOf<"GET">): PeerRequest => ({
  ...brief,
  method: "GET",
  path,
  isAuthenticated: false,
});

const post = (path: PathOf<"POST">, body: string): PeerRequest => ({
  ...delivery,
  method: "POST",
  path,
  body,
  isAuthenticated: true,
});

function toMeshRequest(request: PeerRequest, me: Author, nowNs: bigint): MeshRequest {
  const { method, path, query, body = "", isAuthenticated, headers = [] } = request;
  const content: [string, string][] = body === "" ? [] : [["content-type", "application/json"]];
  const proof = isAuthenticated ? signRequest(me, nowNs, { method, path }) : [];
  return {
    method,
    target: query ? `${path}?${query}` : path,
    headers: new Map([...headers, ...content, ...proof]),
    body: utf8(body),
  };
}

/** Limits the waiting time, also if the transport does not. */
export const withDeadline = (
  clock: Pick<Clock, "after">,
  { deadlineMs }: MeshBounds,
  sent: ReturnType<MeshSend>,
): ReturnType<MeshSend> =>
  new Promise((resolve) => {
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

const toSyncRequest = (from: string, question: SyncQuestion) => ({
  from,
  services: question.kinds ?? null,
  subjects: question.subjects ?? null,
  mode: question.mode ?? "",
  sample_size: BigInt(question.sampleSize ?? 0),
  cursor: question.cursorNs === undefined ? "" : String(question.cursorNs),
  page_size: BigInt(question.pageSize ?? 0),
  limit: BigInt(question.limit ?? 0),
  since_time: question.sinceNs ?? 0n,
  slice_index: BigInt(question.sliceIndex ?? 0),
  slice_total: BigInt(question.sliceTotal ?? 0),
  max_events: BigInt(question.maxEvents ?? 0),
});
