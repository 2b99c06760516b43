import { expect, test } from "vitest";
import { unknownAppearance } from "../../shared/creature/drawing.ts";
import { nextPreview } from "./preview.ts";

const alice = { ...unknownAppearance, name: "alice", id: "a", isNewborn: false };
const bob = { ...alice, name: "bob", id: "b" };
const cached = { ...alice, nickname: "Ali" };

test("a cached nara keeps its nickname when the host confirms it", () => {
  expect(nextPreview(cached, { status: "starting" })?.nickname).toBe("Ali");
  expect(nextPreview(cached, { status: "starting", me: alice })?.nickname).toBe("Ali");
});

test("a nara that is not cached is shown only if it is too new to have a nickname", () => {
  const newborn = { ...bob, isNewborn: true };
  expect(nextPreview(cached, { status: "starting", me: newborn })).toEqual(newborn);
  expect(nextPreview(cached, { status: "starting", me: bob })).toBeUndefined();
});

test("a cached nara disappears if it will not run here", () => {
  expect(nextPreview(cached, { status: "erased", name: "alice" })).toBeUndefined();
});
