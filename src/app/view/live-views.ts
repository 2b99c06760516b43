/**
 * Provides the parts of the view (the state that the UI shows) that describe this nara, the plaza
 * connection and drop counts. These parts change often, so they are sent as patches.
 */

import { isSuspicious } from "../../nara/base/drops.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";
import type { MeView } from "./view.ts";
import type { NaraViewDelta } from "./view-parts.ts";

export const liveViewsService = builtInService({
  name: "live-views",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { identity, mesh, drops } = nara;
    const { own } = presence;
    const patchView: (createPatch: () => NaraViewDelta | undefined) => void = nara.patchView;
    let sentMe: string | undefined;

    const meView = (): MeView => ({
      name: identity.name,
      ...own.appearance(),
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

    const sendMe = (): void =>
      patchView(() => {
        const me = meView();
        const json = JSON.stringify(me);
        if (json === sentMe) return undefined;
        sentMe = json;
        return { me };
      });

    presence.onOwnChange(sendMe);
    nara.plaza.onChange((plaza) => patchView(() => ({ plaza })));
    drops.onCount((reason) => {
      if (isSuspicious(reason))
        patchView(() => ({ drops: new Map([[reason, { reason, count: drops.of(reason) }]]) }));
    });

    return {
      views: {
        me: meView,
        plaza: nara.plaza.state,
        drops: () => drops.all().filter(({ reason }) => isSuspicious(reason)),
      },
    };
  },
});
