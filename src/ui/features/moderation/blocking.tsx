/** The controls with which a user blocks a nara, or opens the sheet for reporting it. */
import { type JSX, Match, Show, Switch } from "solid-js";
import { hasServer } from "../../../worker/base/own-server.ts";
import { findBlocked, relationTo } from "../../base/friend-names.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import "./moderation.css";

/** The key identifies the nara, because its name can pass to another one. */
export interface NamedKey {
  readonly name: string;
  readonly key: string;
}

/** @param props.children further buttons in the same row */
export const BlockButton = (props: {
  readonly nara: NamedKey;
  readonly children?: JSX.Element;
}) => {
  const { client } = usePage();
  const texts = useTexts("friendship");
  const answer = createAnswer();
  const isBlocked = (): boolean => findBlocked(client.view, props.nara.key) !== undefined;
  const toggle = () =>
    answer.waitFor(client.ask("block", [props.nara.key, props.nara.name, !isBlocked()]));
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
  const unblock = () =>
    answer.waitFor(client.ask("block", [props.nara.key, props.nara.name, false]));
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
          <button type="button" class="link" onClick={unblock}>
            {texts.unblock}
          </button>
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
