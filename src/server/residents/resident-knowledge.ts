/** Merges what the residents of one village know about each nara. */

import { findCharacter } from "../../app/base/characters.ts";
import { tenthsOf } from "../../app/base/rounding.ts";
import type { EmbeddedNara } from "../../app/view/view.ts";
import { appearanceIn } from "../../nara/base/appearance.ts";
import type { BootstrapPeer } from "../../nara/base/ports.ts";
import type { Nara } from "../../nara/nara.ts";
import { hasSentStatus, isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import { median } from "../../shared/median.ts";
import type { StoredAppearance } from "../store/name-row.ts";
import { followLastActions, type LastActionOf } from "./last-actions.ts";

/** The subset of a resident that a lookup reads. */
export type QueriedResident = Pick<
  Nara,
  "name" | "neighbour" | "neighbours" | "runtime" | "status"
>;

/** A nara as in its row (store/name-row.ts), and what changes too often to be stored. */
export interface KnownNara {
  readonly key: string;
  /** It is blank while the residents have only a hey_there, as after a restart. */
  readonly appearance: StoredAppearance;
  /** Undefined until a Status has arrived. */
  readonly nickname?: string | undefined;
  /** Undefined while no resident knows whether the nara is online. */
  readonly presence?: Pick<EmbeddedNara, "buzz" | "isOnline" | "lastAction" | "clout"> | undefined;
}

/** @param roster the village's residents, in the order that determines their characters */
export function createResidentKnowledge(roster: readonly BootstrapPeer[]) {
  const residents = new Map<QueriedResident, LastActionOf>();

  /** Returns each resident's record of a nara, the most recent first. */
  const recordsOf = (name: string) =>
    [...residents]
      .flatMap(([resident, lastActionOf]) => {
        const record = resident.name === name ? ownRecordOf(resident) : resident.neighbour(name);
        return record ? { ...record, lastActionOf } : [];
      })
      .sort((a, b) => b.life.lastSeenS - a.life.lastSeenS);

  return {
    /** Adds a resident as a source for lookups. */
    add: (resident: QueriedResident) =>
      void residents.set(resident, followLastActions(resident.runtime.ledger, roster)),
    names: (): ReadonlySet<string> =>
      new Set([...residents.keys()].flatMap((one) => one.neighbours().map(({ name }) => name))),
    /** Returns the median opinion of those residents that know the nara. */
    cloutOf(name: string, nowS: number): number | undefined {
      const opinions = [...residents.keys()]
        .filter((resident) => resident.name === name || resident.neighbour(name) !== undefined)
        .map(({ runtime }) => runtime.projections.clout.scoreOf(name, nowS));
      const points = median(opinions);
      return points && tenthsOf(points) / 10;
    },
    /** Describes a nara by its most recent record, whose gaps the others with its key fill. */
    describe(name: string): KnownNara | undefined {
      const all = recordsOf(name);
      const latest = all.find(({ life }) => life.online) ?? all[0];
      if (latest === undefined) return undefined;
      const key = latest.status.publicKey;
      const records = all.filter(({ status }) => status.publicKey === key);
      const { status } = records.find((record) => record.status.aura.primary) ?? latest;
      const { flair, trend, trendEmoji, buzz } = status;
      const id = records.find((record) => record.status.id)?.status.id ?? "";
      const isResident = roster.some((peer) => peer.name === name && peer.publicKey === key);
      const character = isResident ? findCharacter(roster, name) : undefined;
      const presence = { buzz, isOnline: isOnline(latest), lastAction: latest.lastActionOf(name) };
      return {
        key,
        appearance: { ...appearanceIn(status), id, flair, trend, trendEmoji, character },
        nickname: records.find(hasSentStatus)?.status.nickname,
        presence: latest.life.online ? presence : undefined,
      };
    },
  };
}

/** A resident's own record is more recent than any other. */
const ownRecordOf = ({ name, status }: QueriedResident): Neighbour => ({
  name,
  status: status(),
  life: { online: "ONLINE", lastSeenS: Infinity, startTimeS: 0, restarts: 0, lastRestartS: 0 },
  greetedMe: false,
});
