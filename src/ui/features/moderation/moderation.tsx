/**
 * The controls for blocking a nara, and the dialog for reporting its profile, a letter, a postcard
 * or an event's text to the server's operator.
 */

import { useLocation } from "@solidjs/router";
import {
  type Component,
  createResource,
  createSignal,
  For,
  Match,
  type ParentProps,
  Show,
  Switch,
} from "solid-js";
import type { AbuseReportSelection } from "../../../app/services/abuse-reports.ts";
import type { Evidence } from "../../../app/services/block-evidence.ts";
import type { FriendView } from "../../../app/view/view.ts";
import { Fold, Toggle } from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import { CopyButton } from "../../components/share.tsx";
import { findBlocked, useFriendName, useSubject } from "../../contacts/friend-names.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { LinkButton } from "../../navigation/navigation.tsx";
import { AbuseReportProfileLink, type NamedKey, useReportable } from "./report-links.tsx";
import "./moderation.css";

/**
 * A button that blocks or unblocks a nara. For the operator's block, an explanation replaces it.
 * @param props.children additional buttons for the same row
 */
export const BlockButton = (props: ParentProps<{ readonly nara: NamedKey }>) => {
  const { client } = usePage();
  const texts = useTexts("friendship");
  const feedback = createFeedback();
  const isBlocked = (): boolean => findBlocked(client.view, props.nara.key) !== undefined;
  const toggle = () => feedback.request("block", [props.nara.key, props.nara.name, !isBlocked()]);
  return (
    <Show
      when={!findBlocked(client.view, props.nara.key)?.isByOperator}
      fallback={<p role="status">{texts.isBlockedByOperator}</p>}
    >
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
        <Feedback feedback={feedback} />
      </div>
    </Show>
  );
};

/** All that a sheet shows of a blocked nara. */
export const BlockedSheet = (props: { readonly nara: NamedKey }) => (
  <Dialog id="blocked" title={useTexts("titles").blockedNara}>
    <BlockButton nara={props.nara}>
      <AbuseReportProfileLink nara={props.nara} />
    </BlockButton>
    <UnsentLetter to={props.nara.key} />
  </Dialog>
);

/** Shows the draft of a letter that cannot be sent, so that the user can copy it. */
export const UnsentLetter = (props: { readonly to: string }) => {
  const { drafts } = usePage();
  const texts = useTexts("letters");
  const field = () => ({ kind: "letter", subject: props.to }) as const;
  return (
    <Show when={drafts.list(field()).join("\n\n")}>
      {(text) => (
        <div class="field unsent-letter">
          <label for="unsent-letter">{texts.unsent}</label>
          <textarea id="unsent-letter" readonly rows="3" dir="auto" translate="no" value={text()} />
          <div class="buttons">
            <CopyButton text={text()} />
            <LinkButton onClick={() => drafts.discard(field())}>{texts.discard}</LinkButton>
          </div>
        </div>
      )}
    </Show>
  );
};

type NaraSheet = Component<{ readonly subject: string }>;

/**
 * Wraps a sheet whose subject is a nara, and replaces it while that nara is blocked or deleted.
 *
 * @param options.hasHistory keeps the sheet for a deleted friend, because it shows what the user keeps
 */
export const aboutNara =
  (Sheet: NaraSheet, { hasHistory = false } = {}): NaraSheet =>
  (props) => {
    const { friend, blocked } = useSubject(() => props.subject);
    const friendName = useFriendName();
    return (
      <Switch fallback={<Sheet subject={props.subject} />}>
        <Match when={blocked()}>{(nara) => <BlockedSheet nara={nara()} />}</Match>
        <Match when={!hasHistory && friend()?.standing === "deleted" && friend()}>
          {(deleted) => (
            <Dialog id="deleted" title={<bdi translate="no">{friendName(deleted())}</bdi>}>
              <DeletedNotice friend={deleted()} />
            </Dialog>
          )}
        </Match>
      </Switch>
    );
  };

