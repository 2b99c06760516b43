/** The controls that perform actions: a plain button, and popovers for actions with a parameter. */
import { createSignal, createUniqueId, For, type JSX } from "solid-js";
import type { LabAction } from "../../../lab/contract/script.ts";
import { type LabTexts, useLab } from "../base/lab-context.ts";

type ActionTexts = LabTexts["page"]["actions"];

export const ActionButton = (props: {
  readonly action: LabAction & { type: keyof ActionTexts };
  readonly isDisabled?: boolean;
}) => {
  const { act, texts } = useLab();
  const wording = () => texts.page.actions[props.action.type];
  return (
    <button
      type="button"
      title={wording().help}
      aria-disabled={props.isDisabled}
      bool:data-repeats={props.action.type === "add"}
      onClick={() => props.isDisabled || act(props.action)}
    >
      {wording().label}
    </button>
  );
};

interface ActionMenuProps {
  readonly name: keyof ActionTexts;
  /** The current setting, which the button shows. */
  readonly value?: string;
  /** `submit` performs an action, and closes the menu. */
  readonly children: (submit: (action: LabAction) => void) => JSX.Element;
}

/** Explains an action and asks for its parameter. It has no form, which an iframe may forbid. */
export const ActionMenu = (props: ActionMenuProps) => {
  const { act, texts } = useLab();
  const { label, help } = texts.page.actions[props.name];
  const id = createUniqueId();
  // Not all browsers support CSS anchor positioning.
  const [anchor, setAnchor] = createSignal(new DOMRect());
  const submit = (action: LabAction): void => {
    document.getElementById(id)?.hidePopover();
    act(action);
  };
  return (
    <>
      <button
        type="button"
        popovertarget={id}
        onClick={({ currentTarget }) => setAnchor(currentTarget.getBoundingClientRect())}
      >
        {props.value ? `${label}: ${props.value}` : `${label}…`}
      </button>
      <fieldset
        id={id}
        class="lab-menu"
        popover="auto"
        aria-label={label}
        data-side={anchor().y > innerHeight / 2 ? "above" : "below"}
        style={{ "--x": `${anchor().x}px`, "--y": `${anchor().y}px` }}
      >
        <p>{help}</p>
        {props.children(submit)}
      </fieldset>
    </>
  );
};

interface ChoiceMenuProps<Choice> extends Pick<ActionMenuProps, "name"> {
  readonly choices: readonly Choice[];
  readonly current?: Choice;
  readonly format: (choice: Choice) => string;
  readonly toAction: (choice: Choice) => LabAction;
}

/** A menu with one button for each choice. Unlike a select, it does not act on every arrow key. */
export const ChoiceMenu = <Choice,>(props: ChoiceMenuProps<Choice>) => (
  <ActionMenu
    name={props.name}
    value={props.current === undefined ? "" : props.format(props.current)}
  >
    {(submit) => (
      <For each={props.choices}>
        {(choice) => (
          <button type="button" onClick={() => submit(props.toAction(choice))}>
            {props.format(choice)}
          </button>
        )}
      </For>
    )}
  </ActionMenu>
);
