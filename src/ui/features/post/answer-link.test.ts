import { expect, test } from "vitest";
import { answerLink, writerToAnswer } from "./answer-link.ts";

test("the link for an answer names the writer, whatever characters its name has", () => {
  expect(writerToAnswer(answerLink("fox & owl+1").search)).toBe("fox & owl+1");
  expect(writerToAnswer("?to=fox")).toBeNull();
});
