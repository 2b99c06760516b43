/** A short text that a person should notice, with a picture beside it. */
import type { JSX } from "solid-js";

export const Notice = (props: { readonly icon: string; readonly children: JSX.Element }) => (
  <p class="notice">
    <span class="notice-icon" aria-hidden="true">
      {props.icon}
    </span>
    <span>{props.children}</span>
  </p>
);
