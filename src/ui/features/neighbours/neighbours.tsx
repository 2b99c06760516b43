/**
 * The page that lists all neighbours: friends, the naras of other users, residents, and the rest.
 */

import {
  createComputed,
  createEffect,
  createMemo,
  createSignal,
  For,
  on,
  type ParentProps,
  Show,
} from "solid-js";
import type { FriendView, NeighbourView } from "../../../app/view/view.ts";
import type { CreatureAppearance } from "../../../shared/creature/drawing.ts";
import { findPassersBy } from "../../activity/passers-by.ts";
import { Rows } from "../../components/boundary.tsx";
import { Creature } from "../../components/creature.tsx";
import { Page, PageSection } from "../../components/layout.tsx";
import { FriendOrNaraName } from "../../components/nara-name.tsx";
import { Scenery } from "../../components/scenery.tsx";
import {
  isCutOff,
  isServerBusy,
  type ShownOnline,
  shownOnline,
} from "../../connection/connection-status.ts";
import { findFriend, relationTo, subjectOf } from "../../contacts/friend-names.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { matchesSearch } from "../../naras/names.ts";
import { asNeighbour, sortNeighbours } from "../../naras/neighbour-list.ts";
import { Link, useView } from "../../navigation/navigation.tsx";
import { Requests } from "../friends/requests.tsx";
import "./neighbours.css";

/** The search field is shown only if there are at least this many neighbours. */
const minCountForSearch = 13;

export const Neighbours = () => {
  const { client, names } = usePage();
  const { view } = client;
  const texts = useTexts("neighbours");
  const { busy } = useTexts("notices");
  const { friends } = useTexts("friendship");
  const [words, setWords] = createSignal("");
  /**
   * Friends that are missing from `view.neighbours`. That list has one entry per name, so it omits
   * a friend who shares a name with another friend.
   */
  const namesakes = createMemo(() =>
    view.friends.all
      .filter(({ key, name }) => findFriend(view, name)?.key !== key)
      .map((friend) => asNeighbour(friend)),
  );
  const found = createMemo(() =>
    sortNeighbours([...view.neighbours, ...namesakes()]).filter((nara) =>
      matchesSearch(nara, words(), names.shownName(nara)),
    ),
  );
  const count = (): string => {
    const online = view.neighbours.filter(
      (neighbour) => shownOnline(neighbour, view) === "ONLINE",
    ).length;
    if (words() !== "") return texts.found(found().length);
    if (isCutOff(view)) return isServerBusy(view) ? busy : texts.cutOff;
    return view.neighbours.length === 0 ? texts.none : texts.areOnline(online, found().length);
  };
  const passersBy = createMemo(() => findPassersBy(view.activities, view.neighbours, names.kindOf));
  const kindOf = (name: string) => {
    if (view.friends.all.some((friend) => friend.name === name)) return "friend";
    return passersBy().has(name) ? "passerBy" : names.kindOf(name);
  };
  const ofKind = (kind: string) => found().filter(({ name }) => kindOf(name) === kind);
  keepFocus(() => found().map(({ name }) => kindOf(name)));
  return (
    <Page class="neighbours">
      <div class="neighbour-groups">
        <div class="neighbours-head">
          <h1 id="page-title">{texts.title}</h1>
          <p class="soft" aria-live={words() === "" ? "off" : "polite"}>
            {count()}
          </p>
          <div class="buttons">
            <Link view="invite" class="button">
              {useTexts("inviting").invite}
            </Link>
            <Link view="clout" class="button">
              {texts.clout}
            </Link>
          </div>
          <Show when={view.neighbours.length >= minCountForSearch || words() !== ""}>
            <input
              type="search"
              dir="auto"
              aria-label={texts.search}
              placeholder={texts.search}
              autocomplete="off"
              autocapitalize="off"
              spellcheck={false}
              onInput={({ currentTarget }) => setWords(currentTarget.value)}
            />
          </Show>
        </div>
        <Requests requests={view.friends.requests} />
        <Show when={ofKind("friend").length > 0}>
          <PageSection
            title={friends.title}
            help={client.offers("mailboxes") ? friends.help : friends.helpWithoutMailboxes}
          >
            <Cards neighbours={ofKind("friend")} />
          </PageSection>
        </Show>
        <Show
          when={view.plaza.state !== "open" && view.neighbours.length === view.friends.all.length}
        >
          <LastVisit />
        </Show>
        <For each={["person", "unknown", "resident", "program", "passerBy"] as const}>
          {(kind) => (
            <Show when={ofKind(kind).length > 0}>
              <PageSection {...texts.kinds[kind]}>
                <Cards neighbours={ofKind(kind)} />
              </PageSection>
            </Show>
          )}
        </For>
      </div>
      <Scenery>
        <p>{view.neighbours.length > 0 && texts.choose}</p>
      </Scenery>
    </Page>
  );
};

