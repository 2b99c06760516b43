/**
 * The profile dialog of a nara: who it is, the available actions, and its history with the user's
 * nara.
 */

import { useLocation } from "@solidjs/router";
import { Match, Show, Switch } from "solid-js";
import { isPersonalityKnown } from "../../../app/view/absent-neighbour.ts";
import { describeTrend } from "../../../locales/event-wording.ts";
import { buzzLevel } from "../../../locales/formats.ts";
import { phrase, plain, type ShownText } from "../../../locales/phrase.ts";
import { matchesKey } from "../../../shared/embed-paths.ts";
import { Creature } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { FriendOrNaraName, Prose } from "../../components/nara-name.tsx";
import { EmbedLink, ShareNara } from "../../components/share.tsx";
import { isServerBusy, shownOnline } from "../../connection/connection-status.ts";
import { createProfileSubject, type ProfileSubject } from "../../contacts/profile-subject.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { Link, NetworkLink } from "../../navigation/navigation.tsx";
import { Requests } from "../friends/requests.tsx";
import { BlockedSheet, DeletedNotice } from "../moderation/moderation.tsx";
import { WithPresentViews } from "../residents/residents.tsx";
import { MoveToFriend } from "../village/join.tsx";
import { LastSeen, OnlineStatus } from "./neighbours.tsx";
import {
  BlockAndRemove,
  FriendActions,
  NeighbourActions,
  StrangerActions,
} from "./profile-actions.tsx";
import {
  AuraAndClout,
  CloutOverTime,
  createLifeQuery,
  FriendHistory,
  Lately,
  LifeFacts,
  NeighbourHistory,
} from "./profile-sections.tsx";
import "./neighbours.css";

/** @param props.subject the route parameter: a name, a friend's key, or arbitrary text */
export const Profile = (props: { readonly subject: string }) => {
  const subject = createProfileSubject(() => props.subject);
  const texts = useViewTexts("profile");
  const address = useLocation();
  /** A website's link names a key, and its name may have passed to another nara since. */
  const isOther = (): boolean => {
    const [publicKey, key] = [subject.publicKey(), new URLSearchParams(address.search).get("key")];
    return publicKey !== undefined && !matchesKey(publicKey, key ?? undefined);
  };
  return (
    <Switch fallback={<ProfileDialog subject={subject} />}>
      <Match when={isOther()}>
        <Dialog id="profile" title={texts.notHere}>
          <p>{texts.nameHasPassed}</p>
        </Dialog>
      </Match>
      <Match when={subject.blocked()}>{(nara) => <BlockedSheet nara={nara()} />}</Match>
    </Switch>
  );
};

const ProfileDialog = ({ subject }: { readonly subject: ProfileSubject }) => {
  const { creatures, flags } = usePage();
  const texts = useViewTexts("profile");
  const { name, friend, neighbour, isMe, isKnown, lacksAppearance, withKey, relation } = subject;
  const life = createLifeQuery(name);
  let portrait!: HTMLDivElement;
  return (
    <Dialog
      id="profile"
      class="profile"
      title={<FriendOrNaraName friend={friend()} name={name()} withRealName />}
    >
      <div class="portrait" ref={portrait}>
        <Portrait subject={subject} />
      </div>
      <AuraAndClout subject={subject} life={life()} />
      <Interactions subject={subject} pat={() => creatures.in(portrait)?.pat()} />
      {/*
       * An introduction for new users who opened a shared link and have not seen the home page yet.
       */}
      <Show when={!flags.has("birth-shown") && !isMe()}>
        <p>
          {texts.whatIsThis((words) => (
            <Link view="home">{words}</Link>
          ))}
        </p>
      </Show>
      <Show when={friend()}>{(shownFriend) => <FriendHistory friend={shownFriend()} />}</Show>
      <Lately name={name()} teases={life()?.teases} />
      <Show when={neighbour() && !friend()}>
        <NeighbourHistory name={name()} isPersonalityKnown={!lacksAppearance()} />
      </Show>
      <Show when={isKnown() && relation() !== "deleted"}>
        <CloutOverTime name={name()} life={life()} />
        <LifeFacts life={life()} />
        <div class="buttons">
          <ShareNara name={name()} />
          <EmbedLink name={name()} />
        </div>
      </Show>
      <Show when={withKey()}>{(nara) => <BlockAndRemove nara={nara()} friend={friend()} />}</Show>
      <NetworkLink select={{ nara: name() }} class="aside-link">
        {texts.inNetwork}
      </NetworkLink>
    </Dialog>
  );
};

