import { expect, test } from "vitest";
import { keptInHistory } from "./kept-in-history.ts";

const createHistory = (state: unknown) => ({
  state,
  replaceState(next: unknown) {
    this.state = next;
  },
});

test("a value is still there after going back, and the rest of the entry stays as it is", () => {
  const history = createHistory({ sheets: 1 });
  const [text, setText] = keptInHistory(history, "search", "");
  expect(text()).toBe("");
  setText("umbrella");
  expect(history.state).toEqual({ sheets: 1, search: "umbrella" });
  const [again] = keptInHistory(history, "search", "");
  expect(again()).toBe("umbrella");
});
