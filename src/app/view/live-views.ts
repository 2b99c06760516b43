/**
 * Provides the parts of the view (the state that the UI shows) that describe this nara, its
 * neighbours, the plaza connection and drop counts. These parts change often, so they
 * are sent as patches.
 */

import { isSuspicious } from "../../nara/base/drops.ts";
import type { Neighbour } from "../../nara/neighbours/neighbour.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";
import { socialService } from "../../nara/services/social/social.ts";
import { characterName, findCharacter } from "../base/characters.ts";
import { directMail } from "../base/direct-mail.ts";
import { challenge } from "../services/rock-paper-scissors/rock-paper-scissors.ts";
import type { MeView, NeighbourView } from "./view.ts";
import type { NaraViewDelta } from "./view-parts.ts";

/** Adds to the list of neighbours, and omits from it. */
interface NeighbourCompletion {
  /** The names that may be listed although they are no neighbours. */
  names(): Iterable<string>;
  complete(name: string, live: NeighbourView | undefined): NeighbourView | undefined;
}

export const liveViewsService = builtInService({
  name: "live-views",
  needs: { presence: presenceService, social: socialService },
  setup(nara, { presence, social }) {
    const { identity, keyring, trust, mesh, drops } = nara;
    const { own } = presence;
    const patchView: (createPatch: () => NaraViewDelta | undefined) => void = nara.patchView;
    let sentMe: string | undefined;
    let knownPeers = mesh.bootstrapPeers();

    let completion: NeighbourCompletion = { names: () => [], complete: (_, live) => live };

    const meView = (): MeView => ({
      name: identity.name,
      id: identity.id,
      aura: own.aura(),
      personality: identity.personality,
      flair: own.flair(),
      barrio: own.barrio(),
      trend: own.trend().name,
      trendEmoji: own.trend().emoji,
      buzz: own.buzz(),
      chattiness: own.chattiness(),
      gemstone: identity.gemstone,
      publicKey: nara.me.publicKey,
      bondValid: identity.bondValid,
      booting: own.booting(),
      lastStartAtMs: own.life().lastRestartS * 1000,
      restarts: own.life().restarts,
      bootstrapPeerCount: mesh.bootstrapPeers().length,
    });

    const neighbourView = (neighbour: Neighbour): NeighbourView => {
      const { name, status, life, greetedMe } = neighbour;
      const isBootstrapPeer = trust.tierOf(name) === "bootstrap";
      const character = isBootstrapPeer ? findCharacter(mesh.bootstrapPeers(), name) : undefined;
      return {
        name,
        nickname: character === undefined ? status.nickname : characterName(character),
        character,
        id: status.id,
        aura: status.aura,
        personality: status.personality,
        flair: status.flair,
        barrio: own.barrioOf(neighbour),
        trend: status.trend,
        trendEmoji: status.trendEmoji,
        buzz: status.buzz,
        chattiness: status.chattiness,
        publicKey: status.publicKey,
        online: life.online,
        lastSeenAtMs: life.lastSeenS * 1000,
        firstSeenAtMs: life.startTimeS * 1000,
        lastRestartAtMs: life.lastRestartS * 1000,
        restarts: life.restarts,
        version: status.version,
        memoryMode: status.memoryMode,
        greetedMe,
        supports: {
          games: nara.supportOf(name, challenge),
          friends: nara.supportOf(name, directMail),
        },
        userMayTeaseAtMs: social.userMayTeaseAtMs(name),
        isBootstrapPeer,
        keyConflicts: keyring.conflictsOf(name),
      };
    };

    const sendMe = (): void =>
      patchView(() => {
        const me = meView();
        const json = JSON.stringify(me);
        if (json === sentMe) return undefined;
        sentMe = json;
        return { me };
      });

    const listedAs = (name: string): NeighbourView | undefined => {
      const neighbour = presence.neighbour(name);
      return completion.complete(name, neighbour && neighbourView(neighbour));
    };

    const listNeighbours = (): NeighbourView[] => {
      const names = [...presence.neighbours().map(({ name }) => name), ...completion.names()];
      return [...new Set(names)].flatMap((name) => listedAs(name) ?? []);
    };

    const sendNeighbour = (name: string): void =>
      patchView(() => ({ neighbours: new Map([[name, listedAs(name) ?? null]]) }));

    presence.onOwnChange(sendMe);
    presence.onNeighbourChange(({ after }) => sendNeighbour(after.name));
    presence.onNeighbourForgotten(sendNeighbour);
    social.onUserTeased(sendNeighbour);
    keyring.onConflict(({ name }) => sendNeighbour(name));
    mesh.onChange(() => {
      if (mesh.bootstrapPeers() === knownPeers) return;
      // A restarted server may have a new list of bootstrap peers (its residents). A resident's
      // nickname depends on its position in that list, so resend both the old and the new ones.
      for (const { name } of [...knownPeers, ...mesh.bootstrapPeers()]) sendNeighbour(name);
      knownPeers = mesh.bootstrapPeers();
    });
    nara.plaza.onChange((plaza) => patchView(() => ({ plaza })));
    drops.onCount((reason) => {
      if (isSuspicious(reason))
        patchView(() => ({ drops: new Map([[reason, { reason, count: drops.of(reason) }]]) }));
    });

    return {
      sendNeighbour,
      completeNeighbours(next: NeighbourCompletion): void {
        completion = next;
      },
      views: {
        me: meView,
        neighbours: listNeighbours,
        plaza: nara.plaza.state,
        drops: () => drops.all().filter(({ reason }) => isSuspicious(reason)),
      },
    };
  },
});
