/** A sheet about one neighbour: who it is, what I can do with it, and what we share. */

import { createResource, For, Match, Show, Switch } from "solid-js";
import { buzzLevel } from "../../../../locales/formats.ts";
import type { AcquaintanceView, NeighbourView } from "../../../../nara/view/view.ts";
import { askNara } from "../../../app/ask-nara.ts";
import { HoodLink, Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Creature } from "../../../components/creature/creature.tsx";
import { Dialog } from "../../../components/dialog.tsx";
import { NaraName } from "../../../components/nara-name.tsx";
import { Notice } from "../../../components/notice.tsx";
import { ShareNara } from "../../../components/share-nara.tsx";
import { shownOnline } from "../../../components/shown-online.ts";
import { EmbedOffer } from "../../../embed/embed-offer.tsx";
import { souvenirsOf } from "../../post/album/souvenir.ts";
import { OnlineStatus } from "../online-status.tsx";
import { Deeds } from "./deeds.tsx";
import { findElsewhere } from "./find-elsewhere.ts";
import { ItsLife } from "./its-life.tsx";
import { isCharacterKnown } from "./known-character.ts";
import { OwnProfile } from "./own-profile.tsx";
import "./profile.css";
import { openAlbum } from "../../post/album/album.ts";
import {
  earliestMeetingMs,
  postcardsWith,
  scoreAgainst,
  sharedMemories,
} from "./shared-memories.ts";
import { UnknownNara } from "./unknown-nara.tsx";

/** @param props.name any text, because it comes from the address. */
export const Profile = (props: { readonly name: string }) => {
  const { client } = usePage();
  const found = () => client.view.neighbours.find(({ name }) => name === props.name);
  return (
    <Switch
      fallback={
        <Dialog id="profile" title={<bdi>{props.name}</bdi>}>
          <UnknownNara name={props.name} />
          <WhatIsThis />
        </Dialog>
      }
    >
      <Match when={props.name === client.view.me.name}>
        <OwnProfile />
      </Match>
      <Match when={found()}>{(neighbour) => <NeighbourProfile neighbour={neighbour()} />}</Match>
    </Switch>
  );
};

/** For people who opened a shared link and have not seen the home page yet. */
const WhatIsThis = () => {
  const { flags } = usePage();
  const texts = useTexts("profile");
  return (
    <Show when={!flags.has("birth-shown")}>
      <p>
        {texts.whatIsThis((words) => (
          <Link view="home">{words}</Link>
        ))}
      </p>
    </Show>
  );
};

