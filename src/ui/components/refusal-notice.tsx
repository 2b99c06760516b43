/** The notice that says why the server refuses the nara (docs/explanation/relay.md). */

import { Show } from "solid-js";
import { refusalOf } from "../connection/connection-status.ts";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";
import { LinkButton } from "../navigation/navigation.tsx";
import { createFeedback, ErrorFeedback } from "./feedback.tsx";

/**
 * Renders nothing unless the nara is refused.
 * @param props.onDismiss not offered for a taken name, because the notice holds the only remedy
 */
export const RefusalNotice = (props: { readonly onDismiss?: () => void }) => {
  const { client } = usePage();
  const texts = useTexts("notices");
  const feedback = createFeedback();
  return (
    <Show when={refusalOf(client)} keyed>
      {(refusal) => (
        <div class="notice" role="alert">
          <span>
            {texts.nameRefused[refusal].reason} {texts.nameRefused[refusal].outlook}
          </span>{" "}
          {refusal === "taken" ? (
            <LinkButton onClick={() => feedback.request("takeNextName", [])}>
              {texts.takeNextName}
            </LinkButton>
          ) : (
            props.onDismiss && <LinkButton onClick={props.onDismiss}>{texts.dismiss}</LinkButton>
          )}
          <ErrorFeedback feedback={feedback} />
        </div>
      )}
    </Show>
  );
};
