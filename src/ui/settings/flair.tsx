/** The badges of my nara (its flair), with the meaning of each emoji. */
import { Show } from "solid-js";
import { strong } from "../emphasis.tsx";
import { FlairLegend } from "../flair-legend.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { settingsTexts } from "../texts/en/settings.ts";

export const Flair = () => {
  const { client } = usePage();
  const texts = useTexts(settingsTexts);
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
