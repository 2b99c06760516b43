/** Form controls. Switches and lists apply at once, and then show what is really in effect. */

import {
  createSignal,
  createUniqueId,
  For,
  type JSX,
  onCleanup,
  onMount,
  type ParentProps,
  Show,
} from "solid-js";
import type { Manners } from "../../nara/identity/manners.ts";
import { clamp } from "../../shared/clamp.ts";
import type { SettingChange } from "../../worker/protocol.ts";
import { useTexts } from "../base/page-context.ts";
import { createAnswer } from "./answer.tsx";
import { guardClicks } from "./click-guard.ts";

/** Both functions resolve with false after an error, which `answer` shows. */
export function createSettingChanges() {
  const answer = createAnswer();
  return {
    answer,
    change: async (change: SettingChange) => (await answer.ask("changeSetting", [change])).ok,
    setPreferences: async (changes: Partial<Manners>) =>
      (await answer.ask("setPreferences", [changes])).ok,
  };
}

interface ToggleProps {
  readonly label: string;
  readonly meaning?: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => unknown;
}

export const Toggle = (props: ToggleProps) => (
  <label class="setting">
    <span>
      {props.label} <small>{props.meaning}</small>
    </span>
    <input
      type="checkbox"
      checked={props.isOn}
      onChange={async ({ currentTarget }) => {
        await props.onChange(currentTarget.checked);
        currentTarget.checked = props.isOn;
      }}
    />
  </label>
);

interface SelectProps<Value extends string> {
  readonly label: string;
  readonly values: readonly Value[];
  readonly labelOf: (value: Value) => string;
  readonly chosen: Value;
  /** "no" for a list of names. */
  readonly translate?: "no";
  readonly onChoose: (value: Value) => unknown;
}

export const Select = <Value extends string>(props: SelectProps<Value>) => (
  <label class="setting">
    <span>{props.label}</span>
    <select
      translate={props.translate}
      onChange={async ({ currentTarget }) => {
        await props.onChoose(currentTarget.value as Value);
        currentTarget.value = props.chosen;
      }}
    >
      <For each={props.values}>
        {(value) => (
          <option value={value} selected={value === props.chosen}>
            {props.labelOf(value)}
          </option>
        )}
      </For>
    </select>
  </label>
);

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
  readonly hint?: string;
  /** What is wrong with the value. It replaces the hint. */
  readonly trouble?: string | undefined;
  /** Buttons beside the field. */
  readonly children?: JSX.Element;
}

export const TextField = (props: TextFieldProps) => {
  const id = createUniqueId();
  return (
    <div class="field">
      <label for={id}>{props.label}</label>
      <div class="field-row">
        <input
          id={id}
          value={props.value}
          dir="auto"
          maxlength="2000"
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          aria-invalid={props.trouble !== undefined}
          aria-describedby={`${id}-help`}
          onInput={({ currentTarget }) => props.onInput(currentTarget.value)}
        />
        {props.children}
      </div>
      <p id={`${id}-help`} class="help" classList={{ trouble: !!props.trouble }} aria-live="polite">
        {props.trouble ?? props.hint}
      </p>
    </div>
  );
};

/** A row that opens. Its content exists only while it is open, so it may begin work when it appears. */
export const Fold = (props: ParentProps<{ readonly title: JSX.Element }>) => {
  const [isOpen, setOpen] = createSignal(false);
  return (
    <details class="fold" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{props.title}</summary>
      <Show when={isOpen()}>
        <div class="stack">{props.children}</div>
      </Show>
    </details>
  );
};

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

/** A few buttons of which exactly one is pressed. They choose what a view shows. */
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

interface GuardedButtonProps extends ParentProps {
  readonly isBusy: boolean;
  readonly onClick: () => void;
}

/** A button that accepts something important, and that no other website can make a person click. */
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

/**
 * A bar that shows a share. The number is always beside it, so it is hidden from screen readers.
 *
 * @param props.percent from 0 to 100. For 0, a thin line is shown.
 */
export const Bar = (props: { readonly percent: number }) => (
  <span class="bar-track" aria-hidden="true">
    {/* An attribute, because the page allows no inline styles. */}
    <svg aria-hidden="true">
      <rect width={`${clamp(props.percent, 2, 100)}%`} />
    </svg>
  </span>
);

interface ConfirmationProps {
  readonly warning: string;
  /** The label of the button that confirms. */
  readonly action: string;
  /** How it is aligned when it scrolls into view. */
  readonly block: ScrollLogicalPosition;
  readonly onConfirm: () => unknown;
  readonly onCancel: () => void;
}

/** Asks before a destructive action. */
export const Confirmation = (props: ConfirmationProps) => (
  <div class="found" ref={(box) => onMount(() => box.scrollIntoView({ block: props.block }))}>
    <p role="alert">{props.warning}</p>
    <div class="buttons">
      <button type="button" onClick={() => props.onCancel()}>
        {useTexts("common").cancel}
      </button>
      <button type="button" class="danger" onClick={() => props.onConfirm()}>
        {props.action}
      </button>
    </div>
  </div>
);
