/** Tells in a few lines what happened while the person was away. Shows nothing if that is unknown. */
import { createResource, For, onMount, Show } from "solid-js";
import type { AwayLine } from "../../nara/view/view.ts";
import { usePage, useTexts } from "../page-context.ts";
import { commonTexts } from "../texts/en/common.ts";
import { jokeTexts } from "../texts/en/jokes.ts";
import { noticesTexts } from "../texts/en/notices.ts";
import { Link } from "../views/navigation.tsx";
import { withJoke } from "../with-joke.ts";
import { withNewLines } from "./with-new-lines.ts";
import "./last-visit.css";

/** The nara learns it from its neighbours, so the page asks again and again at first. */
const askEveryMs = 5000;
const askForMs = 90_000;
const neighbours = { view: "neighbours" } as const;

/** What the card tells about one absence. */
interface Told {
  readonly returnedAtMs: number | undefined;
  readonly lines: readonly AwayLine[];
}

export const WhileAway = () => {
  const { client, now, absence, reducedMotion } = usePage();
  const texts = useTexts(noticesTexts);
  const jokes = useTexts(jokeTexts);
  const common = useTexts(commonTexts);
  const [latest, setLatest] = absence;
  const returnedMsAgo = (): number => now() - (latest()?.returnedAtMs ?? 0);
  /** Changes when the page must ask again. */
  const questionAtMs = (): number | undefined => {
    const present = latest();
    const passedMs = Math.min(askForMs, Math.max(0, returnedMsAgo()));
    return present && present.returnedAtMs + Math.floor(passedMs / askEveryMs) * askEveryMs;
  };
  const [told] = createResource<Told, number>(questionAtMs, async (_, { value: before }) => {
    const returnedAtMs = latest()?.returnedAtMs;
    const shown = before?.returnedAtMs === returnedAtMs ? (before?.lines ?? []) : [];
    const answer = await client.ask("while-away", { hidden: latest()?.hidden ?? null });
    if (!answer.ok) return { returnedAtMs, lines: shown };
    const lines = withNewLines(shown, answer.value ?? []);
    const isLastQuestion = returnedMsAgo() >= askForMs;
    if (answer.value === null || (lines.length === 0 && isLastQuestion)) {
      setLatest(undefined);
    }
    return { returnedAtMs, lines };
  });
  /** Its place is at the lower edge of the screen. A person that has scrolled is not disturbed. */
  const bringIntoView = (card: HTMLElement): void =>
    onMount(() => {
      if (window.scrollY > 0) return;
      card.scrollIntoView({ block: "nearest", behavior: reducedMotion ? "auto" : "smooth" });
    });
  const close = (): void => {
    setLatest(undefined);
    void client.ask("while-away-read", {});
  };
  return (
    <Show when={latest() && told.latest?.lines.length ? told.latest.lines : undefined}>
      {(known) => (
        <aside class="note while-away" aria-labelledby="while-away-title" ref={bringIntoView}>
          <h2 id="while-away-title">{texts.whileAway}</h2>
          <ul>
            <For each={known()}>
              {({ eventId, naraCount, icon, text, detail, atMs }) => (
                <li>
                  <span aria-hidden="true">{icon}</span>{" "}
                  {/* A line about several naras has no event of its own. */}
                  <Link {...(naraCount > 1 ? neighbours : { view: "event", subject: eventId })}>
                    <bdi>{text}</bdi>
                  </Link>
                  <Show when={detail !== ""}>
                    : <q>{withJoke(jokes, { action: "tease", detail })}</q>
                  </Show>{" "}
                  <span class="soft">{common.timeAgo(now(), atMs)}</span>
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
