/** Shows the aura and the clout of the nara that is selected in a website village. */

import { Show } from "solid-js";
import type { NaraAppearance } from "../../../app/view/view.ts";
import { formatPoints } from "../../../locales/formats.ts";
import { describeAura, Swatch } from "../../components/aura.tsx";
import { createQueryWith } from "../../context/query.ts";
import type { ScenePage } from "../../features/scene/scene-player.ts";

/** Create one for each nara, so that it never shows the clout of the previous selection. */
export const NaraFacts = (props: {
  readonly page: ScenePage;
  readonly nara: Pick<NaraAppearance, "name" | "aura">;
}) => {
  const { client, catalogue } = props.page;
  const { aura: texts, village } = catalogue;
  const clout = createQueryWith(client, "countGuestClout", () => [props.nara.name], {
    pollIntervalMs: 2000,
  });
  const points = (): string | undefined => {
    const value = clout.error() ? undefined : clout.value();
    return value === undefined ? undefined : formatPoints(value);
  };
  return (
    <span class="nara-facts">
      <Show when={props.nara.aura.primary}>
        <span>
          {texts.title} <Swatch from={props.nara.aura.primary} to={props.nara.aura.secondary} />
          <b>{describeAura(texts, props.nara.aura)}</b>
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
