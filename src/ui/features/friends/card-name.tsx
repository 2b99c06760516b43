import { Show } from "solid-js";
import type { NaraCard } from "../../../nara/view/view.ts";

/** The name of a nara that mine may not have met. Anybody can choose any nickname, so the real name follows. */
export const CardName = (props: { readonly card: NaraCard }) => (
  <span class="card-name">
    <bdi translate="no" class="nara-name person">
      {props.card.nickname || props.card.name}
    </bdi>
    <Show when={props.card.nickname}>
      {" "}
      <bdi translate="no" class="real-name">
        {props.card.name}
      </bdi>
    </Show>
  </span>
);
