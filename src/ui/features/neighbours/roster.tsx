/** Neighbours as windows, which are lit while they are online. */

import { createMemo, For, Show } from "solid-js";
import type { NeighbourView } from "../../../nara/view/view.ts";
import { Link } from "../../app/navigation.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Creature } from "../../components/creature/creature.tsx";
import { hiddenWords } from "../../components/hidden-words.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { isCutOff, shownOnline } from "../../components/shown-online.ts";
import { firstMarks, flairForCard } from "../under-the-hood/badges/shown-flair.ts";
import { sortNeighbours } from "../under-the-hood/network/sort-neighbours.ts";
import { keepFocus } from "./keep-focus.ts";
import { OnlineStatus } from "./online-status.tsx";

/** The page of a nara shows all its badges. */
const marksOnCard = 4;

/** All neighbours. */
export const Roster = () => {
  const { client } = usePage();
  const texts = useTexts("roster");
  const neighbours = createMemo(() => sortNeighbours(client.view.neighbours));
  return (
    <>
      <Windows neighbours={neighbours()} />
      <Show when={neighbours().length === 0}>
        <p class="empty">
          <span aria-hidden="true">🕯️</span>
          {isCutOff(client.view) ? texts.cutOff : texts.empty}
        </p>
      </Show>
    </>
  );
};

export const Windows = (props: { readonly neighbours: readonly NeighbourView[] }) => {
  const texts = useTexts("roster");
  return (
    <ul class="windows" aria-label={texts.list} ref={keepFocus(() => props.neighbours)}>
      <For each={props.neighbours}>{(neighbour) => <NeighbourCard neighbour={neighbour} />}</For>
    </ul>
  );
};

const NeighbourCard = (props: { readonly neighbour: NeighbourView }) => {
  const { client, now } = usePage();
  const texts = useTexts("roster");
  const { timeAgo } = useTexts("common");
  let card!: HTMLLIElement;
  const neighbour = props.neighbour;
  const online = () => shownOnline(neighbour, client.view);
  // A memo, so that the elements of the text are not made again each second.
  const seenAgo = createMemo(() => timeAgo(now(), neighbour.lastSeenAtMs));
  return (
    <li class="window" data-online={online()} ref={card}>
      <div class="pane">
        <Creature looks={neighbour} asleep={online() !== "ONLINE"} />
        <Show when={neighbour.barrio.emoji !== ""}>
          <span class="barrio-sign" title={texts.barrioTooltip(neighbour.barrio.name)}>
            <span class="hidden">{texts.barrio(neighbour.barrio.name)} </span>
            <span aria-hidden="true">{neighbour.barrio.emoji}</span>
          </span>
        </Show>
      </div>
      <div class="wall">
        <p class="sill">
          <Show when={neighbour.flair !== ""}>
            <span class="hidden">{texts.badges} </span>
          </Show>
          <span class="flair">{firstMarks(flairForCard(neighbour), marksOnCard).join("")}</span>
        </p>
        <h3>
          <Link view="nara" subject={neighbour.name} class="stretched">
            <NaraName name={neighbour.name} withRealName />
          </Link>
        </h3>
        <p class="state">
          <OnlineStatus online={online()} />
          <Show when={neighbour.lastSeenAtMs > 0}>
            <span class="seen">{texts.lastSeen(seenAgo(), hiddenWords)}</span>
          </Show>
        </p>
        <Show when={neighbour.greetedMe || neighbour.keyConflicts > 0}>
          <p class="badges">
            <Show when={neighbour.greetedMe}>
              <span class="badge">{texts.greetedMe}</span>
            </Show>
            <Show when={neighbour.keyConflicts > 0}>
              <span class="badge warn" title={texts.keyConflictMeaning}>
                ⚠ {texts.keyConflict}
              </span>
            </Show>
          </p>
        </Show>
      </div>
    </li>
  );
};
