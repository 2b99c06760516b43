/**
 * Two ways to connect devices: to enter or scan the code of the other one, or to show it a code. Phones
 * have a camera, and computers are easier to scan, so the likely way comes first.
 */
import { type JSX, Show } from "solid-js";

interface EnterOrShowCodeProps {
  readonly enter: JSX.Element;
  readonly show: JSX.Element;
}

export const EnterOrShowCode = (props: EnterOrShowCodeProps) => (
  <Show
    when={matchMedia("(pointer: coarse)").matches}
    fallback={
      <>
        {props.show}
        <hr />
        {props.enter}
      </>
    }
  >
    {props.enter}
    <hr />
    {props.show}
  </Show>
);
