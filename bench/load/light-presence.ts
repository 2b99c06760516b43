/**
 * The plaza traffic of a light client (light-client.ts): hey_theres, howdys, newspapers and
 * heartbeats. The schedule follows announcer.ts and howdy-responder.ts in services/presence.
 */

import type { Cancel } from "../../src/nara/base/ports.ts";
import { villageRulesOf } from "../../src/nara/base/village-kinds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { chauPayload, heyTherePayload } from "../../src/nara/events/presence.ts";
import { heartbeatPayload } from "../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  eventKinds,
  kindOf,
  newSyncEvent,
  type SyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { auraOf } from "../../src/nara/identity/aura.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import { newspaperIntervalS } from "../../src/nara/neighbours/buzz.ts";
import { lifeRecordOf } from "../../src/nara/neighbours/life-record.ts";
import { type NaraStatus, zeroStatus } from "../../src/nara/neighbours/status.ts";
import { howdyTopic, newspaperTopic } from "../../src/nara/runtime/greeting-topics.ts";
import {
  createPlazaConnection,
  type PlazaConnection,
  peerTopic,
} from "../../src/nara/runtime/plaza-connection.ts";
import { heartbeatDelayMs } from "../../src/nara/services/presence/heartbeats.ts";
import {
  chooseNeighbours,
  encodeHowdy,
  howdyText,
} from "../../src/nara/services/presence/howdy.ts";
import {
  enoughHowdys,
  newlyStartedS,
  planReply,
} from "../../src/nara/services/presence/howdy-responder.ts";
import {
  encodeNewspaper,
  newspaperFilter,
  newspaperStatusText,
} from "../../src/nara/services/presence/newspaper.ts";
import { chattinessOf, type LightNara, othersOf, signedBy } from "./light-nara.ts";
import type { LightGreeting, LightListener, LightNeighbour } from "./light-village.ts";
import type { VisitorSockets } from "./visitor-socket.ts";

const eventFilters = Object.values(eventKinds)
  .flatMap(({ plaza }) => [plaza?.filter, plaza?.ownTopic])
  .filter((filter) => filter !== undefined);

