/**
 * The mesh traffic of a light client (light-client.ts): the requests that it sends, and its
 * responses. The schedule was measured on real naras in a village of 25. Bootstrap peers are the
 * server's residents. The mesh is private, so a client announces no address, and looks up those of
 * its neighbours.
 *
 * | request | when | to |
 * |---|---|---|
 * | directory | once for each neighbour | the relay |
 * | acquaintances | 8 s later, after another 30 s, then with doubling intervals | one bootstrap peer, or three if it has news |
 * | changes feed, greetings and checkpoints | after 5 s | the first bootstrap peer |
 * | changes feed | then every four minutes | the first bootstrap peer |
 * | ping | every 30 s | one neighbour |
 * | zine | after a minute, then depending on chattiness | one or two neighbours, half of them bootstrap peers |
 * | tease | about every ten minutes | one neighbour |
 */

import { BoundedMap } from "../../src/nara/base/bounded-map.ts";
import { maxBatchBytes, zineSpanNs } from "../../src/nara/base/limits.ts";
import type { Cancel, MeshHandler, MeshResponse } from "../../src/nara/base/ports.ts";
import { pick, shuffled } from "../../src/nara/base/random.ts";
import { villageRulesOf } from "../../src/nara/base/village-kinds.ts";
import { decodeGo, encodeGo } from "../../src/nara/codec/go-types.ts";
import { plazaLimits } from "../../src/nara/codec/json-reader.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { isHeartbeat } from "../../src/nara/events/social.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { pingResponse } from "../../src/nara/mesh/endpoints/peer-info.ts";
import { nameHeader, signRequest, signResponse } from "../../src/nara/mesh/wire/auth.ts";
import {
  goJsonResponse,
  notFound,
  rawJsonResponse,
  successResponse,
} from "../../src/nara/mesh/wire/http.ts";
import { type MeshPath, meshRequests, meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { pingPeriodMs } from "../../src/nara/services/coordinates/coordinates.ts";
import {
  firstRoundDelayMs,
  gossipIntervalMs,
  receiverCount,
  trustedReceiverCount,
} from "../../src/nara/services/gossip/gossip.ts";
import { sameTimeWithinMs } from "../../src/nara/services/history/bootstrap-client.ts";
import {
  type FeedPart,
  feedRequest,
  feedResponse,
  initialCursor,
  type LookupRequest,
  lookUpEvents,
  lookupRequest,
  lookupResponse,
  maxChanges,
  maxFeedBytes,
  printedFeedResponse,
  printedLookupResponse,
  readFeed,
} from "../../src/nara/sync/changes.ts";
import { runCoroutine } from "../../src/nara/sync/event-list.ts";
import { unpackEvents } from "../../src/nara/sync/packed-events.ts";
import { readZine, writeZine } from "../../src/nara/sync/zine.ts";
import { interestsOf, storesEvent } from "../../src/nara/trust/personality-filter.ts";
import {
  chattinessOf,
  type LightNara,
  othersOf,
  settledChattiness,
  signedBy,
} from "./light-nara.ts";

const requestLimits = { deadlineMs: 15_000, maxBodyBytes: maxBatchBytes };
const feedLimits = { ...plazaLimits, size: maxFeedBytes };
/** Enough for the events that arrive in the span of a zine, or between two polls of a feed. */
const maxReceived = 2000;

export function startLightMesh(nara: LightNara): void {
  const { me, clock, random, mesh, village } = nara;
  /**
   * The ids of the events that this client has received over the mesh. The ledger is shared, so it
   * also holds events that this client must neither pass on nor count as known.
   */
  const received = new BoundedMap<string, "first-hand" | "second-hand">(maxReceived);
  /** The private addresses of the neighbours, by name. Undefined while the look-up is pending. */
  const addresses = new Map<string, string | undefined>();
  const newsBeforeS = (Date.now() - sameTimeWithinMs) / 1000;
  let hasPolled = false;
  let cancelPoll: Cancel = () => {};

  const bootstrapNames = () => shuffled(mesh.bootstrapPeers(), random).map(({ name }) => name);
  const neighbourNames = () => shuffled(othersOf(nara), random).map(({ name }) => name);

  const has = ({ id, emitter }: SyncEvent): boolean =>
    emitter === me.name || village().isFromPlaza(id) || received.has(id);
  const receive = (events: readonly SyncEvent[], from: string): void => {
    for (const event of events) {
      if (has(event) || !storesEvent(me.personality, event)) continue;
      received.set(event.id, event.emitter === from ? "first-hand" : "second-hand");
      village().store(event);
    }
  };
  const receiveZine = async (body: Uint8Array | undefined): Promise<void> => {
    const zine = body && (await runCoroutine(readZine(fromUtf8(body)), clock));
    if (zine?.ok) receive(zine.value.events, zine.value.from);
  };

  /**
   * Sends a mesh request to a neighbour. Returns the response body, or undefined if the request
   * failed.
   */
  const sendTo = async (name: string, path: MeshPath, body = "") => {
    const address = addresses.get(name);
    if (!address) return undefined;
    const method = meshRequests[path] ?? "POST";
    const headers = new Map(
      path === "/ping" ? [] : signRequest(me, clock.nowNs(), { method, path }),
    );
    const request = { method, target: path, headers, body: utf8(body) };
    const response = await mesh.send(meshUrl(address), request, requestLimits);
    return response.ok && response.value.status === 200 ? response.value.body : undefined;
  };

  const locate = async (name: string): Promise<void> => {
    if (name === me.name || addresses.has(name) || mesh.unreachableReason() !== undefined) return;
    addresses.set(name, undefined);
    const [hint] = (await mesh.hints?.(name)) ?? [];
    if (hint === undefined) return void addresses.delete(name);
    addresses.set(name, hint.meshIp);
    const { neighbours } = village();
    if (!neighbours.has(name))
      neighbours.set(name, { ...hint, meshIp: "", id: "", sinceS: Math.floor(Date.now() / 1000) });
  };
  const locateNeighbours = (): void => {
    for (const name of [...bootstrapNames(), ...village().neighbours.keys()]) void locate(name);
  };
  const pollAcquaintancesAfter = (delayMs: number, nextMs: number): void => {
    cancelPoll();
    cancelPoll = nara.after(delayMs, () => {
      // A real nara asks two more peers if the first reports uptime that it has not witnessed.
      const hasNews = !hasPolled && othersOf(nara).some(({ sinceS }) => sinceS < newsBeforeS);
      hasPolled = true;
      for (const name of bootstrapNames().slice(0, hasNews ? 3 : 1))
        void sendTo(name, "/acquaintances");
      pollAcquaintancesAfter(nextMs, Math.min(2 * nextMs, 600_000));
    });
  };

  const hub = (): string => mesh.bootstrapPeers()[0]?.name ?? "";
  const lookUp = async (request: LookupRequest): Promise<void> => {
    const body = await sendTo(hub(), "/events/lookup", encodeGo(lookupRequest, request));
    const found = body && decodeGo(lookupResponse, fromUtf8(body), feedLimits);
    if (found?.ok) receive(unpackEvents(found.value.events), hub());
  };

  const epoch = clock.nowNs();
  let cursor = initialCursor;
  const pollFeed = async (parts: readonly FeedPart[], bodies: boolean): Promise<void> => {
    const { personality } = me;
    const filter = { ...feedRequest.zero().filter, personality, window: true, transient: bodies };
    const request = { filter, cursor, parts, limit: maxChanges, bodies };
    const body = await sendTo(hub(), "/events/feed", encodeGo(feedRequest, request));
    const page = body && decodeGo(feedResponse, fromUtf8(body), feedLimits);
    if (!page?.ok) return;
    cursor = page.value.cursor;
    receive(unpackEvents(page.value.events), hub());
    const keys = (page.value.ids ?? []).filter((id) => {
      const event = village().ledger.get(id);
      return event === undefined || !has(event);
    });
    if (keys.length > 0) await lookUp({ greetings: false, keys });
  };

  /** Fetches recent events and checkpoints from the hub, as a nara does at startup. */
  const recover = async (): Promise<void> => {
    if (!addresses.get(hub())) return void nara.after(2000, () => void recover());
    nara.every(
      () => 240_000,
      () => void pollFeed(["own", "latest"], false),
    );
    await pollFeed(["own", "latest"], true);
    await lookUp({ greetings: true, keys: neighbourNames() });
    await pollFeed(["checkpoints"], true);
  };
  const ping = async (): Promise<void> => {
    const [target = ""] = neighbourNames();
    const sentMs = clock.monotonicMs();
    if ((await sendTo(target, "/ping")) === undefined) return;
    const rtt = Math.ceil(10 * (clock.monotonicMs() - sentMs)) / 10;
    const event = newSyncEvent("ping", clock.nowNs(), { observer: me.name, target, rtt });
    village().store(signedBy(nara, event));
  };
  const tease = (): void => {
    const target = pick(othersOf(nara), random)?.name ?? "";
    const payload = { type: "tease", actor: me.name, target, reason: "random" };
    const event = signedBy(nara, newSyncEvent("social", clock.nowNs(), payload));
    village().store(event);
    void sendTo(target, "/dm", encodeSyncEvent(event));
  };

  const zineFor = (receiver: string): string => {
    const { ledger, isFromPlaza, printEvent } = village();
    // Selects the same events as services/gossip/gossip.ts.
    const needsAll =
      villageRulesOf(mesh).mayHaveGoNaras &&
      !ledger.targeting("social", receiver).some((event) => isHeartbeat(event.payload));
    const isPassedOn = ({ id, kind, payload }: SyncEvent): boolean =>
      (needsAll || (kind === "social" && !isHeartbeat(payload))) &&
      (isFromPlaza(id) || received.get(id) === "first-hand");
    const contents = ledger
      .since(clock.nowNs() - zineSpanNs)
      .filter((event) => event.emitter === me.name || isPassedOn(event))
      .map((event) => ({ event, text: printEvent(event) }));
    return writeZine(contents, me, clock.nowNs());
  };
  const sendZines = (): void => {
    const count = receiverCount(true, random.fraction());
    const trusted = bootstrapNames().slice(0, trustedReceiverCount(count, random.fraction()));
    for (const name of [...new Set([...trusted, ...neighbourNames()])].slice(0, count))
      void sendTo(name, "/gossip/zine", zineFor(name)).then(receiveZine);
  };

  const scheduleZines = (chattiness: number): void => {
    nara.after(gossipIntervalMs(chattiness), () => {
      scheduleZines(!villageRulesOf(mesh).mayHaveGoNaras ? settledChattiness : chattinessOf(nara));
      if (mesh.address() !== undefined) sendZines();
    });
  };

  const respondTo = async ({
    target,
    headers,
    body,
  }: Parameters<MeshHandler>[0]): Promise<MeshResponse> => {
    const ledger = { ...village().ledger, mayShare: has };
    const source = { ledger, epoch, hasExpired: () => false, idOf: () => undefined };
    switch (target) {
      case "/ping": {
        const endpoint = { mesh_ip: "", public_key: me.publicKey };
        return goJsonResponse(pingResponse, { from: me.name, ...endpoint, t: clock.nowNs() });
      }
      case "/gossip/zine":
        await receiveZine(body);
        return rawJsonResponse(zineFor(headers.get(nameHeader) ?? ""));
      case "/events/feed": {
        const request = decodeGo(feedRequest, fromUtf8(body));
        if (!request.ok) return notFound();
        const page = readFeed(request.value, headers.get(nameHeader) ?? "", source);
        return goJsonResponse(printedFeedResponse, {
          ...page,
          interests: interestsOf(me.personality),
        });
      }
      case "/events/lookup": {
        const request = decodeGo(lookupRequest, fromUtf8(body));
        if (!request.ok) return notFound();
        return goJsonResponse(printedLookupResponse, lookUpEvents(request.value, source));
      }
      case "/dm": {
        const event = decodeSyncEvent(fromUtf8(body));
        if (event.ok) receive([event.value], event.value.emitter);
        return successResponse(me.name, true);
      }
      case "/mesh/message":
        return successResponse(me.name, true);
      default:
        return notFound();
    }
  };

  mesh.serve(async (request) => {
    const response = await respondTo(request);
    if (!request.headers.has(nameHeader)) return response;
    const proof = signResponse(me, clock.nowNs(), response.body);
    return { ...response, headers: new Map([...response.headers, ...proof]) };
  });
  mesh.onChange(() => {
    if (mesh.unreachableReason() !== undefined) return;
    locateNeighbours();
    pollAcquaintancesAfter(8000, 30_000);
    nara.after(8000, () => void mesh.findOwners?.(neighbourNames().slice(0, 16)));
  });
  // A real nara does this for each message of a neighbour, which most light clients do not decode.
  nara.every(() => 5000, locateNeighbours);
  nara.after(5000, () => void recover());
  nara.every(
    () => pingPeriodMs,
    () => void ping(),
  );
  nara.every(() => 1_200_000 * random.fraction(), tease);
  nara.after(firstRoundDelayMs, () => scheduleZines(chattinessOf(nara)));
}
