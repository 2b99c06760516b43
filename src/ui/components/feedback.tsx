/**
 * Tracks the state of a command to the nara, and shows its progress, result or error beside the
 * button that sent it.
 */

import { createEffect, createSignal, Show } from "solid-js";
import type { ShownText } from "../../locales/phrase.ts";
import type { CommandInputs, CommandName, CommandResults } from "../../worker/protocol.ts";
import { explainError } from "../connection/connection-status.ts";
import type { NaraClient, ShownResult } from "../connection/nara-client.ts";
import { usePage } from "../context/page-context.ts";
import { Prose } from "./nara-name.tsx";

/** The reactive state that {@link Feedback} renders. */
export interface CommandFeedback {
  busy(): boolean;
  /** The progress, result or error to show, or "" for none. */
  text(): ShownText;
  hasFailed(): boolean;
  /**
   * Sets `busy` and shows `busyText` until the promise resolves. Then shows the error, if any,
   * and returns the result.
   */
  waitFor<Output>(
    pending: Promise<ShownResult<Output>>,
    busyText?: string,
  ): Promise<ShownResult<Output>>;
  /** Sends a command to the nara, and tracks it with `waitFor`. */
  request<Name extends CommandName>(
    name: Name,
    input: CommandInputs[Name],
    busyText?: string,
  ): Promise<ShownResult<CommandResults[Name]>>;
  /**
   * Runs a button's action, and shows the text that `textOf` returns for its result. Calls are
   * ignored while an earlier action is pending, so the button does not need to be disabled, which
   * would make it lose the focus.
   *
   * @returns the result, or undefined if the action failed or was ignored
   */
  send<Output>(
    execute: () => Promise<ShownResult<Output>>,
    textOf: (result: Output) => ShownText,
  ): Promise<Output | undefined>;
  /** Sends a command to the nara through `send`. */
  sendCommand<Name extends CommandName>(
    name: Name,
    input: CommandInputs[Name],
    textOf: (result: CommandResults[Name]) => ShownText,
  ): Promise<CommandResults[Name] | undefined>;
  /** Shows a text that is not an error. */
  show(shown: ShownText): void;
}

export const createFeedback = (): CommandFeedback => {
  const { catalogue, client } = usePage();
  return createFeedbackFor(client, (failed) => explainError(catalogue, failed, client));
};

/** @param explain returns the text to show for an error */
export const createFeedbackFor = (
  client: Pick<NaraClient, "request">,
  explain = (failed: ShownResult<unknown> & { ok: false }): ShownText => failed.error,
): CommandFeedback => {
  const [busy, setBusy] = createSignal(false);
  const [text, setText] = createSignal<ShownText>("");
  const [hasFailed, setFailed] = createSignal(false);
  const waitFor = async <Output,>(pending: Promise<ShownResult<Output>>, busyText = "") => {
    setBusy(true);
    setText(busyText);
    setFailed(false);
    const result = await pending;
    setBusy(false);
    setText(result.ok ? "" : explain(result));
    setFailed(!result.ok);
    return result;
  };
  const show = (shown: ShownText): void => {
    setFailed(false);
    setText(shown);
  };
  async function send<Output>(
    execute: () => Promise<ShownResult<Output>>,
    textOf: (result: Output) => ShownText,
  ) {
    if (busy()) return undefined;
    const result = await waitFor(execute());
    if (!result.ok) return undefined;
    show(textOf(result.value));
    return result.value;
  }
  return {
    busy,
    text,
    hasFailed,
    waitFor,
    request: <Name extends CommandName>(
      name: Name,
      input: CommandInputs[Name],
      busyText?: string,
    ) => waitFor(client.request(name, input), busyText),
    send,
    sendCommand: <Name extends CommandName>(
      name: Name,
      input: CommandInputs[Name],
      textOf: (result: CommandResults[Name]) => ShownText,
    ) => send(() => client.request(name, input), textOf),
    show,
  };
};

/** Shows the feedback text in a live region. */
export const Feedback = (props: { readonly feedback: CommandFeedback }) => {
  let line!: HTMLParagraphElement;
  createEffect(() => {
    if (props.feedback.text() !== "") line.scrollIntoView({ block: "nearest" });
  });
  return (
    <p class="feedback" classList={{ error: props.feedback.hasFailed() }} role="status" ref={line}>
      <Show when={props.feedback.text()}>
        <Prose boldNames text={props.feedback.text()} />
      </Show>
    </p>
  );
};

/** A {@link Feedback} that is rendered only after a failure, and otherwise takes no space. */
export const ErrorFeedback = (props: { readonly feedback: CommandFeedback }) => (
  <Show when={props.feedback.hasFailed()}>
    <Feedback feedback={props.feedback} />
  </Show>
);
