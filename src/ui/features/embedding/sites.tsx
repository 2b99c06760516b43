/** The list of the sites on which the user shows their own nara (docs/how-to/embedding.md). */

import { createSignal, For, Show } from "solid-js";
import { sites as en } from "../../../locales/en/sites.ts";
import { sites as es } from "../../../locales/es/sites.ts";
import { parseSite, type SiteError } from "../../../shared/sites.ts";
import { createFeedback, ErrorFeedback } from "../../components/feedback.tsx";
import { hiddenWords } from "../../components/nara-name.tsx";
import { usePage } from "../../context/page-context.ts";
import "./sites.css";

export const Sites = () => {
  const { client, catalogue, drafts } = usePage();
  const texts = { en, es }[catalogue.language];
  const feedback = createFeedback();
  const [refusal, setRefusal] = createSignal<SiteError>();
  const [hasChanged, setChanged] = createSignal(false);
  const draft = drafts.open({ kind: "site" });
  let heading!: HTMLElement;
  const add = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const typed = draft.text() ?? "";
    const parsed = parseSite(typed);
    setRefusal(parsed.ok ? undefined : parsed.error);
    feedback.show("");
    if (!parsed.ok) return;
    const added = await feedback.request("addSite", [parsed.value]);
    if (added.ok) draft.settle(typed);
  };
  const remove = async (id: string): Promise<void> => {
    setChanged(true);
    // The button is about to disappear, and would take the focus with it.
    heading.focus();
    await feedback.request("removeSite", [id]);
  };
  return (
    <form class="field sites" onSubmit={add} noValidate>
      <label for="embed-site" tabIndex={-1} ref={(element) => (heading = element)}>
        {texts.label}
      </label>
      <p class="help" id="embed-site-help">
        {texts.help}
      </p>
      <div class="field-row">
        <input
          id="embed-site"
          value={draft.text() ?? ""}
          dir="ltr"
          inputMode="url"
          autocapitalize="none"
          autocomplete="off"
          spellcheck={false}
          placeholder="blog.example"
          aria-describedby="embed-site-help"
          aria-invalid={refusal() !== undefined}
          onInput={({ currentTarget }) => {
            draft.set(currentTarget.value || undefined);
            setRefusal(undefined);
          }}
        />
        <button type="submit">{texts.add}</button>
      </div>
      <Show when={refusal()}>
        {(cause) => (
          <p class="feedback error" role="alert">
            {texts.refusals[cause()]}
          </p>
        )}
      </Show>
      <ErrorFeedback feedback={feedback} />
      <ul>
        <For each={client.view.sites.all}>
          {(listing) => (
            <li>
              <bdi translate="no">{listing.site}</bdi>
              <button type="button" onClick={({ detail }) => detail > 1 || remove(listing.id)}>
                {texts.remove}
                {hiddenWords(` ${listing.site}`)}
              </button>
            </li>
          )}
        </For>
      </ul>
      <Show when={client.view.sites.all.length > 0}>
        <label class="setting">
          <span>{texts.showNickname}</span>
          <input
            type="checkbox"
            checked={client.view.sites.showsNickname}
            onChange={({ currentTarget }) =>
              feedback.request("showNicknameOnSites", [currentTarget.checked])
            }
          />
        </label>
      </Show>
      <p class="help" role="status">
        {(client.view.sites.all.length > 0 || hasChanged()) &&
          texts.states[client.view.sites.state]}
      </p>
    </form>
  );
};
