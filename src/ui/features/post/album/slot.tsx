/** The parts of an album page: a section with a grid of slots. */
import { createSignal, type JSX, Show } from "solid-js";

export const AlbumSection = (props: {
  readonly title: string;
  readonly count: string;
  readonly children: JSX.Element;
}) => (
  <section class="album-section">
    <h3>
      {props.title} <small>{props.count}</small>
    </h3>
    {props.children}
  </section>
);

/** A thumbnail that expands to a whole row. Its children are rendered only while it is open. */
export const Slot = (props: {
  readonly title: JSX.Element;
  readonly thumbnail: JSX.Element;
  readonly children: JSX.Element;
}) => {
  const [isOpen, setOpen] = createSignal(false);
  const onToggle = ({ currentTarget }: { currentTarget: HTMLDetailsElement }): void => {
    setOpen(currentTarget.open);
    if (currentTarget.open) currentTarget.scrollIntoView({ block: "nearest" });
  };
  return (
    <li class="slot">
      <details name="album" onToggle={onToggle}>
        <summary>
          <Show when={isOpen()} fallback={props.thumbnail}>
            {props.title}
          </Show>
        </summary>
        <Show when={isOpen()}>{props.children}</Show>
      </details>
    </li>
  );
};

export const EmptySlot = (props: { readonly children: JSX.Element }) => (
  <li class="slot empty-slot">{props.children}</li>
);
