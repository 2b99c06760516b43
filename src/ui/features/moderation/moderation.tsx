/** Blocking and reporting a nara: the controls, and the sheet for its profile, a letter or a postcard. */
import { useLocation } from "@solidjs/router";
import { createResource, createSignal, Match, type ParentProps, Show, Switch } from "solid-js";
import type { ReportSelection } from "../../../nara/services/abuse-reports.ts";
import { hasServer } from "../../../worker/base/own-server.ts";
import { findBlocked, relationTo } from "../../base/friend-names.ts";
import { Link, LinkButton } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Dialog } from "../../components/layout.tsx";
import "./moderation.css";

/** The key identifies the nara, because its name can pass to another one. */
export interface NamedKey {
  readonly name: string;
  readonly key: string;
}

/** @param props.children further buttons in the same row */
export const BlockButton = (props: ParentProps<{ readonly nara: NamedKey }>) => {
  const { client } = usePage();
  const texts = useTexts("friendship");
  const answer = createAnswer();
  const isBlocked = (): boolean => findBlocked(client.view, props.nara.key) !== undefined;
  const toggle = () => answer.ask("block", [props.nara.key, props.nara.name, !isBlocked()]);
  return (
    <div class="stack blocking">
      <div class="buttons">
        <button type="button" onClick={toggle}>
          {isBlocked() ? texts.unblock : texts.block}
        </button>
        {props.children}
      </div>
      <p class="help" role="status">
        {isBlocked() && texts.isBlocked}
      </p>
      <Answer answer={answer} />
    </div>
  );
};

/** Takes the place of everything that could be sent to a blocked or deleted nara. Shows nothing for others. */
export const UnreachableNotice = (props: { readonly nara: NamedKey }) => {
  const { client, names } = usePage();
  const texts = useTexts("friendship");
  const answer = createAnswer();
  const relation = () => relationTo(client.view, props.nara.key);
  const unblock = () => answer.ask("block", [props.nara.key, props.nara.name, false]);
  return (
    <Switch>
      <Match when={relation() === "deleted"}>
        <p class="notice" role="status">
          {texts.troubles.erased(names.shownName(props.nara.name))}
        </p>
      </Match>
      <Match when={relation() === "blocked"}>
        <div class="notice blocking">
          {texts.relations.blocked}
          {" · "}
          <LinkButton onClick={unblock}>{texts.unblock}</LinkButton>
          <Answer answer={answer} />
        </div>
      </Match>
    </Switch>
  );
};

/** A static host has no operator who could receive a report. */
export const ReportProfileLink = (props: { readonly nara: NamedKey }) => (
  <Show when={hasServer}>
    <Link view="report" subject={props.nara.name} search={toSearch(props.nara)} class="button">
      {useTexts("moderation").report}
    </Link>
  </Show>
);

/** A flag beside a letter or a postcard. @param props.item its id */
export const FlagLink = (props: {
  readonly nara: NamedKey;
  readonly item:
    | { readonly letter: string }
    | { readonly postcard: string; readonly folded?: "yes" };
}) => {
  const label = useTexts("moderation").blockOrReport;
  return (
    <Link
      view="report"
      subject={props.nara.name}
      search={toSearch(props.nara, props.item)}
      class="flag-link"
      label={label}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <title>{label}</title>
        <path d="M3.500 14V2.500h9l-2 3.250 2 3.250h-9" />
      </svg>
    </Link>
  );
};

const toSearch = ({ key }: NamedKey, item?: Record<string, string>): string =>
  `?${new URLSearchParams({ key, ...item })}`;

interface ReportableItem {
  readonly selection: ReportSelection;
  /** Undefined or empty if it is not quoted. */
  readonly text?: string;
}

/** The query names the nara's `key`, and perhaps a `letter` or a `postcard`, which may be `folded`. It is read once. */
export const ReportSheet = (props: { readonly name: string }) => {
  const { client, names } = usePage();
  const texts = useTexts("moderation");
  const query = new URLSearchParams(useLocation().search);
  const nara = { name: props.name, key: query.get("key") ?? "" };

  const findItem = async (): Promise<ReportableItem | undefined> => {
    const [letterId, postcardId] = [query.get("letter"), query.get("postcard")];
    if (letterId !== null) {
      const history = await client.ask("historyWith", [nara.key]);
      const letter = history.ok ? history.value.find(({ id }) => id === letterId) : undefined;
      return letter && { selection: { type: "letter", id: letter.id }, text: letter.text };
    }
    if (postcardId === null) return { selection: { type: "profile" } };
    const card = client.view.postcards.carriedCards.find(({ id }) => id === postcardId);
    if (card === undefined) return undefined;
    const text = query.has("folded") ? "" : (card.foldedMessage ?? card.message);
    return { selection: { type: "postcard", signedCard: card.signedCard }, text };
  };
  const [item] = createResource(findItem);
  const isOnlyForwarded = client.view.postcards.carriedCards.some(
    ({ id, from }) => id === query.get("postcard") && from.role === "forwarder",
  );
  // Read once, because blocking hides the nickname.
  const title = useTexts("titles").views.report(names.shownName(nara.name));

  return (
    <Dialog id="report" title={title}>
      <Show when={nara.key !== ""} fallback={<p>{texts.gone}</p>}>
        <Show when={isOnlyForwarded}>
          <p class="notice">{texts.onlyForwarded}</p>
        </Show>
        <Show when={hasServer && item.state === "ready"}>
          <Show when={item()} fallback={<p>{texts.gone}</p>}>
            {(found) => <ReportForm nara={nara} item={found()} />}
          </Show>
        </Show>
        <section class="stack">
          <h3>{useTexts("friendship").block}</h3>
          <p>{texts.blockHelp}</p>
          <BlockButton nara={nara} />
        </section>
      </Show>
    </Dialog>
  );
};

const ReportForm = (props: { readonly nara: NamedKey; readonly item: ReportableItem }) => {
  const { client } = usePage();
  const texts = useTexts("moderation");
  const answer = createAnswer();
  const [comment, setComment] = createSignal("");
  const [isSent, setSent] = createSignal(false);
  const type = () => props.item.selection.type;
  const send = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (answer.busy()) return;
    const request = client.ask("report", [props.nara, props.item.selection, comment().trim()]);
    setSent((await answer.waitFor(request, texts.sending)).ok);
  };
  return (
    <form class="report-form" onSubmit={send}>
      <h3>{texts.titles[type()]}</h3>
      <Show when={isSent()}>
        {/* It replaces the focused button, so it takes the focus. */}
        <p class="notice" tabindex="-1" ref={(line) => queueMicrotask(() => line.focus())}>
          {texts.sent}
        </p>
      </Show>
      <Show when={!isSent()}>
        <Show when={props.item.text}>
          <blockquote dir="auto" translate="no">
            {props.item.text}
          </blockquote>
        </Show>
        <p>{texts.disclosures[type()]}</p>
        <label class="field">
          {texts.comment}
          <textarea
            rows="2"
            dir="auto"
            maxlength="1000"
            onInput={({ currentTarget }) => setComment(currentTarget.value)}
          />
        </label>
        <button type="submit" class="primary" aria-disabled={answer.busy()}>
          {texts.send}
        </button>
        <Answer answer={answer} />
      </Show>
    </form>
  );
};
