import { expect, test } from "vitest";
import { readSoulFile, soulFileName } from "./backups.ts";

test("a backup file is parsed into soul, user data and name", () => {
  expect(readSoulFile(soulFileName("noisy-bear-189"), '5Kd3soul\n{"a": 1}\n')).toEqual({
    userData: '{"a": 1}',
    soul: "5Kd3soul",
    name: "noisy-bear-189",
  });
});

test("the name is read from the file names of repeated downloads, but not from other file names", () => {
  expect(readSoulFile("noisy-bear-189.soul (2).txt", "s").name).toBe("noisy-bear-189");
  expect(readSoulFile("noisy-bear-189.soul(1).txt", "s").name).toBe("noisy-bear-189");
  expect(readSoulFile("notes.txt", "s").name).toBe("");
  expect(readSoulFile("../etc.soul.txt", "s").name).toBe("");
});
