/** Tells in a few lines what happened while the person was away. Shows nothing if that is unknown. */
import { createResource, For, Show } from "solid-js";
import { usePage, useTexts } from "../page-context.ts";
import { jokeTexts } from "../texts/en/jokes.ts";
import { noticesTexts } from "../texts/en/notices.ts";
import { Link } from "../views/navigation.tsx";
import { fashionLines, type NoteLine, postcardLines, rememberedLine } from "./note-lines.ts";
import { withNewLines } from "./with-new-lines.ts";
import "./last-visit.css";

/** The nara learns it from its neighbours, so the page asks again and again at first. */
const askEveryMs = 5000;
const askForMs = 90_000;

/** What the card tells about one absence. */
interface Told {
  readonly returnedAtMs: number | undefined;
  readonly lines: readonly NoteLine[];
}

export const WhileAway = () => {
  const { client, now, absence } = usePage();
  const texts = useTexts(noticesTexts);
  const jokes = useTexts(jokeTexts);
  const [latest, setLatest] = absence;
  const returnedMsAgo = (): number => now() - (latest()?.returnedAtMs ?? 0);
  /** Changes when the page must ask again. */
  const questionAtMs = (): number | undefined => {
    const present = latest();
    const passedMs = Math.min(askForMs, Math.max(0, returnedMsAgo()));
    return present && present.returnedAtMs + Math.floor(passedMs / askEveryMs) * askEveryMs;
  };
  const trendsBefore = async (): Promise<readonly (string | undefined)[]> => {
    const beforeHiding = latest()?.trendsBefore;
    if (beforeHiding !== undefined) return beforeHiding;
    const visit = await client.ask("last-visit", {});
    return (visit.ok && visit.value?.neighbours.map(({ trend }) => trend)) || [];
  };
  /** What the page sees itself. */
  const seenLines = async (): Promise<readonly NoteLine[]> => {
    const { me, neighbours, postcards } = client.view;
    const sinceMs = latest()?.hidden?.fromMs ?? me.lastStartAtMs;
    const cards = postcards.carriedCards.filter(({ atMs }) => atMs >= sinceMs);
    return [
      ...fashionLines(texts, neighbours, await trendsBefore()),
      ...postcardLines(texts, cards, me.name),
    ];
  };
  const [told] = createResource<Told, number>(questionAtMs, async (_, { value: before }) => {
    const returnedAtMs = latest()?.returnedAtMs;
    const shown = before?.returnedAtMs === returnedAtMs ? (before?.lines ?? []) : [];
    const answer = await client.ask("while-away", { hidden: latest()?.hidden ?? null });
    if (!answer.ok) return { returnedAtMs, lines: shown };
    const remembered = answer.value?.map((line) => rememberedLine(jokes, line));
    const lines = remembered ? withNewLines(shown, [...(await seenLines()), ...remembered]) : [];
    const isLastQuestion = returnedMsAgo() >= askForMs;
    if (remembered === undefined || (lines.length === 0 && isLastQuestion)) setLatest(undefined);
    // Passing strangers alone do not open the note while better news may still arrive.
    const isTooEarly = lines[0]?.topic === "passing" && !isLastQuestion;
    return { returnedAtMs, lines: isTooEarly ? [] : lines };
  });
  const close = (): void => {
    setLatest(undefined);
    void client.ask("while-away-read", {});
  };
  return (
    <Show when={latest() && told.latest?.lines.length ? told.latest.lines : undefined}>
      {(known) => (
        <aside class="note while-away" aria-labelledby="while-away-title">
          <h2 id="while-away-title">{texts.whileAway}</h2>
          <ul>
            <For each={known()}>
              {({ link, icon, text, quote }) => (
                <li>
                  <Link {...link}>
                    <span class="away-icon" aria-hidden="true">
                      {icon}
                    </span>
                    <span>
                      <bdi>{text}</bdi>
                      <Show when={quote !== ""}>
                        : <q dir="auto">{quote}</q>
                      </Show>
                    </span>
                  </Link>
                </li>
              )}
            </For>
          </ul>
          <button type="button" onClick={close}>
            {texts.closeWhileAway}
          </button>
        </aside>
      )}
    </Show>
  );
};
