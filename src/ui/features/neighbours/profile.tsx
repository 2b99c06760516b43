/**
 * The profile dialog of a nara: who it is, the available actions, and its history with the user's
 * nara.
 */

import { createEffect, createResource, For, Match, type ParentProps, Show, Switch } from "solid-js";
import type { EmbeddedNara, FriendView } from "../../../app/view/view.ts";
import { buzzLevel } from "../../../locales/formats.ts";
import { isValidPeerName } from "../../../nara/identity/names.ts";
import { Creature } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { FriendOrNaraName, NamesIn, NaraName } from "../../components/nara-name.tsx";
import { EmbedOffer, ShareNara } from "../../components/share.tsx";
import { isServerBusy, shownOnline } from "../../connection/connection-status.ts";
import {
  blockedName,
  findBlocked,
  relationTo,
  subjectOf,
  useSubject,
} from "../../contacts/friend-names.ts";
import { useTexts, withCharacter } from "../../context/display-context.ts";
import { type PageContext, usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { isPersonalityKnown } from "../../naras/appearance-cache.ts";
import { browserBadge } from "../../naras/names.ts";
import { asNeighbour } from "../../naras/neighbour-list.ts";
import { iframePathOf } from "../../navigation/embedding.ts";
import { Link, NetworkLink } from "../../navigation/navigation.tsx";
import { Requests } from "../friends/requests.tsx";
import { Stories, useStories } from "../home/diary.tsx";
import { latestFirst } from "../home/diary-sections.ts";
import { UnreachableNotice } from "../moderation/moderation.tsx";
import { albumItemsOf, useAlbum } from "../post/album-items.ts";
import { WithPresentViews } from "../residents/residents.tsx";
import { OnlineStatus } from "./neighbours.tsx";
import {
  BlockAndRemove,
  FriendActions,
  NeighbourActions,
  StrangerActions,
} from "./profile-actions.tsx";
import { describeSharedHistory } from "./shared-history.ts";
import "./neighbours.css";

/**
 * Shows the profile of the user's own nara, of a neighbour, or of a nara that has not been seen in
 * this session. Shared links can lead to any of the three.
 *
 * @param props.subject the route parameter: a name, a friend's key, or arbitrary text
 */
export const Profile = (props: { readonly subject: string }) => {
  const { appearanceOf, client, creatures, flags, introduceResident, names, now } = usePage();
  const { view } = client;
  const texts = useTexts("profile");
  const common = useTexts("common");
  const { interests } = useTexts("neighbours");
  const friendship = useTexts("friendship");
  let portrait!: HTMLDivElement;
  const { name, friend } = useSubject(() => props.subject);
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
  /** Whether the appearance is unknown, because the nara's newspaper has not arrived yet. */
  const lacksAppearance = (): boolean => {
    const nara = known();
    return nara === undefined || !isPersonalityKnown(nara);
  };
  const [elsewhere] = createResource(
    () => lacksAppearance() && name(),
    (name) => findElsewhere(name, client),
  );
  const lookup = () => (lacksAppearance() && elsewhere.state === "ready" ? elsewhere() : undefined);
  const found = () => {
    const result = lookup();
    return result === "failed" ? undefined : result;
  };
  createEffect(() => {
    const remote = found();
    if (remote?.character !== undefined) introduceResident(remote);
  });
  const appearance = () => {
    const remote = found();
    return remote && ["", remote.id].includes(known()?.id ?? "")
      ? withCharacter(remote, appearanceOf)
      : known();
  };
  const isAwake = (): boolean => {
    const listed = neighbour();
    if (listed !== undefined) return shownOnline(listed, view) === "ONLINE";
    return isMe() || (found()?.isOnline === true && found()?.seenAtMs === undefined);
  };
  /**
   * Whether the displayed nara lives in a different village from the user's nara. The user's
   * village is known only once the user's nara has a mesh address.
   */
  const livesElsewhere = (): boolean => {
    const remote = found();
    if (neighbour() !== undefined || remote === undefined) return Boolean(friend()?.elsewhere);
    const { address, village } = view.mesh;
    return (
      remote.seenAtMs === undefined && address !== undefined && (remote.village ?? 1) !== village
    );
  };
  /**
   * Returns the nara's name and public key, or undefined if the key is unknown or the nara is the
   * user's own.
   */
  const withKey = () => {
    const publicKey = neighbour()?.publicKey || requests()[0]?.from.key || found()?.publicKey;
    return publicKey && !isMe() ? { name: neighbour()?.name ?? name(), publicKey } : undefined;
  };
  const relation = () => relationTo(view, withKey()?.publicKey);
  const blocked = () => findBlocked(view, withKey()?.publicKey);
  const isPerson = (): boolean =>
    names.isPerson(name()) || found()?.flair?.includes(browserBadge) === true;
  /**
   * Describes the nara's buzz and the fashion trend that it follows, for example "all abuzz, copies
   * bob's style".
   */
  const mood = (): string => {
    const { buzz = 0, trend = "" } = neighbour() ?? {};
    const word = common.buzz[buzzLevel(buzz)];
    return trend === "" ? word : `${word}, ${common.trend(trend, name())}`;
  };
  const { busy } = useTexts("notices");
  const whereabouts = (): string => {
    if (isServerBusy(client.view)) return busy;
    const remote = found();
    if (lookup() === "failed") return texts.searchFailed;
    if (remote === undefined) return elsewhere.loading ? texts.searching : texts.notMet;
    if (remote.seenAtMs !== undefined)
      return texts.lastVisit(common.timeAgo(now(), remote.seenAtMs));
    return remote.isOnline ? texts.notMet : texts.asleep;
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
          {(nara) => <bdi translate="no">{blockedName(names, nara())}</bdi>}
        </Show>
      }
    >
      <div class="portrait" ref={portrait}>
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
        {(nara) => (
          <>
            <Show when={relation() === "friend" && friend()}>
              {(shownFriend) => (
                <FriendActions friend={shownFriend()} isAwake={isAwake()} onGreeted={pat} />
              )}
            </Show>
            <Show when={relation() === "stranger"}>
              <NeighbourActions
                name={name()}
                isOnline={isAwake()}
                canPlay={nara().supports.games === "supported"}
                mayTeaseAtMs={nara().userMayTeaseAtMs}
                onReceived={pat}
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
            isHere={neighbour() !== undefined && isAwake()}
            acceptsFriends={neighbour()?.supports.friends !== "unsupported"}
            onPat={pat}
          />
        )}
      </Show>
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
      <Lately name={name()} />
      <Show when={neighbour() && !friend()}>
        <NeighbourHistory name={name()} isPersonalityKnown={!lacksAppearance()} />
      </Show>
      <Show when={known() && relation() !== "deleted"}>
        <LifeFacts name={name()} />
        <div class="buttons">
          {/* This control comes first, so that it does not move when it expands. */}
          <EmbedOffer name={name()} />
          <ShareNara name={name()} />
        </div>
      </Show>
      <Show when={withKey()}>{(nara) => <BlockAndRemove nara={nara()} friend={friend()} />}</Show>
      <NetworkLink select={{ nara: name() }} class="aside-link">
        {useTexts("profile").inNetwork}
      </NetworkLink>
    </Dialog>
  );
};

