import { expect, test } from "vitest";
import { displayName, publicName } from "./display-name.ts";

test("websites show a character's name, but never a nickname", () => {
  expect(publicName({ name: "turbo-astronaut-123", character: "bram" })).toBe("Bram");
  expect(publicName({ name: "turbo-astronaut-123", nickname: "Bram" })).toBe("Turbo Astronaut");
});

test("a nara that is named like a character cannot pose as it on a website", () => {
  expect(publicName({ name: "Bram", publicKey: "q3Zx9" })).toBe("Bram #q3Zx");
});

test("a name that must be distinct from everybody's keeps its number", () => {
  expect(displayName({ name: "salty-donut-996" }, "everybody")).toBe("Salty Donut 996");
});
