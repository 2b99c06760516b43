/**
 * Models the zines, event sync and HTTP endpoints of a Go nara, the reference implementation
 * (docs/reference/protocol/events-and-ledger.md §6, §7).
 */
import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import type { MeshResponse } from "../../../src/nara/base/ports.ts";
import { shuffled } from "../../../src/nara/base/random.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { decodeSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { pingResponse } from "../../../src/nara/mesh/endpoints/peer-info.ts";
import { nameHeader, signResponse } from "../../../src/nara/mesh/wire/auth.ts";
import {
  emptyResponse,
  goJsonResponse,
  notFound,
  rawJsonResponse,
  successResponse,
  textResponse,
} from "../../../src/nara/mesh/wire/http.ts";
import { meshUrl } from "../../../src/nara/mesh/wire/protocol.ts";
import type { Coroutine } from "../../../src/nara/sync/event-list.ts";
import { readSyncRequest, respondToSync } from "../../../src/nara/sync/sync-request.ts";
import { createEventPrinter, readSyncResponse } from "../../../src/nara/sync/sync-response.ts";
import { readZine, saysChau, writeZine } from "../../../src/nara/sync/zine.ts";
import type { GoNeighbour, GoNeighbourhood } from "./neighbourhood.ts";
import type { GoProcess, GoZine } from "./process.ts";

export function createGoMesh(go: GoProcess, neighbourhood: GoNeighbourhood) {
  const { me, ledger, random } = go;
  const printEvent = createEventPrinter(Infinity, () => "");

  const knowsKeyOf = (name: string): boolean => Boolean(neighbourhood.get(name)?.publicKey);

  /** Returns a zine with all events of the last five minutes, regardless of their author. */
  const createZine = (): GoZine => {
    const sinceNs = go.nowNs() - 300_000_000_000n;
    const events = ledger.events().filter(({ tsNs }) => tsNs >= sinceNs);
    return { from: me.name, createdAtS: BigInt(go.nowS()), events };
  };
  const printZine = ({ events }: GoZine): string =>
    writeZine(
      events.map((event) => ({ event, text: printEvent(event) })),
      me,
      go.nowNs(),
    );

  const respondToZine = (theirs: GoZine): GoZine => {
    neighbourhood.merge(theirs.events);
    if (!saysChau(theirs)) neighbourhood.markOnline(theirs.from, Number(theirs.createdAtS));
    return createZine();
  };
  go.tailnet.set(me.meshIp, (zine) =>
    go.isReachable() && knowsKeyOf(zine.from) ? respondToZine(zine) : undefined,
  );

  const postZine = async (meshIp: string, mine: GoZine): Promise<GoZine | undefined> => {
    if (go.tailnet.has(meshIp)) return go.sleep(20).then(() => go.tailnet.get(meshIp)?.(mine));
    const text = await go.request(meshUrl(meshIp), "/gossip/zine", printZine(mine));
    const theirs = finish(readZine(text ?? ""));
    return theirs.ok ? theirs.value : undefined;
  };

  const exchangeZine = async ({ meshIp, isIndexed }: GoNeighbour, mine: GoZine): Promise<void> => {
    const theirs = isIndexed ? await postZine(meshIp, mine) : undefined;
    if (theirs === undefined) return;
    neighbourhood.merge(theirs.events);
    neighbourhood.markOnline(theirs.from, Number(theirs.createdAtS));
  };

  const fetchEvents = async ({ meshIp }: GoNeighbour, query: object) => {
    const body = JSON.stringify({ from: me.name, ...query });
    const text = await go.request(meshUrl(meshIp), "/events/sync", body);
    const response = finish(readSyncResponse(text ?? ""));
    return response.ok ? response.value.events : [];
  };

  const badRequest = () => textResponse(400, "Invalid JSON");
  const endpoints: Record<string, (body: string) => MeshResponse> = {
    "/gossip/zine"(body) {
      const theirs = finish(readZine(body));
      return theirs.ok ? rawJsonResponse(printZine(respondToZine(theirs.value))) : badRequest();
    },
    "/events/sync"(body) {
      const request = readSyncRequest(body);
      if (!request.ok) return badRequest();
      const responder = { ...me, nowNs: go.nowNs(), random, printEvent };
      return rawJsonResponse(respondToSync(request.value, ledger.events(), responder).json);
    },
    "/dm"(body) {
      const event = decodeSyncEvent(body);
      if (!event.ok) return badRequest();
      const isAdded = ledger.add(event.value);
      neighbourhood.markOnline(event.value.emitter, secondsOf(event.value.tsNs));
      return successResponse(me.name, isAdded);
    },
    "/mesh/message": () => emptyResponse(200),
  };

  go.serve(async ({ target, headers, body }) => {
    if (target === "/ping") {
      const pong = { from: me.name, mesh_ip: me.meshIp, public_key: me.publicKey, t: go.nowNs() };
      return goJsonResponse(pingResponse, pong);
    }
    const endpoint = endpoints[target];
    if (endpoint === undefined) return notFound();
    if (!knowsKeyOf(headers.get(nameHeader) ?? ""))
      return textResponse(401, "Authentication failed: unknown sender");
    const response = endpoint(fromUtf8(body));
    const signature = signResponse(me, go.nowNs(), response.body);
    return { ...response, headers: new Map([...response.headers, ...signature]) };
  });

  const peers = () =>
    shuffled(
      neighbourhood.online().filter(({ meshIp }) => meshIp !== ""),
      random,
    );

  return {
    async gossip(): Promise<void> {
      const zine = createZine();
      const receivers = peers().slice(0, 3 + go.below(3));
      await Promise.all(receivers.map((receiver) => exchangeZine(receiver, zine)));
    },
    async recover(): Promise<void> {
      const sample = { mode: "sample", sample_size: 5000 };
      await Promise.all(
        peers()
          .slice(0, 10)
          .map((peer) => fetchEvents(peer, sample).then(neighbourhood.merge)),
      );
      // Peers are queried until five of them have returned at least one checkpoint.
      const page = { mode: "page", page_size: 1000, services: ["checkpoint"] };
      let sources = 0;
      for (const peer of peers()) {
        const checkpoints = await fetchEvents(peer, page);
        neighbourhood.merge(checkpoints);
        if (checkpoints.length > 0 && ++sources === 5) break;
      }
    },
    /** Stores the latest events of one or two peers. Their authors are not marked as online. */
    async syncInBackground(): Promise<void> {
      for (const peer of peers().slice(0, 1 + go.below(2))) {
        const events = await fetchEvents(peer, { mode: "recent", limit: 100 });
        for (const event of events)
          if (["observation", "ping", "social"].includes(event.kind)) ledger.add(event);
      }
    },
  };
}

/** Runs a coroutine to completion synchronously. */
function finish<Value>(steps: Coroutine<Value>): Value {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