const pollIntervalMs = 15_000;

/** A titled section of the profile. CSS hides the section while it contains no list item. */
const Section = (props: ParentProps<{ readonly title: string }>) => (
  <section class="about-nara" aria-label={props.title}>
    <h3>{props.title}</h3>
    {props.children}
  </section>
);

/**
 * Lists the latest diary entries about the nara. The joke of a tease is shown in full here, whereas
 * the home page truncates it to one line.
 */
export const Lately = (props: { readonly name: string }) => {
  const { lately } = useTexts("profile");
  const stories = useStories();
  const related = () => stories().filter(({ naras }) => naras.slice(0, 2).includes(props.name));
  return (
    <Section title={lately}>
      <Stories stories={latestFirst(related().slice(0, 4))} label={lately} onPageOf={props.name} />
    </Section>
  );
};

/**
 * Shows the shared history with a neighbour that is not a friend.
 *
 * @param props.isPersonalityKnown if false, the neighbour's opinion of the user's nara is omitted,
 *   because that opinion is estimated from the neighbour's personality
 */
const NeighbourHistory = (props: {
  readonly name: string;
  readonly isPersonalityKnown: boolean;
}) => {
  const { client, now } = usePage();
  const { view } = client;
  const texts = useTexts("profile");
  const relationship = createQuery("describeRelationship", () => [props.name], {
    refetchOn: () => view.timeline.findLast(({ isMine }) => isMine)?.id,
    pollIntervalMs,
  });
  const album = useAlbum();
  const lines = (): readonly string[] => {
    const found = relationship.value();
    if (found === undefined) return [];
    const known = props.isPersonalityKnown ? found : { ...found, opinionOfMe: 0 };
    const items = albumItemsOf(album.items(), view.me.id);
    return describeSharedHistory(texts, props.name, known, items, now());
  };
  return <SharedFacts lines={lines()} />;
};

