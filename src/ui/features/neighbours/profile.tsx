/** The sheet about one nara: who it is, what I can do with it, and what we share. */

import { createResource, For, Match, type ParentProps, Show, Switch } from "solid-js";
import { buzzLevel } from "../../../locales/formats.ts";
import type { EmbeddedNara, FriendView } from "../../../nara/view/view.ts";
import { hasServer } from "../../../worker/base/own-server.ts";
import { askNara } from "../../base/ask-nara.ts";
import { shownOnline } from "../../base/connection-status.ts";
import { addressOfFrame } from "../../base/embedding.ts";
import {
  blockedName,
  findBlocked,
  findFriend,
  relationTo,
  subjectOf,
  useNameOf,
} from "../../base/friend-names.ts";
import { isCharacterKnown } from "../../base/known-looks.ts";
import { browserBadge } from "../../base/names.ts";
import { HoodLink, Link } from "../../base/navigation.tsx";
import { asNeighbour } from "../../base/neighbour-list.ts";
import { type PageContext, usePage, useTexts } from "../../base/page-context.ts";
import { Creature } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { FriendOrNaraName, NamesIn, NaraName } from "../../components/nara-name.tsx";
import { EmbedOffer, ShareNara } from "../../components/share.tsx";
import { Requests } from "../friends/requests.tsx";
import { latestFirst, Stories, useStories } from "../home/diary.tsx";
import { UnreachableNotice } from "../moderation/moderation.tsx";
import { souvenirsOf, useAlbum } from "../post/souvenir.ts";
import { WithPresentViews } from "../residents/residents.tsx";
import { OnlineStatus } from "./neighbours.tsx";
import { BlockAndRemove, Deeds, FriendDeeds, StrangerActions } from "./profile-actions.tsx";
import { sharedMemories } from "./shared-memories.ts";
import "./neighbours.css";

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
              {(character) => (
                <WithPresentViews>
                  {(views) => <views.CharacterStory texts={views.texts} character={character} />}
                </WithPresentViews>
              )}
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

const askEveryMs = 15_000;

/** The style hides it while it has no line. */
const Section = (props: ParentProps<{ readonly title: string }>) => (
  <section class="about-nara" aria-label={props.title}>
    <h3>{props.title}</h3>
    {props.children}
  </section>
);

/** Home has only one line for a joke. Here it can be read in full. */
export const Lately = (props: { readonly name: string }) => {
  const { lately } = useTexts("profile");
  const stories = useStories();
  const its = () => stories().filter(({ naras }) => naras.slice(0, 2).includes(props.name));
  return (
    <Section title={lately}>
      <Stories stories={latestFirst(its().slice(0, 4))} label={lately} onPageOf={props.name} />
    </Section>
  );
};

/** @param props.knowsCharacter without it, nobody can guess what it thinks of my nara. */
const YouTwo = (props: { readonly name: string; readonly knowsCharacter: boolean }) => {
  const { client, now } = usePage();
  const { view } = client;
  const texts = useTexts("profile");
  const acquaintance = askNara("describeAcquaintance", () => [props.name], {
    again: () => view.timeline.findLast(({ isMine }) => isMine)?.id,
    everyMs: askEveryMs,
  });
  const album = useAlbum();
  const lines = (): readonly string[] => {
    const found = acquaintance.value();
    if (found === undefined) return [];
    const known = props.knowsCharacter ? found : { ...found, opinionOfMe: 0 };
    const souvenirs = souvenirsOf(album.souvenirs(), view.me.id);
    return sharedMemories(texts, props.name, known, souvenirs, now());
  };
  return <SharedFacts lines={lines()} />;
};

/** From the history on the device, so it lasts across visits. */
const YouTwoFriends = (props: { readonly friend: FriendView }) => {
  const texts = useTexts("friendship");
  const dates = useTexts("dates");
  const lines = (): readonly string[] => {
    const { sinceMs, counts, score, lastResult } = props.friend;
    const deeds = (["letter", "wave", "tease"] as const).flatMap((type) => {
      const { mine, theirs } = counts[type];
      return mine + theirs > 0 ? texts.counts[type](mine, theirs) : [];
    });
    return [
      texts.since(dates.date(sinceMs)),
      ...deeds,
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

const ItsLife = (props: { readonly name: string }) => {
  const texts = useTexts("life");
  const life = askNara("describeLife", () => [props.name], { everyMs: askEveryMs }).value;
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
    Partial<Pick<EmbeddedNara, "publicKey" | "flair">> {
  /** The end of the last visit, if only that one knows the nara. */
  readonly seenAtMs?: number | undefined;
}

/** Finds out how a nara looks whose status my nara has not received: from the server, or from the last visit. */
const findElsewhere = async (
  name: string,
  client: PageContext["client"],
): Promise<FoundNara | undefined> => {
  const onServer = await askServer(name);
  if (onServer !== null) return onServer;
  const answer = await client.ask("readLastVisit", []);
  const visit = answer.ok ? answer.value : null;
  const nara = visit?.neighbours.find((neighbour) => neighbour.name === name);
  return nara && { ...nara, seenAtMs: visit?.endedAtMs };
};

/** Null if no resident of the server knows the nara, or if there is no server. */
const askServer = (name: string): Promise<EmbeddedNara | null> =>
  new Promise((resolve) => {
    if (!hasServer) return resolve(null);
    const news = new EventSource(`${addressOfFrame(name)}/news`);
    const answer = (nara: EmbeddedNara | null): void => {
      news.close();
      resolve(nara);
    };
    news.addEventListener("message", ({ data }) => answer(JSON.parse(data)));
    news.addEventListener("error", () => answer(null));
  });
