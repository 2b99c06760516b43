import { expect, test } from "vitest";
import { isReportable } from "./reportable.ts";

const naras = [
  { name: "first", publicKey: "A", kind: "resident", character: "pim" },
  { name: "eighth", publicKey: "B", kind: "resident" },
  { name: "distant", publicKey: "C", character: "oda" },
  { name: "pim", publicKey: "M", kind: "person", nickname: "Pim", flair: "" },
] as const;

test.each([
  ["a resident", { name: "first", key: "A" }],
  ["a resident's own postcard", { name: "first", key: "A", role: "author" }],
  ["a resident without a character", { name: "eighth", key: "B" }],
  ["a resident of another village", { name: "distant", key: "C" }],
] as const)("%s cannot be reported", (_, subject) => {
  expect(isReportable(subject, naras)).toBe(false);
});

test.each([
  ["a program that calls itself Pim", { name: "pim", key: "M" }],
  ["a nara that claims a resident's name", { name: "first", key: "M" }],
  ["a nara that claims a resident's key", { name: "pim", key: "A" }],
  ["an unknown nara", { name: "nobody", key: "N" }],
  ["a postcard that a resident has forwarded", { name: "first", key: "A", role: "forwarder" }],
] as const)("%s can be reported", (_, subject) => {
  expect(isReportable(subject, naras)).toBe(true);
});
