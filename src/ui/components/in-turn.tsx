import { createSignal, type JSX, Show } from "solid-js";
import { usePage } from "../base/page-context.ts";
import { Part } from "./part.tsx";

interface InTurnProps {
  /** It belongs to what a person sees first. */
  readonly isFirst?: boolean;
  readonly fallback?: JSX.Element;
  readonly children: JSX.Element;
}

/** While the page starts, its children are built in a task of their own (start-queue.ts). They fail alone. */
export const InTurn = (props: InTurnProps) => {
  const [isBuilt, setBuilt] = createSignal(false);
  usePage().startQueue.add(props.isFirst ? "first" : "rest", () => setBuilt(true));
  return (
    <Show when={isBuilt()} fallback={props.fallback}>
      <Part>{props.children}</Part>
    </Show>
  );
};