/** Takes the place of the actions for a friend whose nara has been deleted. */
export const DeletedNotice = (props: { readonly friend: FriendView }) => {
  const { mailErrors } = useTexts("friendship");
  const friendName = useFriendName();
  return (
    <>
      <p class="notice" role="status">
        {mailErrors.erased(friendName(props.friend))}
      </p>
      <UnsentLetter to={props.friend.key} />
    </>
  );
};

interface ReportableItem {
  readonly selection: Exclude<AbuseReportSelection, { type: "evidence" }>;
  /** The text to quote in the form, if any. */
  readonly text?: string | undefined;
}

/**
 * The dialog for reporting and blocking. It reads these URL query parameters once, when it opens:
 *
 * - `key`: the nara's public key.
 * - `letter`, `event` or `postcard`: the id of the reported item. Without any, it is the profile.
 * - `folded`: present if the postcard is a stranger's and its text is collapsed. The form then does
 *   not quote the text.
 */
export const AbuseReportSheet = (props: { readonly name: string }) => {
  const { client, names } = usePage();
  const texts = useTexts("moderation");
  const query = new URLSearchParams(useLocation().search);
  const key = query.get("key");
  const nara = key ? { name: props.name, key } : undefined;

  const findItem = async ({ key }: NamedKey): Promise<ReportableItem | undefined> => {
    const [letterId, postcardId] = [query.get("letter"), query.get("postcard")];
    if (letterId !== null) {
      const history = await client.request("historyWith", [key]);
      const letter = history.ok ? history.value.find(({ id }) => id === letterId) : undefined;
      return letter && { selection: { type: "letter", id: letter.id }, text: letter.text };
    }
    const eventId = query.get("event");
    if (eventId !== null) {
      const found = await client.request("explainEvent", [eventId]);
      const event = found.ok ? found.value : null;
      if (event === null || !("reason" in event)) return undefined;
      return {
        selection: { type: "event", id: eventId },
        text: event.foldedReason ?? event.reason,
      };
    }
    if (postcardId === null) return { selection: { type: "profile" } };
    const { postcards, keptPostcards } = client.view;
    const card = [...postcards.carriedCards, ...keptPostcards.cards].find(
      ({ id }) => id === postcardId,
    );
    if (card === undefined) return undefined;
    const text = query.has("folded") ? undefined : (card.foldedMessage ?? card.message);
    return "signedCard" in card
      ? { selection: { type: "postcard", signedCard: card.signedCard }, text }
      : { selection: { type: "event", id: card.id }, text };
  };
  // After a block, the nara no longer supplies the text, but the item can still be reported.
  const [item] = createResource<ReportableItem | undefined, NamedKey>(
    () => nara && { ...nara, snapshot: client.snapshotCount() },
    async (named, { value }) =>
      (await findItem(named)) ??
      (value && { selection: value.selection }) ??
      (findBlocked(client.view, named.key) && { selection: { type: "profile" } }),
  );
  const isOnlyForwarded = client.view.postcards.carriedCards.some(
    ({ id, from }) => id === query.get("postcard") && from.role === "forwarder",
  );
  const titles = useTexts("titles");
  const canReport = useReportable();
  const hasForm = (): boolean =>
    !client.lacks("reports") &&
    (nara === undefined || canReport({ ...nara, role: isOnlyForwarded ? "forwarder" : "author" }));
  const title = (): string =>
    findBlocked(client.view, nara?.key)
      ? titles.blockedNara
      : (hasForm() ? titles.views.report : titles.block)(names.shownName(props.name));

  return (
    <Dialog id="report" title={title()}>
      {nara === undefined ? (
        <p>{texts.gone}</p>
      ) : (
        <>
          <Show when={isOnlyForwarded}>
            <p class="notice">{texts.onlyForwarded}</p>
          </Show>
          <Show when={hasForm() && ["ready", "refreshing"].includes(item.state)}>
            <Show when={item.latest} fallback={<p>{texts.gone}</p>}>
              {(found) => <AbuseReportForm nara={nara} item={found()} />}
            </Show>
          </Show>
          <section class="stack">
            <h3>{useTexts("friendship").block}</h3>
            <p>{client.lacks("mailboxes") ? texts.blockHelpWithoutMailboxes : texts.blockHelp}</p>
            <BlockButton nara={nara} />
          </section>
        </>
      )}
    </Dialog>
  );
};

