/** Tells in a few lines what happened while the person was away. Shows nothing if that is unknown. */
import { createResource, For, Show } from "solid-js";
import { usePage, useTexts } from "../page-context.ts";
import { commonTexts } from "../texts/en/common.ts";
import { noticesTexts } from "../texts/en/notices.ts";
import { Link } from "../views/navigation.tsx";

/** The nara learns it from its neighbours, so the page asks again and again at first. */
const askEveryMs = 5000;
const askForMs = 90_000;
const neighbours = { view: "neighbours" } as const;

export const WhileAway = () => {
  const { client, now, absence } = usePage();
  const texts = useTexts(noticesTexts);
  const common = useTexts(commonTexts);
  const [latest, setLatest] = absence;
  const returnedMsAgo = (): number => now() - (latest()?.returnedAtMs ?? 0);
  /** Changes when the page must ask again. */
  const questionAtMs = (): number | undefined => {
    const present = latest();
    const passedMs = Math.min(askForMs, Math.max(0, returnedMsAgo()));
    return present && present.returnedAtMs + Math.floor(passedMs / askEveryMs) * askEveryMs;
  };
  const [lines] = createResource(questionAtMs, async () => {
    const answer = await client.ask("while-away", { hidden: latest()?.hidden ?? null });
    if (!answer.ok) return null;
    const isLastQuestion = returnedMsAgo() >= askForMs;
    if (answer.value === null || (answer.value.length === 0 && isLastQuestion)) {
      setLatest(undefined);
    }
    return answer.value;
  });
  const close = (): void => {
    setLatest(undefined);
    void client.ask("while-away-read", {});
  };
  return (
    <Show when={latest() && lines.latest?.length ? lines.latest : undefined}>
      {(known) => (
        <aside class="note while-away" aria-labelledby="while-away-title">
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
                    : <q>{detail}</q>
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
