/**
 * Form controls. Toggles and selects submit a change immediately, and afterwards display the value
 * that is actually in effect. A control therefore reverts if its change fails.
 */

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
import { clamp } from "../../nara/base/clamp.ts";
import type { NaraPreferences } from "../../nara/identity/preferences.ts";
import type { SettingChange } from "../../worker/protocol.ts";
import { useTexts } from "../context/display-context.ts";
import { guardClicks } from "./click-guard.ts";
import { createFeedback } from "./feedback.tsx";

/**
 * Returns functions that change a setting or the nara's preferences. Both resolve with false on
 * failure, and report the error through `feedback`.
 */
export function createSettingChanges() {
  const feedback = createFeedback();
  return {
    feedback,
    change: async (change: SettingChange) => (await feedback.request("changeSetting", [change])).ok,
    setPreferences: async (changes: Partial<NaraPreferences>) =>
      (await feedback.request("setPreferences", [changes])).ok,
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
  /** Set to "no" for a list of names, which the browser must not translate. */
  readonly translate?: "no";
  /** Leaves the label to screen readers. */
  readonly isLabelHidden?: boolean;
  readonly onChoose: (value: Value) => unknown;
}

export const Select = <Value extends string>(props: SelectProps<Value>) => (
  <label class="setting">
    <span classList={{ hidden: props.isLabelHidden }}>{props.label}</span>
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
  readonly maxLength?: number;
  /** A validation error, which is shown instead of the hint. */
  readonly error?: string | undefined;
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
          maxlength={props.maxLength ?? 2000}
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          aria-invalid={props.error !== undefined}
          aria-describedby={`${id}-help`}
          onInput={({ currentTarget }) => props.onInput(currentTarget.value)}
        />
        {props.children}
      </div>
      <p id={`${id}-help`} class="help" classList={{ error: !!props.error }} aria-live="polite">
        {props.error ?? props.hint}
      </p>
    </div>
  );
};

/**
 * A collapsible section. Its children are mounted only while it is open, so they can start work on
 * mount.
 */
export const Fold = (
  props: ParentProps<{ readonly title: JSX.Element; readonly startsOpen?: boolean }>,
) => {
  const { startsOpen = false } = props;
  const [isOpen, setOpen] = createSignal(startsOpen);
  return (
    <details
      class="fold"
      open={startsOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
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
  /** The accessible name of the group. */
  readonly label: string;
  readonly options: readonly Segment<Value>[];
  readonly chosen: Value;
  readonly onChoose: (value: Value) => void;
}

/** A segmented control: a row of buttons of which exactly one is selected. */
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

/** A confirmation button that is protected against double-clickjacking (click-guard.ts). */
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
 * A bar that visualises a percentage. It is hidden from screen readers, because the number is
 * always shown beside it.
 *
 * @param props.percent from 0 to 100. For 0, a thin line is shown
 */
export const Bar = (props: { readonly percent: number }) => (
  <span class="bar-track" aria-hidden="true">
    {/* The width is an SVG attribute, because the content security policy forbids inline styles. */}
    <svg aria-hidden="true">
      <rect width={`${clamp(props.percent, 2, 100)}%`} />
    </svg>
  </span>
);

interface ConfirmationProps {
  readonly warning: string;
  /** The label of the confirm button. */
  readonly action: string;
  /** The vertical alignment for `scrollIntoView`. */
  readonly block: ScrollLogicalPosition;
  readonly onConfirm: () => unknown;
  readonly onCancel: () => void;
}

/** An inline prompt that asks the user to confirm a destructive action. */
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
