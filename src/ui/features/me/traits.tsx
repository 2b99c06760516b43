/** What is special about my nara, in a few words each. */
import { Show } from "solid-js";
import { HoodLink } from "../../app/navigation.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { shownFlair } from "../under-the-hood/badges/shown-flair.ts";

export const Traits = () => {
  const { client } = usePage();
  const texts = useTexts("firstScreen");
  const common = useTexts("common");
  const me = client.view.me;
  return (
    <ul class="chips" aria-label={texts.traits}>
      <Show when={me.flair !== ""}>
        <li>
          <HoodLink class="chip">
            <span class="hidden">{texts.badges} </span>
            <span class="flair">{shownFlair(me)}</span>
          </HoodLink>
        </li>
      </Show>
      {/* It changes several times in the first minutes, while the nara finds its place on the map. */}
      <Show when={me.barrio.name !== "" && !me.booting}>
        <li class="chip">
          {me.barrio.emoji} {texts.barrio(me.barrio.name)}
        </li>
      </Show>
      <Show when={me.trend !== ""}>
        <li class="chip">
          {me.trendEmoji} <bdi>{common.trend(me.trend, me.name)}</bdi>
        </li>
      </Show>
      <Show when={!me.bondValid}>
        <li class="chip">👤 {texts.invalidBond}</li>
      </Show>
    </ul>
  );
};
