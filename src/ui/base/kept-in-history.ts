/** Values that a person finds again after going back to a view, such as the filters of a list. */
import { createSignal, type Signal } from "solid-js";

type AnyHistory = Pick<History, "state" | "replaceState">;

/**
 * A signal whose value is stored in the present entry of the history.
 *
 * @param name unique among all views. @param initial for a view that is opened anew
 */
export const keptInHistory = <Value>(
  history: AnyHistory,
  name: string,
  initial: Value,
): Signal<Value> => {
  const kept = (history.state as { readonly [name: string]: Value } | null)?.[name];
  const [value, setValue] = createSignal(kept ?? initial);
  const setAndKeep = (next: never): void => {
    setValue(next);
    history.replaceState({ ...history.state, [name]: value() }, "");
  };
  return [value, setAndKeep as Signal<Value>[1]];
};
