/** The page that lists all neighbours, with a section for each role (app/gate/precedence.ts). */

import { createComputed, createEffect, createMemo, createSignal, For, on, Show } from "solid-js";
import { type Role, roles } from "../../../app/gate/precedence.ts";
import { asNeighbour } from "../../../app/view/absent-neighbour.ts";
import type { NeighbourView } from "../../../app/view/view.ts";
import { Rows } from "../../components/boundary.tsx";
import { Creature } from "../../components/creature.tsx";
import { Page, PageSection } from "../../components/layout.tsx";
import { FriendOrNaraName } from "../../components/nara-name.tsx";
import { Scenery } from "../../components/scenery.tsx";
import { ShowMore } from "../../components/show-more.tsx";
import { Time } from "../../components/time.tsx";
import {
  isCutOff,
  isServerBusy,
  type ShownOnline,
  shownOnline,
} from "../../connection/connection-status.ts";
import { findFriend, relationTo, subjectOf } from "../../contacts/friend-names.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { dayOf } from "../../context/time.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { matchesSearch } from "../../naras/names.ts";
import { sortNeighbours } from "../../naras/neighbour-list.ts";
import { countPeople, listPeople, rolesIn } from "../../naras/people.ts";
import { Link, useView } from "../../navigation/navigation.tsx";
import { Requests } from "../friends/requests.tsx";
import "./neighbours.css";

/** The search field is shown only if there are at least this many neighbours. */
const minCountForSearch = 13;
/** The sections of each role, with the number of cards that they show at first. Friends have their own. */
const sections = {
  friend: [],
  awake: [["awake", 100]],
  sleeper: [["sleeper", 12]],
  program: [
    ["unknown", 100],
    ["resident", 100],
    ["program", 100],
  ],
  passerBy: [["passerBy", 6]],
} as const satisfies Record<Role, unknown>;
/** For this many days after a long absence, the page explains why nobody is asleep. */
const fadedNoticeDays = 7;

export const Neighbours = () => {
  const { client, keys, names, now } = usePage();
  const { view } = client;
  const texts = useViewTexts("neighbours");
  const { busy } = useTexts("notices");
  const { friends } = useTexts("friendship");
  const [words, setWords] = createSignal("");
  /**
   * Friends that are missing from `view.neighbours`. That list has one entry per name, so it omits
   * a friend who shares a name with another friend.
   */
  const namesakes = createMemo(() =>
    view.friends.all
      .filter(keys().hasNamesake)
      .filter(
        ({ key, name, standing }) => standing !== "deleted" && findFriend(view, name)?.key !== key,
      )
      .map((friend) => asNeighbour(friend)),
  );
  const found = createMemo(() => {
    const all = sortNeighbours([...view.neighbours, ...namesakes()]);
    if (words() === "") return all;
    return all.filter((nara) => matchesSearch(nara, words(), names.shownName(nara)));
  });
  const people = createMemo(() => listPeople(view, names.kindOf));
  const haveSleepersFaded = (): boolean => {
    const { returnDay } = view.plant;
    const isBack = returnDay !== undefined && dayOf(now()) - returnDay < fadedNoticeDays;
    return isBack && ofKind("sleeper").length === 0;
  };
  const count = (): string => {
    if (words() !== "") return texts.found(found().length);
    if (isCutOff(view)) return isServerBusy(view) ? busy : texts.cutOff;
    const all = countPeople(people());
    const counted = texts.people(all, 1 + people().awake.length);
    if (haveSleepersFaded()) return all === 1 ? texts.faded : `${counted}. ${texts.faded}`;
    return view.neighbours.length === 0 ? texts.none : counted;
  };
  const bySection = createMemo(() => {
    const role = rolesIn(view, names.kindOf);
    const groups = new Map<string, NeighbourView[]>();
    for (const nara of found()) {
      const kind = nara.kind === "go" ? "program" : nara.kind;
      const section = role(nara) === "program" ? kind : role(nara);
      const group = groups.get(section) ?? [];
      groups.set(section, group);
      group.push(nara);
    }
    return groups;
  });
  const ofKind = (section: string) => bySection().get(section) ?? [];
  keepFocus(bySection);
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
        <For each={roles.flatMap((role) => [...sections[role]])}>
          {([kind, initialCount]) => (
            <Show when={ofKind(kind).length > 0}>
              <PageSection {...texts.kinds[kind]}>
                <ShowMore items={ofKind(kind)} search={words()} initialCount={initialCount}>
                  {(shown) => <Cards neighbours={shown()} />}
                </ShowMore>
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

const Cards = (props: { readonly neighbours: readonly NeighbourView[] }) => (
  <ul class="neighbour-cards">
    <Rows each={props.neighbours} isPaced>
      {(neighbour) => <Card neighbour={neighbour} />}
    </Rows>
  </ul>
);

const Card = (props: { readonly neighbour: NeighbourView }) => {
  const { client, keys } = usePage();
  const texts = useViewTexts("neighbours");
  const open = useView();
  const friend = () => keys().friendWith(props.neighbour.publicKey);
  const online = () => shownOnline(props.neighbour, client.view);
  const subject = (known = friend()): string => (known ? subjectOf(known) : props.neighbour.name);
  return (
    <li>
      <Creature appearance={props.neighbour} asleep={online() !== "ONLINE"} />
      <Link view="nara" subject={subject()} isCurrent={open().subject === subject()}>
        <FriendOrNaraName friend={friend()} name={props.neighbour.name} />
      </Link>
      <Show when={props.neighbour.character}>
        {(character) => <small class="soft">{texts.interests[character()]}</small>}
      </Show>
      <OnlineStatus online={online()} publicKey={props.neighbour.publicKey} />
      <small class="soft">
        {friend()?.elsewhere ? texts.elsewhere : <LastSeen neighbour={props.neighbour} />}
      </small>
    </li>
  );
};

/** Says when a neighbour that is away was last seen, if that is known. */
export const LastSeen = (props: { readonly neighbour: NeighbourView }) => {
  const { now } = usePage();
  const { lastSeen } = useViewTexts("neighbours");
  const { timeAgo } = useTexts("common");
  const atMs = () => props.neighbour.online !== "ONLINE" && props.neighbour.lastSeenAtMs;
  return (
    <Show when={atMs()}>
      {(seenMs) => (
        <Time atMs={seenMs()}>{lastSeen(timeAgo(now(), Math.min(now(), seenMs())))}</Time>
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
  const { keys } = usePage();
  const { relations } = useTexts("friendship");
  const isDeleted = (): boolean => relationTo(keys().friendWith(props.publicKey)) === "deleted";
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
 * Restores the focus after a card has moved to another section, which renders it anew.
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
