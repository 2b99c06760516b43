/** A notice that says why the server refuses the nara's name, or that the nara has a new one. */

import { createSignal, Match, Switch } from "solid-js";
import { createFeedback, ErrorFeedback } from "../../components/feedback.tsx";
import { RefusalNotice } from "../../components/refusal-notice.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { LinkButton } from "../../navigation/navigation.tsx";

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
    <Switch>
      <Match when={shownRefusal()}>
        <RefusalNotice onDismiss={() => setDismissed(shownRefusal())} />
      </Match>
      <Match when={client.view.ownName.formerName}>
        {(formerName) => (
          <div class="notice" role="alert">
            <span>{texts.renamed(formerName(), client.view.me.name)}</span>{" "}
            <LinkButton onClick={() => feedback.request("dismissFormerName", [])}>
              {texts.dismiss}
            </LinkButton>
            <ErrorFeedback feedback={feedback} />
          </div>
        )}
      </Match>
    </Switch>
  );
};
