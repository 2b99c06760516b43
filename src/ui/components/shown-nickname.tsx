/** The nickname of a nara, in quotation marks, beside its name. Nothing if it has none. */
import { Show } from "solid-js";

export const ShownNickname = (props: { readonly nickname: string }) => (
  <Show when={props.nickname !== ""}>
    {" "}
    <span class="nickname">
      “<bdi>{props.nickname}</bdi>”
    </span>
  </Show>
);
