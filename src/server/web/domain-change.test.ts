import { expect, test } from "vitest";
import { findDomainChange } from "./domain-change.ts";

const change = (current: string, other: string, origin: string[] = []) =>
  findDomainChange({ publicUrl: [current, other], origin });

test.each([
  ["https://new.example", "https://old.example"],
  ["https://nara.example", "http://nara.example"],
  ["https://nara.example", "http://1.0.0.1:8080"],
  ["http://localhost:8080", "http://127.0.0.1:8080"],
])("users move to %s from %s", (current, other) => {
  expect(change(current, other)).toEqual({ current, retired: [other] });
});

test.each([
  ["https://nara.example", "https://nara.example"],
  ["https://nara.example", "https://www.nara.example"],
  ["https://www.nara.example", "https://nara.example"],
  ["https://nara.example", "http://192.168.1.5:8080"],
  ["https://nara.example", "http://[fd00::5]:8080"],
  ["https://nara.example", "https://nara.local"],
  ["https://nara.example", "http://localhost:8080"],
  ["http://nas:8080", "http://192.168.1.5:8080"],
  ["https://nara.lan", "https://nara.example"],
  ["http://new.example", "https://old.example"],
])("with the primary URL %s, %s is an alias", (current, other) => {
  expect(change(current, other)).toBeUndefined();
});

test("--origin makes any public URL an alias", () => {
  const mirror = "https://mirror.example";
  expect(change("https://nara.example", mirror, [mirror])).toBeUndefined();
});
