/** The page with all neighbours: friends first, then other people, then residents. */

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
import { hasWords } from "../../../nara/codec/written-text.ts";
import type { FriendView, NeighbourView } from "../../../nara/view/view.ts";
import type { CreatureLooks } from "../../../shared/creature/drawing.ts";
import { askNara } from "../../base/ask-nara.ts";
import { isCutOff, type ShownOnline, shownOnline } from "../../base/connection-status.ts";
import { findFriend, relationTo, subjectOf } from "../../base/friend-names.ts";
import { Link } from "../../base/navigation.tsx";
import { asNeighbour, sortNeighbours } from "../../base/neighbour-list.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Creature } from "../../components/creature.tsx";
import { Page, PageSection } from "../../components/layout.tsx";
import { FriendOrNaraName } from "../../components/nara-name.tsx";
import { Rows } from "../../components/part.tsx";
import { Requests } from "../friends/requests.tsx";
import "./neighbours.css";

/** Fewer neighbours can be found without a search. */
const searchFrom = 13;

export const Neighbours = () => {
  const { client, names } = usePage();
  const { view } = client;
  const texts = useTexts("neighbours");
  const [words, setWords] = createSignal("");
  /** The neighbours have unique names, so they lack friends who share theirs with another friend. */
  const namesakes = createMemo(() =>
    view.friends.all
      .filter(({ key, name }) => findFriend(view, name)?.key !== key)
      .map((friend) => asNeighbour(friend)),
  );
  const found = createMemo(() =>
    sortNeighbours([...view.neighbours, ...namesakes()]).filter(({ name, nickname }) =>
      hasWords(`${name} ${nickname}`, words()),
    ),
  );
  const count = (): string => {
    const online = view.neighbours.filter((one) => shownOnline(one, view) === "ONLINE").length;
    if (words() !== "") return texts.found(found().length);
    if (isCutOff(view)) return texts.cutOff;
    return view.neighbours.length === 0 ? texts.none : texts.areOnline(online, found().length);
  };
  const kindOf = (name: string) =>
    view.friends.all.some((friend) => friend.name === name) ? "friend" : names.kindOf(name);
  const ofKind = (kind: string) => found().filter(({ name }) => kindOf(name) === kind);
  const InviteButton = () => (
    <div class="buttons">
      <Link view="invite" class="button">
        {useTexts("inviting").invite}
      </Link>
    </div>
  );
  return (
    <Page title={texts.title} class="neighbours">
      <div class="neighbours-head">
        <p class="soft" aria-live={words() === "" ? "off" : "polite"}>
          {count()}
        </p>
        <Link view="clout" class="button">
          {texts.clout}
        </Link>
        <Show when={view.neighbours.length >= searchFrom || words() !== ""}>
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
        <PageSection {...useTexts("friendship").friends}>
          <Cards neighbours={ofKind("friend")} />
          <InviteButton />
        </PageSection>
      </Show>
      <Show
        when={view.plaza.state !== "open" && view.neighbours.length === view.friends.all.length}
      >
        <LastVisit />
      </Show>
      <Show
        when={
          !found().some(({ name }) => names.isPerson(name)) && words() === "" && !isCutOff(view)
        }
      >
        <PageSection {...texts.kinds.person} help={texts.noPeople}>
          <InviteButton />
        </PageSection>
      </Show>
      <For each={["person", "unknown", "resident"] as const}>
        {(kind) => (
          <Show when={ofKind(kind).length > 0}>
            <PageSection {...texts.kinds[kind]}>
              <Cards neighbours={ofKind(kind)} />
            </PageSection>
          </Show>
        )}
      </For>
    </Page>
  );
};

const Cards = (props: { readonly neighbours: readonly NeighbourView[] }) => {
  const { view } = usePage().client;
  const texts = useTexts("neighbours");
  return (
    <ul class="neighbour-cards" ref={keepFocus(() => props.neighbours)}>
      <Rows each={props.neighbours}>
        {(one) => (
          <Card
            looks={one}
            friend={findFriend(view, one.publicKey)}
            isAwake={shownOnline(one, view) === "ONLINE"}
          >
            <Show when={one.character}>
              {(character) => <small class="soft">{texts.interests[character()]}</small>}
            </Show>
            <OnlineStatus online={shownOnline(one, view)} publicKey={one.publicKey} />
            <Show when={findFriend(view, one.publicKey)?.elsewhere}>
              <small class="soft">{texts.elsewhere}</small>
            </Show>
          </Card>
        )}
      </Rows>
    </ul>
  );
};

interface CardProps extends ParentProps {
  readonly looks: CreatureLooks & { readonly name: string };
  readonly friend?: FriendView | undefined;
  readonly isAwake?: boolean;
}

const Card = (props: CardProps) => (
  <li>
    <Creature looks={props.looks} asleep={!props.isAwake} />
    <Link view="nara" subject={props.friend ? subjectOf(props.friend) : props.looks.name}>
      <FriendOrNaraName friend={props.friend} name={props.looks.name} />
    </Link>
    {props.children}
  </li>
);

/** Without a connection: who was online at the end of the last visit. */
const LastVisit = () => {
  const { names, now } = usePage();
  const texts = useTexts("neighbours");
  const { timeAgo } = useTexts("common");
  const lastVisit = askNara("readLastVisit", () => []).value;
  return (
    <Show when={lastVisit()}>
      {(visit) => (
        <PageSection
          title={texts.lastVisit(timeAgo(now(), visit().endedAtMs))}
          help={texts.wereOnline}
        >
          <ul class="neighbour-cards">
            <Rows each={names.peopleFirst(visit().neighbours.filter(({ isOnline }) => isOnline))}>
              {(one) => <Card looks={one} />}
            </Rows>
          </ul>
        </PageSection>
      )}
    </Show>
  );
};

/** The online status of a neighbour as an icon and a word. Each status has its own shape. */
export const OnlineStatus = (props: {
  readonly online: ShownOnline;
  readonly publicKey?: string;
}) => {
  const texts = useTexts("common");
  const { view } = usePage().client;
  const { relations } = useTexts("friendship");
  const isDeleted = (): boolean => relationTo(view, props.publicKey) === "deleted";
  return (
    <span class="online-status" data-online={isDeleted() ? "" : props.online}>
      <svg viewBox="0 0 12 12" aria-hidden="true">
        <circle cx="6" cy="6" r="4.200" />
      </svg>
      {isDeleted() ? relations.deleted : texts.online[props.online]}
    </span>
  );
};

/**
 * If the order of a list changes, the browser takes the focus from the item that moves. This gives it back.
 *
 * @returns a function for the `ref` of the list
 */
const keepFocus =
  (items: () => unknown) =>
  (list: HTMLElement): void => {
    let focused: HTMLElement | null = null;
    // This runs before the items move, and the effect runs afterwards.
    createComputed(
      on(items, () => {
        focused = list.querySelector(":focus");
      }),
    );
    createEffect(on(items, () => focused?.focus({ preventScroll: true })));
  };
