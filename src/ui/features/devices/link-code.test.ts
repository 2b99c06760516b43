import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { caseChange, linkMangling, mangling, seeded } from "../../../shared/testing/manglings.ts";
import { findSignInSecret, newLinkCode } from "./link-code.ts";

const bytes = fc.noBias(fc.uint8Array({ minLength: 32, maxLength: 32 }));
const recoveryKey = bytes.map((key) => Buffer.from(key).toString("hex"));
const linkCode = bytes.map((random) => {
  using _ = vi.spyOn(crypto, "getRandomValues").mockReturnValue(random.slice(0, 20));
  return newLinkCode();
});
const secret = fc.oneof(
  recoveryKey.map((value) => ({ type: "recovery-key", value })),
  linkCode.map((value) => ({ type: "link-code", value })),
);
const linkOf = (secret: string): string =>
  `https://nara.example/sign-in#${secret.replaceAll(" ", "")}`;

test("a device link or a recovery link survives mail and messengers", () => {
  fc.assert(
    fc.property(secret, caseChange, linkMangling, (secret, changeCase, mangle) => {
      const text = mangle(changeCase(linkOf(secret.value)));
      expect(findSignInSecret(text), text).toEqual(secret);
    }),
    seeded,
  );
});

test("a code or a key without its link survives notes", () => {
  fc.assert(
    fc.property(secret, caseChange, mangling, (secret, changeCase, mangle) => {
      const text = mangle(changeCase(secret.value));
      expect(findSignInSecret(text), text).toEqual(secret);
    }),
    seeded,
  );
});

test("a code or a key may be typed from paper, in groups and with lookalike letters", () => {
  fc.assert(
    fc.property(secret, fc.constantFrom(" ", "-", " - "), (secret, separator) => {
      const groups = secret.value.replaceAll(" ", "").match(/.{1,4}/g)!;
      const typed = groups.join(separator).replaceAll("0", "O").replaceAll("1", "l");
      expect(findSignInSecret(typed)).toEqual(secret);
    }),
    seeded,
  );
});

test("a link without its end contains no secret", () => {
  fc.assert(
    fc.property(secret, fc.integer({ min: 1, max: 20 }), ({ value }, missing) => {
      expect(findSignInSecret(`${linkOf(value).slice(0, -missing)}.`)).toBeUndefined();
    }),
    seeded,
  );
});

test("no words of a long sentence pass for a code", () => {
  fc.assert(
    fc.property(fc.lorem({ maxCount: 60 }), (words) => {
      expect(findSignInSecret(`Just a quick and unusual question ${words}`)).toBeUndefined();
    }),
    seeded,
  );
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
  expect(typos.filter(findSignInSecret)).toEqual([]);
});

test("a device link wins over the signature of a redirector that wraps it", () => {
  const code = newLinkCode();
  const link = encodeURIComponent(`https://nara.example/sign-in#${code.replaceAll(" ", "")}`);
  const wrapped = `https://mail.example/?url=${link}&sig=${"a1".repeat(32)}`;
  expect(findSignInSecret(wrapped)).toEqual({ type: "link-code", value: code });
});
