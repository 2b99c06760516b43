/** Welcomes a person who returns, and tells in a few lines what happened in the meantime. */

import { createEffect, createMemo, createResource, For, onCleanup, Show } from "solid-js";
import { trendNameOf } from "../../../../worker/protocol.ts";
import { Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { NamesIn } from "../../../components/nara-name.tsx";
import { hasHeardAll, idsBefore } from "./has-heard-all.ts";
import {
  myTrendLines,
  type NoteLine,
  newTrendLines,
  postcardLines,
  rememberedLine,
} from "./note-lines.ts";
import { withNewLines } from "./with-new-lines.ts";
import "./last-visit.css";

/** What the note tells about one absence. */
interface AwayNote {
  readonly returnedAtMs: number | undefined;
  readonly lines: readonly NoteLine[];
  /** No more news was expected when the lines were read. */
  readonly isComplete: boolean;
}

export const WhileAway = () => {
  const page = usePage();
  const { client, now } = page;
  const texts = useTexts("notices");
  const jokes = useTexts("jokes");
  const [absence, setAbsence] = page.absence;
  const expectsNoMoreNews = createMemo(() => {
    const last = absence();
    return last !== undefined && hasHeardAll(last, client.view.mesh, now());
  });
  /** Changes when the nara may know more: neighbours have told it what it missed. */
  const refetchKey = createMemo((): string | undefined => {
    const { caughtUpAtMs, lastRecovery } = client.view.mesh;
    const returnedAtMs = absence()?.returnedAtMs;
    if (returnedAtMs === undefined) return undefined;
    const told = idsBefore(client.view.timeline, returnedAtMs);
    return [returnedAtMs, caughtUpAtMs, lastRecovery?.endedAtMs, expectsNoMoreNews(), told].join();
  });
  const trendsBefore = async (): Promise<readonly (string | undefined)[]> => {
    const beforeHiding = absence()?.trendsBefore;
    if (beforeHiding !== undefined) return beforeHiding;
    const visit = await client.ask("last-visit", {});
    return (visit.ok && visit.value?.neighbours.map(({ trend }) => trend)) || [];
  };
  /** What the page sees itself. */
  const seenLines = async (): Promise<readonly NoteLine[]> => {
    const { me, neighbours, postcards } = client.view;
    // A nara only carries postcards while a page is open.
    const { fromMs = 0, toMs = 0 } = absence()?.hidden ?? {};
    const cards = postcards.carriedCards.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
    const before = await trendsBefore();
    const inOtherStyles = neighbours.filter(({ trend }) => trend !== trendNameOf(me.name));
    return [
      ...myTrendLines(texts, neighbours, before, me.name),
      ...newTrendLines(texts, inOtherStyles, before),
      ...postcardLines(texts, cards, me.name),
    ];
  };
  const [note] = createResource<AwayNote | undefined, string>(
    refetchKey,
    async (_, { value: before }) => {
      const returnedAtMs = absence()?.returnedAtMs;
      // A late answer must not make the note disappear again.
      const isSameReturn = before?.returnedAtMs === returnedAtMs;
      const isComplete = expectsNoMoreNews() || (isSameReturn && before?.isComplete === true);
      const answer = await client.ask("while-away", { hidden: absence()?.hidden ?? null });
      if (!answer.ok) return before;
      if (answer.value === null) {
        setAbsence(undefined);
        return undefined;
      }
      const shown = isSameReturn ? (before?.lines ?? []) : [];
      const remembered = answer.value.map((line) => rememberedLine(jokes, line));
      return {
        returnedAtMs,
        isComplete,
        lines: withNewLines(shown, [...(await seenLines()), ...remembered]),
      };
    },
    { initialValue: undefined },
  );
  const isReturn = (): boolean =>
    note.latest !== undefined && note.latest.returnedAtMs === absence()?.returnedAtMs;
  const isListening = (): boolean =>
    note.latest?.isComplete === false && client.view.plaza.state !== "offline";
  /** Undefined while there is no note. Without neighbours, nobody could have told any news. */
  const lines = (): readonly NoteLine[] | undefined => {
    const known = note.latest;
    if (known === undefined || !isReturn()) return undefined;
    const isQuiet = known.isComplete && client.view.neighbours.length > 0;
    return known.lines.length > 0 || isQuiet || isListening() ? known.lines : undefined;
  };
  // Shrink the landscape before the first scene starts. Speech bubbles do not move when its height changes.
  createEffect(() => {
    const wasHidden = Boolean(absence()?.hidden);
    document.documentElement.toggleAttribute("data-returned", wasHidden || lines() !== undefined);
  });
  onCleanup(() => document.documentElement.removeAttribute("data-returned"));
  const close = (): void => {
    setAbsence(undefined);
    void client.ask("while-away-read", {});
  };
  return (
    <Show when={lines()}>
      {(known) => (
        <aside class="note while-away" aria-labelledby="while-away-title">
          <h2 id="while-away-title">{texts.whileAway}</h2>
          <ul>
            <For
              each={known()}
              fallback={
                <Show when={!isListening()}>
                  <li>{texts.noNewsWhileAway}</li>
                </Show>
              }
            >
              {({ link, icon, text, quote }) => (
                <li>
                  <Link {...link}>
                    <span class="away-icon" aria-hidden="true">
                      {icon}
                    </span>
                    <span>
                      <NamesIn text={text} />
                      <Show when={quote !== ""}>
                        : <q dir="auto">{quote}</q>
                      </Show>
                    </span>
                  </Link>
                </li>
              )}
            </For>
          </ul>
          <Show when={isListening() && !known().some(({ topic }) => topic === "me")}>
            <p class="soft">{texts.listeningForNews}</p>
          </Show>
          <button type="button" onClick={close}>
            {texts.closeWhileAway}
          </button>
        </aside>
      )}
    </Show>
  );
};
