/** Shows the answer to a command beside the button that sent it. */

import { createEffect, createSignal, Show } from "solid-js";
import type { Outcome } from "../../nara/base/outcome.ts";
import type { CommandInputs, CommandName, CommandResults } from "../../worker/protocol.ts";
import { usePage } from "../base/page-context.ts";
import { NamesIn } from "./nara-name.tsx";

export type CommandAnswer = ReturnType<typeof createAnswer>;

export const createAnswer = () => {
  const { client } = usePage();
  const [busy, setBusy] = createSignal(false);
  const [text, setText] = createSignal("");
  const [refused, setRefused] = createSignal(false);
  const waitFor = async <Result,>(answer: Promise<Outcome<Result>>, busyText = "") => {
    setBusy(true);
    setText(busyText);
    setRefused(false);
    const result = await answer;
    setBusy(false);
    setText(result.ok ? "" : result.refusal);
    setRefused(!result.ok);
    return result;
  };
  const show = (shown: string): void => {
    setRefused(false);
    setText(shown);
  };
  /**
   * Sends the command of a button, and shows what `textOf` says about the result. Does nothing while the
   * answer to an earlier command is missing: the button is not disabled meanwhile, because a disabled
   * button loses the focus.
   *
   * @returns undefined without a result
   */
  async function send<Result>(
    ask: () => Promise<Outcome<Result>>,
    textOf: (result: Result) => string,
  ) {
    if (busy()) return undefined;
    const result = await waitFor(ask());
    if (!result.ok) return undefined;
    show(textOf(result.value));
    return result.value;
  }
  return {
    busy,
    text,
    refused,
    /** Is busy and shows `busyText` until the answer arrives. Shows the answer if it is a refusal. */
    waitFor,
    /** Sends a command to the nara, and waits for its answer as `waitFor` does. */
    ask: <Name extends CommandName>(name: Name, input: CommandInputs[Name], busyText?: string) =>
      waitFor(client.ask(name, input), busyText),
    send,
    /** Like `send`, for a command of the nara. */
    sendCommand: <Name extends CommandName>(
      name: Name,
      input: CommandInputs[Name],
      textOf: (result: CommandResults[Name]) => string,
    ) => send(() => client.ask(name, input), textOf),
    show,
  };
};

/** @param props.about a nara that the answer may name. It is shown by its nickname. */
export const Answer = (props: { readonly answer: CommandAnswer; readonly about?: string }) => {
  let line!: HTMLParagraphElement;
  createEffect(() => {
    if (props.answer.text() !== "") line.scrollIntoView({ block: "nearest" });
  });
  return (
    <p class="answer" classList={{ trouble: props.answer.refused() }} role="status" ref={line}>
      <Show when={props.about && props.answer.text()} fallback={props.answer.text()}>
        <NamesIn text={props.answer.text()} among={[props.about]} />
      </Show>
    </p>
  );
};

/** An {@link Answer} that takes no room unless the command was refused. */
export const Refusal = (props: { readonly answer: CommandAnswer }) => (
  <Show when={props.answer.refused()}>
    <Answer answer={props.answer} />
  </Show>
);