const NeighbourProfile = (props: { readonly neighbour: NeighbourView }) => {
  const { client } = usePage();
  const texts = useTexts("profile");
  const life = useTexts("life");
  const common = useTexts("common");
  const { creatures } = usePage();
  let portrait!: HTMLDivElement;
  const neighbour = (): NeighbourView => props.neighbour;
  const [elsewhere] = createResource(
    () => !isCharacterKnown(neighbour()) && neighbour().name,
    (name) => findElsewhere(name, client),
  );
  /** My nara lacks the looks and the character of a nara that has not sent it a howdy or a newspaper yet. */
  const looks = (): NeighbourView => {
    const known = neighbour();
    const other = elsewhere.state === "ready" ? elsewhere().nara : undefined;
    const isSame = other?.name === known.name && ["", other.id].includes(known.id);
    if (isCharacterKnown(known) || !isSame) return known;
    return { ...known, id: other.id, aura: other.aura, personality: other.personality };
  };
  const hasLooksFromElsewhere = (): boolean =>
    isCharacterKnown(looks()) && !isCharacterKnown(neighbour());
  const online = () => shownOnline(neighbour(), client.view);
  /** "all abuzz, copies bob's style". */
  const mood = (): string => {
    const { name, buzz, trend } = neighbour();
    const word = common.buzz[buzzLevel(buzz)];
    return trend === "" ? word : `${word}, ${common.trend(trend, name)}`;
  };
  return (
    <Dialog id="profile" class="profile" title={<bdi>{neighbour().name}</bdi>}>
      <div class="portrait" ref={portrait}>
        <div class="pane" data-online={online()}>
          <Creature looks={looks()} asleep={online() !== "ONLINE"} />
        </div>
        <div>
          <NaraName name={neighbour().name} />
          <p class="character">
            {isCharacterKnown(looks())
              ? texts.character(looks().personality)
              : texts.unknownCharacter}
          </p>
          <Show when={online() === "ONLINE" && hasLooksFromElsewhere()}>
            <p class="help">{texts.greyUntilNewspaper}</p>
          </Show>
          <p class="portrait-state">
            <OnlineStatus online={online()} />
            <Show when={online() === "ONLINE" && isCharacterKnown(neighbour())}>
              <span class="soft">{mood()}</span>
            </Show>
          </p>
        </div>
      </div>
      <Deeds
        name={neighbour().name}
        isOnline={online() === "ONLINE"}
        mayTeaseAtMs={neighbour().ownerMayTeaseAtMs}
        onReceived={() => creatures.in(portrait)?.pat()}
      />
      <WhatIsThis />
      <Show when={neighbour().keyConflicts > 0}>
        <Notice icon="⚠">{texts.keyConflicts(neighbour().keyConflicts)}</Notice>
      </Show>
      <YouTwo name={neighbour().name} knowsCharacter={isCharacterKnown(neighbour())} />
      <ItsLife
        name={neighbour().name}
        heading={<h3>{life.title}</h3>}
        barrio={neighbour().barrio}
      />
      <div class="buttons">
        {/* The first one, because it stays in its place when it opens. */}
        <EmbedOffer name={neighbour().name} />
        <ShareNara name={neighbour().name} />
      </div>
      <HoodLink name={neighbour().name} />
    </Dialog>
  );
};

/** @param props.knowsCharacter without it, nobody can guess what it thinks of my nara. */
const YouTwo = (props: { readonly name: string; readonly knowsCharacter: boolean }) => {
  const { client, now } = usePage();
  const texts = useTexts("profile");
  const acquaintance = askNara("acquaintance", () => ({ name: props.name }), {
    again: () => client.view.timeline.findLast(({ isMine }) => isMine)?.id,
    everyMs: 15_000,
  });
  const [souvenirs] = createResource(openAlbum().read);
  const ownSouvenirs = () => souvenirsOf(souvenirs.latest ?? [], client.view.me.id);
  const games = () =>
    scoreAgainst(
      props.name,
      ownSouvenirs(),
      client.view.games.opponents.find(({ name }) => name === props.name),
    );
  const withPageMemories = (found: AcquaintanceView): AcquaintanceView => {
    const { postcards, timeline } = client.view;
    return {
      ...found,
      sinceMs: earliestMeetingMs(props.name, found.sinceMs, ownSouvenirs(), postcards, timeline),
      opinionOfMe: props.knowsCharacter ? found.opinionOfMe : 0,
    };
  };
  return (
    <section class="you-two" aria-labelledby="you-two-title">
      <h3 id="you-two-title">{texts.youTwo}</h3>
      <ul class="life-facts">
        <Show when={acquaintance.value()}>
          {(found) => (
            <For
              each={sharedMemories(
                texts,
                withPageMemories(found()),
                games(),
                postcardsWith(
                  props.name,
                  ownSouvenirs(),
                  client.view.postcards,
                  client.view.timeline,
                  client.view.me.name,
                ),
                now(),
              )}
              fallback={<li class="soft">{texts.nothingShared}</li>}
            >
              {({ icon, text }) => (
                <li>
                  <span class="life-icon" aria-hidden="true">
                    {icon}
                  </span>
                  <span>{text}</span>
                </li>
              )}
            </For>
          )}
        </Show>
      </ul>
      <p class="help">{texts.mayHaveForgotten}</p>
    </section>
  );
};
