/**
 * Finds out whose words count: counts how long the neighbours are online, and asks the guides of
 * this nara whom they believe. Guides are residents of its server
 * (docs/explanation/standing.md).
 */
import type { Guide } from "../../base/mesh-transport.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { accept } from "../../base/outcome.ts";
import type { Cancel } from "../../base/ports.ts";
import { standingAnswer } from "../../mesh/endpoints/standing.ts";
import { isOwnGuide } from "../../mesh/is-own-guide.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import type { UptimeSummary } from "../../projections/uptime.ts";
import { type Service, service } from "../../runtime/service.ts";
import type { IdOwner } from "../../trust/claimed-ids.ts";

const minuteMs = 60_000;
/** By then, the guides have received the hey_there, so they know the key of this nara. */
const firstQuestionMs = 8_000;
/**
 * Time until the guides are asked again. It doubles each time, because their answers change slowly.
 * At first it is short, because a guide may not know this nara yet.
 */
const pauseMs = { first: 30_000, longest: 600_000 };

export function createGuides(parts: { neighbours(): readonly Neighbour[] }): Service {
  return service("guides", [], (nara) => {
    const { mesh, keyring, standing, me } = nara;
    const guides = (): readonly Guide[] => mesh.guides().filter(({ name }) => name !== me.name);

    /** The addresses that the relay has named. They are kept, because the relay limits lookups. */
    const addresses = new Map<string, string>();

    /** Asks the relay for the address of a guide. A howdy or an old hey_there may have brought another one. */
    const find = async ({ name, publicKey }: Guide): Promise<void> => {
      if (addresses.has(name) && addresses.get(name) === mesh.peers.addressesOf(name)[0]) return;
      const hint = (await mesh.hints(name)).find(
        (other) => other.name === name && other.publicKey === publicKey,
      );
      if (hint === undefined) return;
      addresses.set(name, hint.meshIp);
      mesh.peers.setProven(name, hint.meshIp);
    };

    const adoptGuides = (): void => {
      for (const guide of guides()) {
        // The addresses belong to another nara that has used the name of the guide.
        if (keyring.keyOf(guide.name) !== guide.publicKey) mesh.peers.forget(guide.name);
        void find(guide);
      }
      keyring.pinGuides(guides());
      standing.setGuides(guides().map(({ publicKey }) => publicKey));
    };
    adoptGuides();

    /**
     * Anybody can publish a chau under a name before its owner comes, and this nara may have fetched it. So the key
     * that most guides list replaces the key of a nara that this one has never met.
     */
    const adoptKeyOfMostGuides = ({ name, publicKey }: IdOwner, guide: Guide): void => {
      if ((keyring.keyOf(name) ?? publicKey) === publicKey) return;
      const isMet = parts.neighbours().some((other) => other.name === name && other.isMet);
      if (isMet || !standing.isListedByMostGuides(name, publicKey)) return;
      keyring.forget(name);
      mesh.peers.forget(name);
      // The guides may know the name only from a newspaper, so it stays unproven.
      keyring.pinIntroduced(name, publicKey, guide.name, false);
    };

    /** The summaries in the last answer of each guide, by the key of their subject. */
    const summariesByGuide = new Map<string, ReadonlyMap<string, UptimeSummary | undefined>>();

    const uptimeNowS = ({ uptimeS, untilNs, isUp }: UptimeSummary): number =>
      uptimeS + (isUp ? Math.max(0, secondsOf(nara.clock.nowNs() - untilNs)) : 0);

    /** Guides adopt no uptimes from each other. Otherwise they would keep each other's mistakes alive. */
    const adoptMedianUptime = ({ name, publicKey }: IdOwner): void => {
      if (isOwnGuide(nara)) return;
      const longestFirst = guides()
        .flatMap((guide) => summariesByGuide.get(guide.name)?.get(publicKey) ?? [])
        .sort((one, other) => uptimeNowS(other) - uptimeNowS(one));
      // A guide without a summary counts as the shortest. So more than half of the guides must have one.
      const median = longestFirst[Math.floor(guides().length / 2)];
      if (median !== undefined) nara.projections.uptimes.adoptSummary(name, median);
    };

    const ask = async (guide: Guide): Promise<void> => {
      await find(guide);
      const answer = await mesh.client.askGuide(guide.name, "/standing", standingAnswer);
      if (!answer.ok) return;
      const entries = answer.value.naras ?? [];
      // A signed answer does not name its request. Only an answer to /standing lists the guide itself.
      if (!entries.some(({ publicKey }) => publicKey === guide.publicKey))
        return nara.countDrop("invalid");
      standing.setReports(guide.publicKey, entries);
      summariesByGuide.set(guide.name, new Map(entries.map((one) => [one.publicKey, one.uptime])));
      for (const { id, isIdPinned, name, publicKey } of entries) {
        adoptKeyOfMostGuides({ name, publicKey }, guide);
        keyring.claimId(id, { name, publicKey });
        if (keyring.keyOf(name) !== publicKey) continue;
        // A checkpoint needs the id of its subject, whose next newspaper may take minutes.
        // The key is pinned already, so this adds only the id, and does not prove the name.
        if (isIdPinned) keyring.pin(name, id, publicKey, false);
        adoptMedianUptime({ name, publicKey });
      }
    };

    /** Undefined until this nara has started. */
    let cancelQuestion: Cancel | undefined;
    const scheduleQuestions = (delayMs = firstQuestionMs, nextMs = pauseMs.first): void => {
      cancelQuestion?.();
      cancelQuestion = nara.after(delayMs, () => {
        for (const guide of guides()) void ask(guide);
        scheduleQuestions(nextMs, Math.min(2 * nextMs, pauseMs.longest));
      });
    };
    const stopListening = mesh.onChange(() => {
      adoptGuides();
      // The tunnel has closed or opened, so the guides may have restarted.
      if (cancelQuestion !== undefined) scheduleQuestions();
    });

    const countMinute = (): void =>
      standing.minutePassed(
        parts.neighbours().map(({ name, life }) => ({
          name,
          isOnline: life.online === "ONLINE",
        })),
      );

    return {
      start() {
        nara.every(() => minuteMs, countMinute);
        scheduleQuestions();
        return accept(undefined);
      },
      stop: stopListening,
    };
  });
}
