import { expect, test } from "vitest";
import { newLinkCode, parseLinkCode } from "./link-code.ts";

test("a code is accepted in lower case, and at the end of a link", () => {
  const code = newLinkCode();
  expect(parseLinkCode(code.toLowerCase())).toBe(code);
  expect(parseLinkCode(`https://example.org/sign-in#${code.replaceAll(" ", "")}`)).toBe(code);
});

test("a code with a wrong, missing or swapped character is rejected", () => {
  const code = [...newLinkCode().replaceAll(" ", "")];
  const typos = code
    .flatMap((character, index) => [
      ...["", ..."0123456789ABCDEFGHJKMNPQRSTVWXYZ"].map((wrong) => code.with(index, wrong)),
      ...code.map((other, otherIndex) => code.with(index, other).with(otherIndex, character)),
    ])
    .map((typo) => typo.join(""))
    .filter((typo) => typo !== code.join(""));
  expect(typos.filter(parseLinkCode)).toEqual([]);
});
