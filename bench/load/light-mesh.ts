/**
 * The calls of a light client, and its answers. The times and numbers were counted at real naras in a village of 25.
 *
 * | call | when | to |
 * |---|---|---|
 * | directory | when the tunnel opens | the relay |
 * | acquaintances | 8 s later, after 30 s more, and then half as often each time | three guides |
 * | latest events and checkpoints | after 30 s | one guide |
 * | ping | every 30 s | one neighbour |
 * | zine | with the pauses of newspapers | one or two neighbours, half of them guides |
 * | tease | about every ten minutes | one neighbour |
 */
import { maxBatchBytes } from "../../src/nara/base/limits.ts";
import type { Cancel, MeshHandler, MeshResponse } from "../../src/nara/base/ports.ts";
import { pick, shuffled } from "../../src/nara/base/random.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { isEvidence } from "../../src/nara/events/social.ts";
import { encodeSyncEvent, newSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { pingAnswer } from "../../src/nara/mesh/endpoints/peer-info.ts";
import { nameHeader, signRequest, signResponse } from "../../src/nara/mesh/wire/auth.ts";
import { jsonAnswer, jsonText, notFound, successAnswer } from "../../src/nara/mesh/wire/http.ts";
import { type MeshPath, meshRequests, meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { pingPeriodMs } from "../../src/nara/services/coordinates/coordinates.ts";
import {
  firstRoundDelayMs,
  receiverCount,
  roundPauseMs,
  trustedReceiverCount,
} from "../../src/nara/services/gossip/gossip.ts";
import { jobs, latestFromGuide } from "../../src/nara/services/history/policy.ts";
import type { PullJob } from "../../src/nara/services/history/pull.ts";
import { runInTurns } from "../../src/nara/sync/event-list.ts";
import {
  eventsForRequest,
  readSyncRequest,
  writeSyncAnswer,
} from "../../src/nara/sync/sync-request.ts";
import { readSyncResponse } from "../../src/nara/sync/sync-response.ts";
import { writeZine, zineSpanNs } from "../../src/nara/sync/zine.ts";
import { chattinessOf, type LightNara, othersOf, signedBy } from "./light-nara.ts";

const bounds = { deadlineMs: 15_000, maxBodyBytes: maxBatchBytes };

export function startLightMesh(nara: LightNara): void {
  const { me, clock, random, mesh, village } = nara;
  /** Their events count as received from their authors, so zines contain them. */
  const zinePartners = new Set<string>();
  let cancelQuestion: Cancel = () => {};

  const guides = () => shuffled(mesh.guides(), random).map(({ name }) => name);
  const anybody = () => shuffled(othersOf(nara), random).map(({ name }) => name);

  /** @returns the body of the answer; undefined if the call has failed */
  const call = async (name: string, path: MeshPath, body = "") => {
    const address = village().neighbours.get(name)?.meshIp;
    if (!address) return undefined;
    const method = meshRequests[path] ?? "POST";
    const headers = new Map(
      path === "/ping" ? [] : signRequest(me, clock.nowNs(), { method, path }),
    );
    const request = { method, target: path, headers, body: utf8(body) };
    const answer = await mesh.send(meshUrl(address), request, bounds);
    return answer.ok && answer.value.status === 200 ? answer.value.body : undefined;
  };

  const findGuide = async (name: string): Promise<void> => {
    const { neighbours } = village();
    for (const hint of (await mesh.hints?.(name)) ?? [])
      neighbours.set(name, { id: "", sinceS: 0, ...neighbours.get(name), ...hint });
  };
  const askGuidesAfter = (delayMs: number, nextMs: number): void => {
    cancelQuestion();
    cancelQuestion = nara.after(delayMs, () => {
      for (const name of guides().slice(0, 3)) void call(name, "/acquaintances");
      askGuidesAfter(nextMs, Math.min(2 * nextMs, 600_000));
    });
  };

  /** The village remembers the answers, which have the reports of the residents. */
  const recover = async (): Promise<void> => {
    const [guide = ""] = guides();
    const latest = [jobs.greetings(anybody()), jobs.recent(), jobs.cloutOfAll()].map(
      latestFromGuide,
    );
    for (const { query } of [...latest, jobs.checkpoints() as PullJob]) {
      const size =
        query.mode === "page"
          ? { mode: "page", page_size: query.size }
          : { max_events: query.size };
      const request = { from: me.name, services: query.kinds, subjects: query.subjects, ...size };
      const answer = await call(guide, "/events/sync", JSON.stringify(request));
      const list = answer && (await runInTurns(readSyncResponse(fromUtf8(answer)), clock));
      for (const event of list?.ok ? list.value.events : []) village().remember(event);
    }
  };
  const ping = async (): Promise<void> => {
    const [target = ""] = anybody();
    const sentMs = clock.monotonicMs();
    if ((await call(target, "/ping")) === undefined) return;
    const rtt = Math.ceil(10 * (clock.monotonicMs() - sentMs)) / 10;
    const event = newSyncEvent("ping", clock.nowNs(), { observer: me.name, target, rtt });
    village().remember(signedBy(nara, event));
  };
  const tease = (): void => {
    const target = pick(othersOf(nara), random)?.name ?? "";
    const payload = { type: "tease", actor: me.name, target, reason: "random" };
    const event = signedBy(nara, newSyncEvent("social", clock.nowNs(), payload));
    village().remember(event);
    void call(target, "/dm", encodeSyncEvent(event));
  };

  const zineFor = (receiver: string): string => {
    const { ledger, isFromPlaza, printEvent } = village();
    // As in services/gossip/gossip.ts.
    const needsAll = !ledger.targeting("social", receiver).some((one) => isEvidence(one.payload));
    const isPassedOn = ({ id, emitter, kind, payload }: SyncEvent): boolean =>
      (needsAll || (kind === "social" && !isEvidence(payload))) &&
      (isFromPlaza(id) || zinePartners.has(emitter));
    const contents = ledger
      .since(clock.nowNs() - zineSpanNs)
      .filter((event) => event.emitter === me.name || isPassedOn(event))
      .map((event) => ({ event, text: printEvent(event) }));
    return writeZine(contents, me, clock.nowNs());
  };
  const sendZines = (): void => {
    const count = receiverCount(true, random.fraction());
    const trusted = guides().slice(0, trustedReceiverCount(count, random.fraction()));
    for (const name of [...new Set([...trusted, ...anybody()])].slice(0, count)) {
      zinePartners.add(name);
      void call(name, "/gossip/zine", zineFor(name));
    }
  };

  const answerTo = ({ target, headers, body }: Parameters<MeshHandler>[0]): MeshResponse => {
    const { ledger, printEvent } = village();
    switch (target) {
      case "/ping": {
        const place = { mesh_ip: mesh.address(), public_key: me.publicKey };
        return jsonAnswer(pingAnswer, { from: me.name, ...place, t: clock.nowNs() });
      }
      case "/gossip/zine": {
        const sender = headers.get(nameHeader) ?? "";
        zinePartners.add(sender);
        return jsonText(zineFor(sender));
      }
      case "/events/sync": {
        const request = readSyncRequest(fromUtf8(body));
        if (!request.ok) return notFound();
        const events = eventsForRequest(request.value, ledger);
        const answerer = { ...me, nowNs: clock.nowNs(), random, printEvent };
        return jsonText(writeSyncAnswer(request.value, events, answerer));
      }
      case "/dm":
      case "/mesh/message":
        return successAnswer(me.name, true);
      default:
        return notFound();
    }
  };

  mesh.serve(async (request) => {
    const answer = answerTo(request);
    if (!request.headers.has(nameHeader)) return answer;
    const proof = signResponse(me, clock.nowNs(), answer.body);
    return { ...answer, headers: new Map([...answer.headers, ...proof]) };
  });
  mesh.onChange(() => {
    if (mesh.trouble() !== "") return;
    for (const name of guides()) void findGuide(name);
    askGuidesAfter(8000, 30_000);
    nara.after(8000, () => void mesh.findOwners?.(anybody().slice(0, 16)));
  });
  nara.after(30_000, () => void recover());
  nara.every(
    () => pingPeriodMs,
    () => void ping(),
  );
  nara.every(() => 1_200_000 * random.fraction(), tease);
  nara.after(firstRoundDelayMs, () =>
    nara.every(() => roundPauseMs(chattinessOf(nara)), sendZines),
  );
}