const Cards = (props: { readonly neighbours: readonly NeighbourView[] }) => {
  const { view } = usePage().client;
  const texts = useTexts("neighbours");
  return (
    <ul class="neighbour-cards">
      <Rows each={props.neighbours}>
        {(neighbour) => (
          <Card
            appearance={neighbour}
            friend={findFriend(view, neighbour.publicKey)}
            isAwake={shownOnline(neighbour, view) === "ONLINE"}
          >
            <Show when={neighbour.character}>
              {(character) => <small class="soft">{texts.interests[character()]}</small>}
            </Show>
            <OnlineStatus online={shownOnline(neighbour, view)} publicKey={neighbour.publicKey} />
            <Show when={findFriend(view, neighbour.publicKey)?.elsewhere}>
              <small class="soft">{texts.elsewhere}</small>
            </Show>
          </Card>
        )}
      </Rows>
    </ul>
  );
};

interface CardProps extends ParentProps {
  readonly appearance: CreatureAppearance & { readonly name: string };
  readonly friend?: FriendView | undefined;
  readonly isAwake?: boolean;
}

const Card = (props: CardProps) => {
  const open = useView();
  const subject = (): string => (props.friend ? subjectOf(props.friend) : props.appearance.name);
  return (
    <li>
      <Creature appearance={props.appearance} asleep={!props.isAwake} />
      <Link view="nara" subject={subject()} isCurrent={open().subject === subject()}>
        <FriendOrNaraName friend={props.friend} name={props.appearance.name} />
      </Link>
      {props.children}
    </li>
  );
};

/**
 * Lists the naras that were online at the end of the user's previous visit. Shown while there is no
 * connection.
 */
const LastVisit = () => {
  const { names, now } = usePage();
  const texts = useTexts("neighbours");
  const { timeAgo } = useTexts("common");
  const lastVisit = createQuery("readLastVisit", () => []).value;
  const awake = () => lastVisit()?.neighbours.filter(({ isOnline }) => isOnline) ?? [];
  return (
    <Show when={awake().length > 0 && lastVisit()}>
      {(visit) => (
        <PageSection
          title={texts.lastVisit(timeAgo(now(), visit().endedAtMs))}
          help={texts.wereOnline}
        >
          <ul class="neighbour-cards">
            <Rows each={names.peopleFirst(awake())}>
              {(neighbour) => <Card appearance={neighbour} />}
            </Rows>
          </ul>
        </PageSection>
      )}
    </Show>
  );
};

/**
 * Shows the online status of a neighbour as an icon and a word. Each status has a distinct shape,
 * so that it does not rely on colour.
 */
export const OnlineStatus = (props: {
  readonly online: ShownOnline;
  readonly publicKey?: string;
}) => {
  const texts = useTexts("common");
  const { view } = usePage().client;
  const { relations } = useTexts("friendship");
  const isDeleted = (): boolean => relationTo(view, props.publicKey) === "deleted";
  return (
    <span class="online-status" data-online={isDeleted() ? "NOT_SEEN" : props.online}>
      <svg viewBox="0 0 12 12" aria-hidden="true">
        <circle cx="6" cy="6" r="4.200" />
      </svg>
      {isDeleted() ? relations.deleted : texts.online[props.online]}
    </span>
  );
};

/**
 * Restores the focus after a card has moved within its section or to another one, because browsers
 * blur an element that is moved in the DOM or replaced.
 *
 * @param layout changes whenever cards may move
 */
function keepFocus(layout: () => unknown): void {
  const links = () => [...document.querySelectorAll<HTMLAnchorElement>(".neighbour-cards a")];
  let focusedHref: string | undefined;
  const remember = (): void => {
    focusedHref = links().find((link) => link === document.activeElement)?.href;
  };
  const restore = (): void => {
    const link = links().find(({ href }) => href === focusedHref);
    link?.focus({ preventScroll: true });
  };
  // `createComputed` runs before the DOM is updated, and `createEffect` runs afterwards.
  createComputed(on(layout, remember));
  createEffect(on(layout, restore));
}
