/** What the nara answers to a question of a view. */
import { createEffect, createMemo, createSignal, on, untrack } from "solid-js";
import { createStore, reconcile } from "solid-js/store";
import type { CommandInputs, CommandName, CommandResults } from "../../worker/protocol.ts";
import { usePage } from "./page-context.ts";

interface AskOptions {
  /** The question is asked again when this value changes. */
  readonly again?: () => unknown;
  /** The question is also asked again after this time. */
  readonly everyMs?: number;
  /** The field that identifies items of lists; "id" by default. */
  readonly key?: string;
}

/** Asks now, and again when the input changes. */
export const askNara = <Name extends CommandName>(
  name: Name,
  input: () => CommandInputs[Name],
  { again, everyMs = Number.POSITIVE_INFINITY, key = "id" }: AskOptions = {},
) => {
  const { client, now } = usePage();
  const [answer, setAnswer] = createStore<{ value?: CommandResults[Name] }>({});
  const [trouble, setTrouble] = createSignal<string>();
  const question = createMemo(() =>
    JSON.stringify([input(), again?.(), Math.floor(now() / everyMs)]),
  );
  let asked = 0;
  const ask = async (): Promise<void> => {
    asked += 1;
    const turn = asked;
    const result = await client.ask(name, untrack(input));
    if (turn !== asked) return;
    setTrouble(result.ok ? undefined : result.refusal);
    if (result.ok) setAnswer(reconcile({ value: result.value }, { key }));
  };
  createEffect(on(question, () => void ask()));
  return {
    /** Undefined until the first answer. A later answer changes only what differs. */
    value: () => answer.value,
    /** Why there is no answer, in a sentence. */
    trouble,
  };
};
