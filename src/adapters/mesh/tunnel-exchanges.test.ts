import { expect, test } from "vitest";
import { textAnswer } from "../../nara/mesh/http.ts";
import { limitRunning } from "./tunnel-exchanges.ts";

test("a page refuses requests while too many of its handlers have not returned", async () => {
  const running: (() => void)[] = [];
  const answer = limitRunning(
    () => new Promise((resolve) => running.push(() => resolve(textAnswer(200, "ok")))),
  );
  const request = { method: "POST", target: "/dm", headers: new Map(), body: new Uint8Array() };
  const answers = Array.from({ length: 2_000 }, () => answer(request));
  expect(running).toHaveLength(1_024);
  for (const finish of running.splice(0)) finish();
  expect((await Promise.all(answers)).at(-1)?.status).toBe(503);
  void answer(request);
  expect(running).toHaveLength(1);
});
