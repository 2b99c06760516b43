/** A radio button or a checkbox, with its label. */
import type { JSX } from "solid-js";

interface ChoiceProps {
  /** Name of the group of radio buttons; undefined for a checkbox. */
  readonly group?: string;
  readonly chosen: boolean;
  readonly onChoose: (chosen: boolean) => void;
  readonly children: JSX.Element;
}

export const Choice = (props: ChoiceProps) => (
  <label class="choice">
    <input
      type={props.group === undefined ? "checkbox" : "radio"}
      name={props.group}
      checked={props.chosen}
      onChange={({ currentTarget }) => props.onChoose(currentTarget.checked)}
    />
    <span>{props.children}</span>
  </label>
);