/** Shows the creature, and says who and where it is. */
const Portrait = (props: { readonly subject: ProfileSubject }) => {
  const { name, friend, neighbour, isMe, isAwake, livesElsewhere, appearance, lacksAppearance } =
    props.subject;
  const { client, names, now } = usePage();
  const { view } = client;
  const texts = useViewTexts("profile");
  const common = useTexts("common");
  const { interests } = useViewTexts("neighbours");
  const friendship = useTexts("friendship");
  const { busy } = useTexts("notices");
  const kindInWords = (): string => {
    const standing = friend()?.standing;
    const { character, firstSeenAtMs = 0 } = neighbour() ?? {};
    if (character !== undefined) {
      const interest = interests[character];
      return firstSeenAtMs > 0
        ? `${interest} · ${texts.livedHere(now() - firstSeenAtMs)}`
        : interest;
    }
    const kind = names.kindOf(name());
    if (standing === undefined) return texts.kinds[kind === "go" ? "program" : kind];
    return standing === "invited" ? friendship.isInvited : friendship.isFriend;
  };
  /**
   * Describes the nara's buzz and the fashion trend that it follows, for example "Mood: all abuzz,
   * copying bob's style".
   */
  const mood = (): ShownText => {
    const { buzz = 0, trend = "" } = neighbour() ?? {};
    const word = common.mood(common.buzz[buzzLevel(buzz)]);
    if (trend === "") return word;
    return phrase`${plain(word)}, ${plain(describeTrend(common, { name: name(), trend }, names.shownName))}`;
  };
  const whereabouts = (): string => {
    if (isServerBusy(view)) return busy;
    const remote = props.subject.lookup();
    if (remote === "searching") return texts.searching;
    if (remote === "failed") return texts.searchFailed;
    if (remote === undefined) return texts.notHere;
    return remote.isOnline ? texts.notMet : texts.asleep;
  };
  return (
    <>
      <Show when={appearance()}>
        {(nara) => (
          <>
            <Creature appearance={nara()} asleep={!isAwake()} />
            <Show when={isPersonalityKnown(nara()) && !neighbour()?.character}>
              <p class="character">{texts.character(nara().personality)}</p>
            </Show>
          </>
        )}
      </Show>
      <Switch fallback={<p>{whereabouts()}</p>}>
        <Match when={isMe()}>
          <Link view="me">{texts.kinds.me}</Link>
        </Match>
        <Match when={neighbour()}>
          {(nara) => (
            <>
              <p class="soft">
                <OnlineStatus online={shownOnline(nara(), view)} publicKey={nara().publicKey} />
                <Show when={isAwake() && !lacksAppearance() && !livesElsewhere()}>
                  {" · "}
                  <Prose boldNames text={mood()} />
                </Show>
                <Show when={nara().online !== "ONLINE" && nara().lastSeenAtMs > 0}>
                  {" · "}
                  <LastSeen neighbour={nara()} />
                </Show>
              </p>
              <p class="help">
                {kindInWords()} {livesElsewhere() && texts.livesElsewhere}
              </p>
            </>
          )}
        </Match>
        <Match when={livesElsewhere()}>
          <p class="soft">
            <OnlineStatus online={isAwake() ? "ONLINE" : "OFFLINE"} />
          </p>
          <p class="help">{texts.livesElsewhere}</p>
        </Match>
      </Switch>
    </>
  );
};

/**
 * Shows what the user can do with the nara, which depends on their relation.
 *
 * @param props.pat makes the portrait react
 */
const Interactions = (props: { readonly subject: ProfileSubject; pat(): void }) => {
  const { name, friend, neighbour, requests, isPerson, isAwake, withKey, relation } = props.subject;
  const texts = useViewTexts("profile");
  return (
    <>
      <Requests requests={requests()} />
      <Show when={relation() === "friend" && friend()?.elsewhere}>
        <MoveToFriend name={name()} />
      </Show>
      <Show when={relation() === "deleted" && friend()}>
        {(deleted) => <DeletedNotice friend={deleted()} />}
      </Show>
      <Show when={neighbour()}>
        {(nara) => (
          <>
            <Show when={relation() === "friend" && friend()}>
              {(shownFriend) => <FriendActions friend={shownFriend()} onGreeted={props.pat} />}
            </Show>
            <Show when={relation() === "stranger"}>
              <NeighbourActions
                name={name()}
                canPlay={isAwake() && nara().supports.games === "supported"}
                mayTeaseAtMs={nara().userMayTeaseAtMs}
                onReceived={props.pat}
              />
            </Show>
            <Show when={nara().character} keyed>
              {(character) => (
                <WithPresentViews>
                  {(views) => <views.CharacterStory texts={views.texts} character={character} />}
                </WithPresentViews>
              )}
            </Show>
            <Show when={nara().keyConflicts > 0}>
              <p class="notice">{texts.impostor}</p>
            </Show>
          </>
        )}
      </Show>
      <Show when={relation() === "stranger" && isPerson() && withKey()}>
        {(nara) => (
          <StrangerActions
            nara={nara()}
            isNeighbour={neighbour() !== undefined}
            isHere={neighbour() !== undefined && isAwake()}
            acceptsFriends={neighbour()?.supports.friends !== "unsupported"}
            onPat={props.pat}
          />
        )}
      </Show>
    </>
  );
};
