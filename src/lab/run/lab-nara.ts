/**
 * A nara of the lab: the unmodified protocol, the services behind the Network page, and two attacks.
 *
 * It is configured like a nara on an external broker. It has no bootstrap peers, so both sides of a
 * partition are equal, and it trusts the naras that it meets in its first ten minutes. Its daily
 * checkpoint is never due within a run, so the user may propose one as soon as it has booted.
 */

import { provideAppPorts } from "../../app/base/app-ports.ts";
import { connectivityService } from "../../app/services/connectivity.ts";
import { memoryService } from "../../app/services/memory/memory.ts";
import { ownCloutService } from "../../app/services/own-clout/own-clout.ts";
import { recallService } from "../../app/services/recall/recall.ts";
import { liveViewsService } from "../../app/view/live-views.ts";
import { neighbourListService } from "../../app/view/neighbour-list.ts";
import type { Failure } from "../../nara/base/failure.ts";
import { secondsOf } from "../../nara/base/nanoseconds.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { criticalImportance, observation } from "../../nara/events/observation.ts";
import { chauPayload } from "../../nara/events/presence.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../../nara/events/sync-event.ts";
import { createIdentity, type Identity } from "../../nara/identity/identity.ts";
import { bindSoul } from "../../nara/identity/soul.ts";
import type { Nara } from "../../nara/nara.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { checkedCommands } from "../../nara/runtime/service-api.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { type CastName, cast } from "../contract/script.ts";
import type { LabError } from "../contract/snapshot.ts";

export type LabNara = Nara<(typeof labServices)[number]>;

/**
 * The seeds of the cast's souls, chosen for distinct colours. Of the first eight naras,
 * only finn is too chill to store a tease.
 */
const soulSeeds = [
  736, 1336, 1139, 675, 1835, 424, 1910, 780, 6, 7, 474, 228, 447, 193, 59, 409, 184, 145, 118, 244,
  883, 52, 120, 252,
];

/** A nara has the same looks and personality in every run. */
export function identityOf(name: CastName): Identity {
  const random = createSeededRandom(`${name} ${soulSeeds[cast.indexOf(name)]}`);
  return createIdentity(bindSoul(random.bytes(32), name), name);
}

/** Both attacks go to each neighbour over the mesh, so they need no plaza. */
export const attacksService = builtInService({
  name: "attacks",
  setup(nara) {
    const { clock, keyring } = nara;
    const notMet = (name: string) => err({ code: "not-met", name });
    const sendToAll = (event: SyncEvent): Result<SyncEvent, LabError> => {
      for (const { name } of nara.neighbours()) void nara.mesh.client.sendEvent(name, event);
      return ok(event);
    };
    return {
      /** Says chau in the name of another nara, with the only private key that this nara has. */
      forge(name: string): Result<SyncEvent, LabError> {
        const publicKey = keyring.keyOf(name);
        if (publicKey === undefined) return notMet(name);
        const payload = chauPayload({ name, publicKey, id: keyring.idOf(name) ?? "" });
        const event = newSyncEvent("chau", clock.nowNs(), payload);
        return sendToAll(signSyncEvent(event, name, nara.keyPair));
      },
      /**
       * Reports, with a valid signature, that another nara has restarted 99 more times. Naras rely on
       * reports only for the time that they have not witnessed (life/fold.ts).
       */
      lie(name: string): Result<SyncEvent, LabError> {
        const { startTimeS, restarts } = nara.lives.lifeOf(name);
        if (startTimeS === 0) return notMet(name);
        const report = nara.emit(observation, {
          observer: nara.me.name,
          subject: name,
          type: "restart",
          importance: criticalImportance,
          start_time: BigInt(startTimeS),
          restart_num: BigInt(restarts + 99),
          last_restart: BigInt(secondsOf(clock.nowNs())),
        });
        return report.ok ? sendToAll(report.value) : err({ code: "duplicate" });
      },
    };
  },
});

export const labServices = [
  provideAppPorts({}),
  liveViewsService,
  neighbourListService,
  recallService,
  memoryService,
  ownCloutService,
  connectivityService,
  attacksService,
];

/** These commands send requests only to bootstrap peers, so in the lab they only read. */
const opinionCommands = ["compareOpinions", "describeRelationship", "listOpinionsOfMe"];

/** Runs a command if it changes nothing. Unlike `runtime.commands`, this works after a stop. */
export async function queryNara(
  { runtime }: LabNara,
  name: string,
  input: readonly unknown[],
): Promise<Result<unknown, Failure>> {
  const command = checkedCommands([...runtime.apis.values()], () => true).get(name);
  return command && (command.onlyReads || opinionCommands.includes(name))
    ? command.run(input)
    : err({ code: "read-only" });
}
