/** A button that accepts something important, and that no other website can make a person click. */
import { createSignal, type JSX, onCleanup } from "solid-js";
import { guardClicks } from "./click-guard.ts";

interface GuardedButtonProps {
  readonly isBusy: boolean;
  readonly onClick: () => void;
  readonly children: JSX.Element;
}

export const GuardedButton = (props: GuardedButtonProps) => {
  const [isReady, setReady] = createSignal(false);
  onCleanup(guardClicks(window, setReady));
  return (
    <button
      type="button"
      class="primary"
      disabled={props.isBusy}
      aria-disabled={!isReady()}
      onClick={() => isReady() && props.onClick()}
    >
      {props.children}
    </button>
  );
};
