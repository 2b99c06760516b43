/** A notice that says why the server refuses the nara's name, or that the nara has a new one. */

import { createSignal, Match, Show, Switch } from "solid-js";
import { LinkButton } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { createFeedback, Feedback } from "../../components/feedback.tsx";

export const NameNotice = () => {
  const { client } = usePage();
  const texts = useTexts("notices");
  const feedback = createFeedback();
  const [dismissed, setDismissed] = createSignal<string>();
  const shownRefusal = () => {
    const { refusal } = client.view.ownName;
    return refusal === dismissed() ? undefined : refusal;
  };
  return (
    <Show when={shownRefusal() ?? client.view.ownName.formerName}>
      <div class="notice" role="alert">
        <Switch>
          <Match when={shownRefusal()}>
            {(refusal) => (
              <>
                <span>{texts.nameRefused[refusal()]}</span>{" "}
                <Show when={refusal() === "taken"}>
                  <LinkButton onClick={() => feedback.request("takeNextName", [])}>
                    {texts.takeNextName}
                  </LinkButton>{" "}
                </Show>
                <LinkButton onClick={() => setDismissed(refusal())}>{texts.dismiss}</LinkButton>
              </>
            )}
          </Match>
          <Match when={client.view.ownName.formerName}>
            {(formerName) => (
              <>
                <span>{texts.renamed(formerName(), client.view.me.name)}</span>{" "}
                <LinkButton onClick={() => feedback.request("dismissFormerName", [])}>
                  {texts.dismiss}
                </LinkButton>
              </>
            )}
          </Match>
        </Switch>
        <Show when={feedback.text()}>
          <Feedback feedback={feedback} />
        </Show>
      </div>
    </Show>
  );
};
