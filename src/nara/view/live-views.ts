/** The parts of the view that follow presence and the runtime. They change often, so only patches are sent. */
import { isSuspicious } from "../base/drops.ts";
import { characterName, findCharacter } from "../identity/looks.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import { builtInService } from "../runtime/service.ts";
import { presenceService } from "../services/presence/presence.ts";
import { socialService } from "../services/social/social.ts";
import type { MeView, NeighbourView } from "./view.ts";
import type { NaraViewDelta } from "./view-parts.ts";

export const liveViewsService = builtInService({
  name: "live-views",
  needs: { presence: presenceService, social: socialService },
  setup(nara, { presence, social }) {
    const { identity, keyring, trust, mesh, drops } = nara;
    const { own } = presence;
    const patchView: (createPatch: () => NaraViewDelta | undefined) => void = nara.patchView;
    let sentMe = "";
    let sentSkewMs: number | null = null;
    let guides = mesh.guides();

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
      guideCount: mesh.guides().length,
    });

    const neighbourView = (neighbour: Neighbour): NeighbourView => {
      const { name, status, life, greetedMe } = neighbour;
      const isGuide = trust.tierOf(name) === "guide";
      const character = isGuide ? findCharacter(mesh.guides(), name) : undefined;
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
        ownerMayTeaseAtMs: social.ownerMayTeaseAtMs(name),
        isGuide,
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

    const sendClockSkew = (): void =>
      patchView(() => {
        const clockSkewMs = nara.clockSkewMs();
        if (!isSkewChange(sentSkewMs, clockSkewMs)) return undefined;
        sentSkewMs = clockSkewMs;
        return { clockSkewMs };
      });

    const sendNeighbour = (name: string): void =>
      patchView(() => {
        const neighbour = presence.neighbour(name);
        return neighbour && { neighbours: new Map([[name, neighbourView(neighbour)]]) };
      });

    presence.onOwnChange(sendMe);
    presence.onOwnChange(sendClockSkew);
    presence.onNeighbourChange(({ after }) => sendNeighbour(after.name));
    presence.onNeighbourForgotten((name) =>
      patchView(() => ({ neighbours: new Map([[name, null]]) })),
    );
    social.onOwnerTeased(sendNeighbour);
    keyring.onConflict(({ name }) => sendNeighbour(name));
    mesh.onChange(() => {
      if (mesh.guides() === guides) return;
      // The list of guides assigns the characters, and a restarted server may have new residents.
      for (const { name } of [...guides, ...mesh.guides()]) sendNeighbour(name);
      guides = mesh.guides();
    });
    nara.plaza.onChange((plaza) => patchView(() => ({ plaza })));
    drops.onCount((reason) => {
      if (isSuspicious(reason))
        patchView(() => ({ drops: new Map([[reason, { reason, count: drops.of(reason) }]]) }));
    });

    return {
      views: {
        me: meView,
        neighbours: () => presence.neighbours().map(neighbourView),
        plaza: nara.plaza.state,
        drops: () => drops.all().filter(({ reason }) => isSuspicious(reason)),
        clockSkewMs: nara.clockSkewMs,
      },
    };
  },
});

/** Smaller changes come from the network, not from a clock. */
const minSkewChangeMs = 1000;
const isSkewChange = (beforeMs: number | null, nowMs: number | null): boolean =>
  beforeMs === null || nowMs === null
    ? beforeMs !== nowMs
    : Math.abs(nowMs - beforeMs) >= minSkewChangeMs;
