/** The badges of my nara (its flair), with the meaning of each emoji. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { strong } from "../../../components/emphasis.tsx";
import { FlairLegend } from "./flair-legend.tsx";

export const Flair = () => {
  const { client } = usePage();
  const texts = useTexts("settings");
  const me = () => client.view.me;
  return (
    <>
      <p>{texts.aboutBadges(strong)}</p>
      <Show when={me().flair !== ""} fallback={<p class="soft">{texts.noBadges}</p>}>
        <FlairLegend of={me()} />
      </Show>
    </>
  );
};
