/** Shows the aura and the clout of the nara that is selected in a website village. */

import { Show } from "solid-js";
import type { Aura, NaraAppearance } from "../../../app/view/view.ts";
import { formatPoints } from "../../../locales/formats.ts";
import { describeAura, Swatch } from "../../components/aura.tsx";
import { createQueryWith } from "../../context/query.ts";
import type { ScenePage } from "../../features/scene/scene-player.ts";

/** @param props.clout undefined if it is unknown */
export const NaraFacts = (props: {
  readonly page: ScenePage;
  readonly aura: Aura;
  readonly clout: number | undefined;
}) => {
  const { aura: texts, village } = props.page.catalogue;
  const points = () => (props.clout === undefined ? undefined : formatPoints(props.clout));
  return (
    <span class="nara-facts">
      <Show when={props.aura.primary}>
        <span>
          {texts.title} <Swatch from={props.aura.primary} to={props.aura.secondary} />
          <b>{describeAura(texts, props.aura)}</b>
        </span>
      </Show>{" "}
      <Show when={points()}>
        <span>
          {village.clout} <b>{points()}</b>
        </span>
      </Show>
    </span>
  );
};

/** Create one for each nara, so that it never shows the clout of the previous selection. */
export const GuestFacts = (props: {
  readonly page: ScenePage;
  readonly nara: Pick<NaraAppearance, "name" | "aura">;
}) => {
  const clout = createQueryWith(props.page.client, "countGuestClout", () => [props.nara.name], {
    pollIntervalMs: 2000,
  });
  return (
    <NaraFacts
      page={props.page}
      aura={props.nara.aura}
      clout={clout.error() ? undefined : clout.value()}
    />
  );
};