/**
 * Shows the shared history with a friend. It is computed from the stored mail, so it persists
 * across visits.
 */
const FriendHistory = (props: { readonly friend: FriendView }) => {
  const texts = useTexts("friendship");
  const dates = useTexts("dates");
  const lines = (): readonly string[] => {
    const { sinceMs, counts, score, lastResult } = props.friend;
    const totals = (["letter", "wave", "tease"] as const).flatMap((type) => {
      const { mine, theirs } = counts[type];
      return mine + theirs > 0 ? texts.counts[type](mine, theirs) : [];
    });
    return [
      texts.since(dates.date(sinceMs)),
      ...totals,
      ...(lastResult ? [texts.score(score)] : []),
    ];
  };
  return <SharedFacts lines={lines()} />;
};

const SharedFacts = (props: { readonly lines: readonly string[] }) => (
  <Section title={useTexts("profile").youTwo}>
    <ul class="life-facts">
      <For each={props.lines}>{(line) => <li>{line}</li>}</For>
    </ul>
  </Section>
);

const LifeFacts = (props: { readonly name: string }) => {
  const texts = useTexts("life");
  const life = createQuery("describeLife", () => [props.name], { pollIntervalMs }).value;
  const friend = (name: string) => (
    <Link view="nara" subject={name}>
      <NaraName name={name} />
    </Link>
  );
  return (
    <Section title={texts.title}>
      <ul class="life-facts">
        <Show when={life()?.bestFriends.to?.name}>
          {(name) => <li>{texts.teasesMost(friend(name()))}</li>}
        </Show>
        <Show when={life()?.bestFriends.from?.name}>
          {(name) => <li>{texts.teasedMostBy(friend(name()))}</li>}
        </Show>
        <Show when={life()?.place}>
          {(place) => (
            <li>
              {texts.place(place(), (words) => (
                <Link view="clout">{words}</Link>
              ))}
            </li>
          )}
        </Show>
      </ul>
    </Section>
  );
};

interface FoundNara
  extends Pick<EmbeddedNara, "name" | "id" | "aura" | "personality" | "isOnline" | "village">,
    Partial<Pick<EmbeddedNara, "publicKey" | "flair" | "character">> {
  /**
   * Set only if the data comes from the user's previous visit: the time at which that visit ended.
   */
  readonly seenAtMs?: number | undefined;
}

/**
 * Looks up a nara whose newspaper has not arrived: first on the server, and then in the data stored
 * from the user's previous visit.
 */
const findElsewhere = async (
  name: string,
  client: PageContext["client"],
): Promise<FoundNara | "failed" | undefined> => {
  const onServer = client.lacks("embeds") ? null : await fetchFromServer(name);
  if (onServer !== null && onServer !== "failed") return onServer;
  const result = await client.request("readLastVisit", []);
  const visit = result.ok ? result.value : null;
  const nara = visit?.neighbours.find((neighbour) => neighbour.name === name);
  return nara ? { ...nara, seenAtMs: visit?.endedAtMs } : (onServer ?? undefined);
};

/**
 * Fetches a nara's state by reading one event from the event stream that the server provides for
 * embeds. Resolves with null if no resident knows the nara.
 */
const fetchFromServer = (name: string): Promise<EmbeddedNara | "failed" | null> =>
  new Promise((resolve) => {
    if (!isValidPeerName(name)) return resolve(null);
    const stream = new EventSource(`${iframePathOf(name)}/news`);
    const finish = (nara: EmbeddedNara | "failed" | null): void => {
      stream.close();
      resolve(nara);
    };
    stream.addEventListener("message", ({ data }) => finish(JSON.parse(data)));
    stream.addEventListener("error", () => finish("failed"));
  });