const AbuseReportForm = (props: { readonly nara: NamedKey; readonly item: ReportableItem }) => {
  const { client, drafts } = usePage();
  const texts = useTexts("moderation");
  const feedback = createFeedback();
  const draft = drafts.open({ kind: "report", subject: props.nara.key });
  const village = useViewTexts("closedVillage");
  const [isForKeepers, setForKeepers] = createSignal(false);
  const [isSent, setSent] = createSignal(false);
  const [evidence, setEvidence] = createSignal<Evidence>();
  const type = () => evidence()?.type ?? props.item.selection.type;
  const selection = (): AbuseReportSelection => {
    const chosen = evidence();
    return chosen
      ? { type: chosen.type === "letter" ? "letter" : "evidence", id: chosen.id }
      : props.item.selection;
  };
  const send = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (feedback.busy()) return;
    const comment = draft.text();
    const request = client.request("report", [
      props.nara,
      selection(),
      comment?.trim() ?? "",
      isForKeepers(),
    ]);
    if (setSent((await feedback.waitFor(request, texts.sending)).ok)) draft.settle(comment);
  };
  return (
    <form class="report-form" onSubmit={send}>
      <h3>{texts.titles[type()]}</h3>
      <Show when={isSent()}>
        {/* This notice replaces the focused submit button, so it takes over the focus. */}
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
        <Show
          when={props.item.selection.type === "profile" && findBlocked(client.view, props.nara.key)}
        >
          <EvidenceChoice naraKey={props.nara.key} chosen={evidence()} onChoose={setEvidence} />
        </Show>
        <Show when={client.view.closedVillage?.current}>
          <Toggle label={village.toKeepers} isOn={isForKeepers()} onChange={setForKeepers} />
        </Show>
        <p>{isForKeepers() ? village.keepersSee : texts.disclosures[type()]}</p>
        <label class="field">
          {texts.comment}
          <textarea
            rows="2"
            dir="auto"
            maxlength="1000"
            value={draft.text() ?? ""}
            onInput={({ currentTarget }) => draft.set(currentTarget.value || undefined)}
          />
        </label>
        <button type="submit" class="primary" aria-disabled={feedback.busy()}>
          {texts.send}
        </button>
        <Feedback feedback={feedback} />
      </Show>
    </form>
  );
};

/** Offers what a blocked nara wrote before the block. It is shown only after a tap. */
const EvidenceChoice = (props: {
  readonly naraKey: string;
  readonly chosen: Evidence | undefined;
  readonly onChoose: (evidence: Evidence | undefined) => void;
}) => {
  const { client } = usePage();
  const texts = useTexts("moderation");
  const dates = useTexts("dates");
  const [found] = createResource(() => client.request("listEvidence", [props.naraKey]));
  const items = () => (found.latest?.ok ? found.latest.value : []);
  return (
    <Show
      when={items().length > 0}
      fallback={found.latest?.ok === false && <p class="notice">{String(found.latest.error)}</p>}
    >
      <div class="group">
        <Fold title={texts.evidence}>
          <For each={[undefined, ...items()]}>
            {(item) => (
              <label class="evidence">
                <input
                  type="radio"
                  name="evidence"
                  checked={item === props.chosen}
                  onChange={() => props.onChoose(item)}
                />
                <span>
                  {item ? <bdi translate="no">{item.text}</bdi> : texts.onlyProfile}
                  {item && <small>{dates.dateAndTime(item.atMs)}</small>}
                </span>
              </label>
            )}
          </For>
        </Fold>
      </div>
    </Show>
  );
};