export function startLightPresence(nara: LightNara, sockets: VisitorSockets): PlazaConnection {
  const { me, clock, random, mesh, village } = nara;
  let hasGreeted = false;
  let laterHeyTheres = 0;
  let cancelReply: Cancel = () => {};
  let cancelHeartbeat: Cancel = () => {};

  const sign = (text: string): string => encodeBase64(me.keyPair.sign(utf8(text)));
  const publish = (topic: string, text: string) => plaza.publish(topic, utf8(text), 0);
  const publishEvent = (event: SyncEvent) =>
    publish(kindOf(event).plaza?.filter ?? "", encodeSyncEvent(signedBy(nara, event)));

  const scheduleHeartbeat = (delayMs = heartbeatDelayMs(random.fraction())): void => {
    cancelHeartbeat();
    cancelHeartbeat = nara.after(delayMs, sendHeartbeat);
  };
  const sendHeartbeat = (): void => {
    publishEvent(newSyncEvent("social", clock.nowNs(), heartbeatPayload(me.name)));
    scheduleHeartbeat();
  };
  const setLastWill = (): void => {
    const chau = newSyncEvent("chau", clock.nowNs() + 25_000_000_000n, chauPayload(me));
    if (hasGreeted) mesh.setLastWill?.(encodeSyncEvent(signedBy(nara, chau)));
  };
  const publishNewspaper = (): void => {
    const statusText = newspaperStatusText(statusOf(nara));
    const signature = sign(statusText);
    publish(newspaperTopic(me.name), encodeNewspaper({ from: me.name, statusText, signature }));
  };
  const sendHeyThere = (): void => {
    const payload = heyTherePayload({ ...me, meshIp: "" });
    publishEvent(newSyncEvent("hey-there", clock.nowNs(), payload));
    if (hasGreeted) return;
    hasGreeted = true;
    scheduleHeartbeat(35_000);
    setLastWill();
    nara.every(() => 15_000, setLastWill);
    nara.after(1000, () => {
      publishNewspaper();
      nara.every(() => 1000 * newspaperIntervalS(chattinessOf(nara)), publishNewspaper);
    });
  };

  const sendHowdy = ({ target, answeredBy, mentioned }: LightGreeting): void => {
    const known = othersOf(nara).map((neighbour) => ({ ...neighbour, life: lifeOf(neighbour) }));
    const choice = { myName: me.name, target, mentioned, shortMemory: true };
    const neighbours = chooseNeighbours(known, choice);
    for (const { name } of neighbours) mentioned.add(name);
    const head = { from: me.name, to: target, seq: answeredBy.add(me.name).size };
    const you = lifeOf(village().neighbours.get(target));
    const signature = sign(howdyText(head));
    publish(howdyTopic, encodeHowdy({ ...head, you, neighbours, me: statusOf(nara), signature }));
  };
  const listener: LightListener = {
    onGreeting(greeting) {
      if (greeting.target === me.name) return;
      const heyTheresBetween = nara.uptimeS() < newlyStartedS ? laterHeyTheres : undefined;
      if (hasGreeted) laterHeyTheres += 1;
      const onlineCount = village().neighbours.size;
      const plan = planReply({ onlineCount, heyTheresBetween, ageMs: 0 }, random);
      const suppressAfter = Math.min(plan.suppressAfter, enoughHowdys);
      if (!villageRulesOf(mesh).mayHaveGoNaras) cancelReply();
      cancelReply = nara.after(plan.delayMs, () => {
        if (hasGreeted && greeting.answeredBy.size < suppressAfter) sendHowdy(greeting);
      });
    },
  };

  sockets.filterMessages(() => village().listeners.values().next().value === listener);
  const plaza = createPlazaConnection({
    ...nara,
    clientId: me.name,
    filters: [...eventFilters, howdyTopic, newspaperFilter, peerTopic(me.name)],
    onFrame: (frame) => village().receive(frame),
    onSubscribeRejected: (filter) =>
      console.error(`The broker rejected the subscription to ${filter}.`),
  });
  plaza.onOpen(() => {
    village().listeners.add(listener);
    if (hasGreeted) for (const delayMs of [0, 1500]) nara.after(delayMs, sendHeartbeat);
    const minDelayMs = hasGreeted ? 3000 : 0;
    nara.after(minDelayMs + random.fraction() * (5000 - minDelayMs), sendHeyThere);
  });
  plaza.onChange(() => village().listeners.delete(listener));
  mesh.onChange(setLastWill);
  plaza.start();
  return plaza;
}

const lifeOf = (neighbour: LightNeighbour | undefined) => {
  const sinceS = neighbour?.sinceS ?? 0;
  const lastSeenS = Math.floor(Date.now() / 1000);
  return lifeRecordOf({ online: "ONLINE", startTimeS: sinceS, lastRestartS: sinceS, lastSeenS });
};

function statusOf(nara: LightNara): NaraStatus {
  const { me, random } = nara;
  const { ledger } = nara.village();
  const { mode, budgetMb, maxEvents } = memoryProfile("short");
  const uptimeS = nara.uptimeS();
  return {
    ...zeroStatus,
    id: me.id,
    publicKey: me.publicKey,
    personality: me.personality,
    version: "0.2.0",
    licensePlate: "🍧",
    flair: "🔮🌸👶🪟",
    aura: auraOf({ ...me, uptimeS }),
    transportMode: "hybrid",
    memoryMode: mode,
    memoryBudgetMb: budgetMb,
    memoryMaxEvents: maxEvents,
    hostStats: { ...zeroStatus.hostStats, uptimeS },
    chattiness: chattinessOf(nara),
    coordinates: {
      x: random.fraction(),
      y: random.fraction(),
      height: random.fraction(),
      error: 1,
    },
    eventStoreTotal: ledger.count(),
    eventStoreByKind: ledger.countsByKind(),
  };
}
