/** The form to write a postcard. It looks like the front of a postcard. */

import { useLocation } from "@solidjs/router";
import { createEffect, createMemo, createSignal, For, on, onCleanup } from "solid-js";
import { postcardLimit } from "../../../worker/protocol.ts";
import { useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature.tsx";
import { createJustFocused, excessOf, lengthOf, messageError, sharedText } from "./draft.ts";

export const PostcardForm = () => {
  const { client, names, postcardDraft } = usePage();
  const texts = useTexts("postcards");
  const { replace } = useViews();
  const address = useLocation();
  const shared = sharedText(address.search);
  const [message, setMessage] = postcardDraft;
  if (shared !== "") setMessage(shared);
  // Any website can fill in the form, so a person must have seen it before it is sent.
  const isTooEarly = shared === "" ? () => false : createJustFocused(window);
  // Shared text must be seen with its delay each time.
  onCleanup(() => message() === shared && setMessage(""));
  const [hasTriedToSend, setHasTriedToSend] = createSignal(false);
  const answer = createAnswer();
  const { failedPostcard } = useTexts("notices");
  // The list of such postcards may be below the edge of the screen.
  const hasFailed = createMemo(() => client.view.outbox.some(({ state }) => state === "failed"));
  createEffect(on(hasFailed, (failed) => answer.show(failed ? failedPostcard : "")));
  const isTooLong = (): boolean => excessOf(message()) > 0;
  const trouble = (): string | undefined =>
    hasTriedToSend() || isTooLong() ? messageError(texts, message()) : undefined;

  const hint = (): string => {
    const { view } = client;
    const cannotReturn = view.mesh.address === "" && view.plaza.state === "open";
    return cannotReturn ? texts.cannotReturn : texts.everybodyReads;
  };

  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    setHasTriedToSend(true);
    if (messageError(texts, message()) !== undefined || answer.busy()) return;
    const written = message();
    const result = await answer.waitFor(client.ask("queuePostcard", [written]));
    if (!result.ok) return;
    if (message() === written) setMessage("");
    setHasTriedToSend(false);
    // Else the shared text would be there again when the page is loaded again.
    if (address.search !== "") replace("post");
    answer.show(texts.accepted);
  };

  return (
    <form class="postcard-form" onSubmit={submit} novalidate>
      <div class="postcard">
        <div class="postcard-field">
          <label for="postcard-message">{texts.message}</label>
          <textarea
            translate="no"
            id="postcard-message"
            rows="4"
            dir="auto"
            value={message()}
            placeholder={texts.messagePlaceholder}
            aria-invalid={trouble() !== undefined}
            aria-describedby="postcard-help"
            onInput={({ currentTarget }) => setMessage(currentTarget.value)}
          />
        </div>
        <span class="card-stamp">
          <Creature looks={client.view.me} />
        </span>
        <p class="postcard-address">
          <For each={texts.address}>{(line) => <span>{line}</span>}</For>
          <bdi translate="no">{names.shownName(client.view.me.name)}</bdi>
        </p>
      </div>
      <div class="postcard-actions">
        <p
          id="postcard-help"
          class="help"
          classList={{ trouble: trouble() !== undefined }}
          aria-live="polite"
        >
          {trouble() ?? hint()}
        </p>
        <span class="postcard-length" classList={{ over: isTooLong() }}>
          {lengthOf(message())}
          <span class="hidden">{texts.lengthSlash}</span>
          <span aria-hidden="true">/</span>
          {postcardLimit.characters}
        </span>
        <button type="submit" class="primary" disabled={answer.busy() || isTooEarly()}>
          {answer.busy() ? texts.sending : texts.send}
        </button>
      </div>
      <Answer answer={answer} />
    </form>
  );
};
