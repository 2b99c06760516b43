/** The state that the iframe of a website village has in place of the app's page context. */
import type { VillageCatalogue } from "../../../locales/village-catalogue.ts";
import { createPageStorage } from "../../browser/page-storage.ts";
import { createNaraClient, type NaraConnection } from "../../connection/nara-client.ts";
import { createClock, createPageFlags, type PageContext } from "../../context/page-context.ts";
import type { ScenePage } from "../../features/scene/scene-player.ts";
import { createCreatures } from "../../naras/creatures.ts";
import { createNames, type KnownNara } from "../../naras/names.ts";
import { createRecentLines } from "../../naras/spoken-lines.ts";

export interface GuestPage extends ScenePage, Pick<PageContext, "flags" | "appearanceOf"> {}

/** Must be called under a Solid owner. */
export function createGuestPage(host: NaraConnection, catalogue: VillageCatalogue): GuestPage {
  const client: GuestPage["client"] = createNaraClient(host, catalogue, (name) =>
    names.shownName(name),
  );
  const deviceNow = createClock(window);
  /** Omits the nicknames, which a village never shows. */
  const listNaras = (): readonly KnownNara[] => [
    { name: client.view.me.name, kind: "me" },
    ...client.view.neighbours.map((nara) => ({
      name: nara.name,
      publicKey: nara.publicKey,
      kind: nara.kind,
    })),
  ];
  const names = createNames(
    () => (client.host().status === "running" ? listNaras() : []),
    catalogue.common.somebody,
  );
  return {
    client,
    catalogue,
    names,
    creatures: createCreatures(window),
    appearanceOf: (name) =>
      [client.view.me, ...client.view.neighbours].find((nara) => nara.name === name),
    recentLines: createRecentLines(client.nowMs),
    now: () => deviceNow() + client.clockOffsetMs(),
    reducedMotion: matchMedia("(prefers-reduced-motion: reduce)").matches,
    flags: createPageFlags(createPageStorage(window)),
  };
}
