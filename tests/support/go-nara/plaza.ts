/**
 * Models how a Go nara (the reference implementation) sends and receives hey_theres, howdys,
 * newspapers and chaus (docs/reference/protocol/presence-and-life.md §2).
 */

import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import {
  chauPayload,
  chauTopic,
  heyTherePayload,
  heyThereTopic,
} from "../../../src/nara/events/presence.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { lifeRecordOf } from "../../../src/nara/neighbours/life-record.ts";
import { zeroStatus } from "../../../src/nara/neighbours/status.ts";
import { howdyTopic, newspaperTopic } from "../../../src/nara/runtime/greeting-topics.ts";
import {
  decodeHowdy,
  encodeHowdy,
  type Howdy,
  howdyText,
} from "../../../src/nara/services/presence/howdy.ts";
import {
  decodeNewspaper,
  encodeNewspaper,
  newspaperFilter,
  newspaperStatusText,
} from "../../../src/nara/services/presence/newspaper.ts";
import type { GoNeighbour, GoNeighbourhood } from "./neighbourhood.ts";
import type { GoProcess } from "./process.ts";

type Contact = Pick<GoNeighbour, "publicKey" | "meshIp" | "id"> & {
  readonly transportMode?: string;
};
const maxHowdys = 10;

/**
 * Subscribes to the plaza's presence topics, and returns the functions that publish to them.
 *
 * @param onAnnouncement Called whenever this nara announces itself with a hey_there or a newspaper.
 */
export function createGoPlaza(
  go: GoProcess,
  neighbourhood: GoNeighbourhood,
  onAnnouncement: () => void,
) {
  const { me, ledger } = go;
  /** The howdys seen since each nara's latest hey_there. */
  const howdysTo = new Map<string, Howdy[]>();
  let lastHeyThereS = 0;

  const status = () => ({
    ...zeroStatus,
    version: "0.2.0",
    publicKey: me.publicKey,
    id: me.id,
    meshIp: me.meshIp,
    meshEnabled: true,
    transportMode: "hybrid",
    hostStats: { ...zeroStatus.hostStats, uptimeS: go.nowS() % 10_000_000 },
  });

  const publishEvent = (topic: string, unsigned: SyncEvent): void => {
    const event = go.signEvent(unsigned);
    go.publish(topic, encodeSyncEvent(event));
    ledger.add(event);
  };

  const sayHeyThere = (): void => {
    onAnnouncement();
    if (go.nowS() - lastHeyThereS <= 5) return;
    lastHeyThereS = go.nowS();
    publishEvent(heyThereTopic, newSyncEvent("hey-there", go.nowNs(), heyTherePayload(me)));
  };

  const storeContact = (name: string, contact: Contact, indexes: boolean) => {
    const { publicKey, meshIp, id, transportMode } = contact;
    const neighbour = neighbourhood.meet(name);
    if (transportMode) neighbour.transportMode = transportMode;
    neighbour.isIndexed ||= indexes && id !== "";
    return Object.assign(neighbour, { publicKey, meshIp, id: id || neighbour.id });
  };

  const sendHowdy = (to: string, seen: readonly Howdy[]): void => {
    if (seen.length >= maxHowdys) return;
    const mentioned = seen.flatMap(({ from, neighbours }) => [
      from,
      ...neighbours.map(({ name }) => name),
    ]);
    const neighbours = neighbourhood
      .all()
      .filter(({ name }) => name !== to && !mentioned.includes(name))
      .map((neighbour) => ({ ...neighbour, life: lifeRecordOf(neighbour) }))
      .slice(0, 10);
    const you = lifeRecordOf(neighbourhood.meet(to));
    const howdy = { from: me.name, to, seq: seen.length + 1, you, neighbours, me: status() };
    go.publish(howdyTopic, encodeHowdy({ ...howdy, signature: go.signText(howdyText(howdy)) }));
  };

  const onEvent = (text: string): void => {
    const decoded = decodeSyncEvent(text);
    if (!decoded.ok || decoded.value.emitter === me.name) return;
    const { kind, payload, emitter, tsNs } = decoded.value;
    if (kind === "hey-there") {
      neighbourhood.markOnline(emitter, secondsOf(tsNs));
      // Unlike a howdy or a newspaper, a hey_there cannot clear an address.
      const meshIp = payload.MeshIP || neighbourhood.meet(emitter).meshIp;
      storeContact(emitter, { publicKey: payload.PublicKey, meshIp, id: payload.ID }, false);
      const seen: Howdy[] = [];
      howdysTo.set(emitter, seen);
      go.after(go.below(3000), () => sendHowdy(emitter, seen));
    } else if (kind === "chau") {
      const neighbour = neighbourhood.meet(emitter);
      const goodbye = { type: "observation", actor: me.name, target: emitter, reason: "offline" };
      if (neighbour.online === "ONLINE")
        ledger.add(go.signEvent(newSyncEvent("social", go.nowNs(), goodbye)));
      neighbour.online = "OFFLINE";
    }
    ledger.add(decoded.value);
  };
  for (const topic of [heyThereTopic, chauTopic, "nara/plaza/social"]) go.subscribe(topic, onEvent);

  go.subscribe(howdyTopic, (text) => {
    const decoded = decodeHowdy(text);
    if (!decoded.ok || decoded.value.from === me.name) return;
    const howdy = decoded.value;
    howdysTo.get(howdy.to)?.push(howdy);
    storeContact(howdy.from, howdy.me, true);
    neighbourhood.markOnline(howdy.from);
    for (const mentioned of howdy.to === me.name ? howdy.neighbours : []) {
      const neighbour = storeContact(mentioned.name, mentioned, true);
      neighbour.startTimeS ||= mentioned.life.startTimeS;
      neighbour.restarts = Math.max(neighbour.restarts, mentioned.life.restarts);
    }
  });

  go.subscribe(newspaperFilter, (text, topic) => {
    const decoded = decodeNewspaper(topic, text);
    if (!decoded.ok || decoded.value.from === me.name) return;
    const { from, status } = decoded.value;
    const isUnknown = neighbourhood.get(from) === undefined;
    if (isUnknown) sayHeyThere();
    storeContact(from, status, isUnknown);
    neighbourhood.markOnline(from);
  });

  return {
    sayHeyThere,
    sayChau: () => publishEvent(chauTopic, newSyncEvent("chau", go.nowNs(), chauPayload(me))),
    publishNewspaper(): void {
      onAnnouncement();
      const statusText = newspaperStatusText(status());
      const newspaper = { from: me.name, statusText, signature: go.signText(statusText) };
      go.publish(newspaperTopic(me.name), encodeNewspaper(newspaper));
    },
  };
}
