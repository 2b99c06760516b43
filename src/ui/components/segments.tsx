/** A few buttons of which exactly one is pressed. They choose what a view shows. */
import { For } from "solid-js";

interface Segment<Value extends string> {
  readonly value: Value;
  readonly label: string;
}

interface SegmentsProps<Value extends string> {
  /** For screen readers. */
  readonly label: string;
  readonly options: readonly Segment<Value>[];
  readonly chosen: Value;
  readonly onChoose: (value: Value) => void;
}

export const Segments = <Value extends string>(props: SegmentsProps<Value>) => (
  <fieldset class="segments">
    <legend class="hidden">{props.label}</legend>
    <For each={props.options}>
      {({ value, label }) => (
        <button
          type="button"
          aria-pressed={props.chosen === value}
          onClick={() => props.onChoose(value)}
        >
          {label}
        </button>
      )}
    </For>
  </fieldset>
);
