import { Show } from "solid-js";
import type { NaraCard } from "../../../nara/view/view.ts";
import { shortName } from "../../../shared/short-name.ts";

/** The name of a nara that mine may not have met. Nicknames and short names are not unique, so the full name follows. */
export const CardName = (props: { readonly card: NaraCard }) => {
  const label = (): string => props.card.nickname || shortName(props.card.name);
  return (
    <span class="card-name">
      <bdi translate="no" class="nara-name person">
        {label()}
      </bdi>
      <Show when={label() !== props.card.name}>
        {" "}
        <bdi translate="no" class="real-name">
          {props.card.name}
        </bdi>
      </Show>
    </span>
  );
};
