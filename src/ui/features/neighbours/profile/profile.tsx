/** The sheet about one nara: who it is, what I can do with it, and what we share. */

import { createResource, Match, Show, Switch } from "solid-js";
import { buzzLevel } from "../../../../locales/formats.ts";
import {
  blockedName,
  findBlocked,
  findFriend,
  relationTo,
  subjectOf,
  useNameOf,
} from "../../../base/friend-names.ts";
import { isCharacterKnown } from "../../../base/known-looks.ts";
import { browserBadge } from "../../../base/names.ts";
import { HoodLink, Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { asNeighbour } from "../../../base/with-friends.ts";
import { Creature } from "../../../components/creature/creature.tsx";
import { Dialog } from "../../../components/dialog.tsx";
import { EmbedOffer } from "../../../components/embed-offer.tsx";
import { FriendOrNaraName, NamesIn } from "../../../components/nara-name.tsx";
import { ShareNara } from "../../../components/share-nara.tsx";
import { shownOnline } from "../../../components/shown-online.ts";
import { Requests } from "../../friends/requests.tsx";
import { UnreachableNotice } from "../../moderation/blocking.tsx";
import { CharacterSections } from "../../residents/residents.tsx";
import { OnlineStatus } from "../online-status.tsx";
import { Deeds } from "./deeds.tsx";
import { findElsewhere } from "./find-elsewhere.ts";
import { BlockAndRemove, FriendDeeds } from "./friendship.tsx";
import { ItsLife, Lately, YouTwo, YouTwoFriends } from "./its-life.tsx";
import { StrangerActions } from "./stranger-actions.tsx";
import "./profile.css";

/**
 * My own nara, a neighbour, or a nara that mine has not met since its start. People reach all three by links
 * that others have shared.
 *
 * @param props.subject from the address: a name, a friend's key, or any other text.
 */
export const Profile = (props: { readonly subject: string }) => {
  const { client, creatures, flags, names, now } = usePage();
  const { view } = client;
  const texts = useTexts("profile");
  const common = useTexts("common");
  const { interests } = useTexts("neighbours");
  const friendship = useTexts("friendship");
  let portrait!: HTMLDivElement;
  const name = useNameOf(() => props.subject);
  const friend = () => findFriend(view, props.subject);
  const isMe = (): boolean => props.subject === view.me.name;
  const neighbour = () => {
    const found = friend();
    const listed = view.neighbours.find(({ name, publicKey: key }) =>
      found ? key === found.key : [name, key, subjectOf({ key })].includes(props.subject),
    );
    return listed ?? (found && asNeighbour(found));
  };
  const requests = () => view.friends.requests.filter(({ from }) => from.name === name());
  const kindInWords = (): string => {
    const standing = friend()?.standing;
    const { character, firstSeenAtMs = 0 } = neighbour() ?? {};
    if (character !== undefined) {
      const interest = interests[character];
      return firstSeenAtMs > 0
        ? `${interest} · ${texts.livedHere(now() - firstSeenAtMs)}`
        : interest;
    }
    if (standing === undefined) return texts.kinds[names.kindOf(name())];
    return standing === "invited" ? friendship.isInvited : friendship.isFriend;
  };
  const pat = () => creatures.in(portrait)?.pat();
  const known = () => (isMe() ? view.me : neighbour());
  /** My nara lacks the looks of a nara that has not told it about itself yet. */
  const lacksLooks = (): boolean => {
    const nara = known();
    return nara === undefined || !isCharacterKnown(nara);
  };
  const [elsewhere] = createResource(
    () => lacksLooks() && name(),
    (name) => findElsewhere(name, client),
  );
  const found = () => (lacksLooks() && elsewhere.state === "ready" ? elsewhere() : undefined);
  const looks = () => {
    const other = found();
    return other && ["", other.id].includes(known()?.id ?? "") ? other : known();
  };
  const isAwake = (): boolean => {
    const one = neighbour();
    if (one !== undefined) return shownOnline(one, view) === "ONLINE";
    return isMe() || (found()?.isOnline === true && found()?.seenAtMs === undefined);
  };
  /** My nara knows its own village only after it has got an address. */
  const livesElsewhere = (): boolean => {
    const other = found();
    if (neighbour() !== undefined || other === undefined) return Boolean(friend()?.elsewhere);
    const { address, village } = view.mesh;
    return other.seenAtMs === undefined && address !== "" && (other.village ?? 1) !== village;
  };
  /** Undefined for my own nara, and if nobody knows its key. */
  const withKey = () => {
    const publicKey = neighbour()?.publicKey || requests()[0]?.from.key || found()?.publicKey;
    return publicKey && !isMe() ? { name: neighbour()?.name ?? name(), publicKey } : undefined;
  };
  const relation = () => relationTo(view, withKey()?.publicKey);
  const blocked = () => findBlocked(view, withKey()?.publicKey);
  const isPerson = (): boolean =>
    names.isPerson(name()) || found()?.flair?.includes(browserBadge) === true;
  /** "all abuzz, copies bob's style". */
  const mood = (): string => {
    const { buzz = 0, trend = "" } = neighbour() ?? {};
    const word = common.buzz[buzzLevel(buzz)];
    return trend === "" ? word : `${word}, ${common.trend(trend, name())}`;
  };
  const whereItIs = (): string => {
    const other = found();
    if (other === undefined) return elsewhere.loading ? texts.searching : texts.notMet;
    if (other.seenAtMs !== undefined) return texts.lastVisit(common.timeAgo(now(), other.seenAtMs));
    return other.isOnline ? texts.notMet : texts.asleep;
  };
  return (
    <Dialog
      id="profile"
      class="profile"
      title={
        <Show
          when={blocked()?.card?.nickname ? blocked() : undefined}
          fallback={<FriendOrNaraName friend={friend()} name={name()} withRealName />}
        >
          {(nara) => <bdi translate="no">{blockedName(nara())}</bdi>}
        </Show>
      }
    >
      <div class="portrait" ref={portrait}>
        <Show when={looks()}>
          {(one) => (
            <>
              <Creature looks={one()} asleep={!isAwake()} />
              <Show when={isCharacterKnown(one()) && !neighbour()?.character}>
                <p class="character">{texts.character(one().personality)}</p>
              </Show>
            </>
          )}
        </Show>
        <Switch fallback={<p>{whereItIs()}</p>}>
          <Match when={isMe()}>
            <Link view="me">{texts.kinds.me}</Link>
          </Match>
          <Match when={neighbour()}>
            {(one) => (
              <>
                <p class="soft">
                  <OnlineStatus online={shownOnline(one(), view)} publicKey={one().publicKey} />
                  <Show when={isAwake() && !lacksLooks() && !livesElsewhere()}>
                    {" · "}
                    <NamesIn text={mood()} />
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
      </div>
      <Requests requests={requests()} />
      <Show when={withKey()}>
        {(nara) => <UnreachableNotice nara={{ name: nara().name, key: nara().publicKey }} />}
      </Show>
      <Show when={neighbour()}>
        {(one) => (
          <>
            <Show when={relation() === "friend" && friend()}>
              {(its) => <FriendDeeds friend={its()} isAwake={isAwake()} onGreeted={pat} />}
            </Show>
            <Show when={relation() === "stranger"}>
              <Deeds
                name={name()}
                isOnline={isAwake()}
                mayTeaseAtMs={one().ownerMayTeaseAtMs}
                onReceived={pat}
              />
            </Show>
            <Show when={one().character} keyed>
              {(character) => <CharacterSections character={character} />}
            </Show>
            <Show when={one().keyConflicts > 0}>
              <p class="notice">{texts.impostor}</p>
            </Show>
          </>
        )}
      </Show>
      <Show when={relation() === "stranger" && isPerson() && withKey()}>
        {(nara) => (
          <StrangerActions
            nara={nara()}
            isHere={neighbour() !== undefined && isAwake()}
            onPat={pat}
          />
        )}
      </Show>
      {/* For people who opened a shared link and have not seen the home page yet. */}
      <Show when={!flags.has("birth-shown") && !isMe()}>
        <p>
          {texts.whatIsThis((words) => (
            <Link view="home">{words}</Link>
          ))}
        </p>
      </Show>
      <Show when={friend()}>{(its) => <YouTwoFriends friend={its()} />}</Show>
      <Lately name={name()} />
      <Show when={neighbour() && !friend()}>
        <YouTwo name={name()} knowsCharacter={!lacksLooks()} />
      </Show>
      <Show when={known() && relation() !== "deleted"}>
        <ItsLife name={name()} />
        <div class="buttons">
          {/* The first one, because it stays in its place when it opens. */}
          <EmbedOffer name={name()} />
          <ShareNara name={name()} />
        </div>
      </Show>
      <Show when={withKey()}>{(one) => <BlockAndRemove nara={one()} friend={friend()} />}</Show>
      <HoodLink name={name()} />
    </Dialog>
  );
};
