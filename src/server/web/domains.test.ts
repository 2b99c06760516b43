import { expect, test } from "vitest";
import { findDomains } from "./domains.ts";

test.each([
  ["https://new.example", "https://old.example"],
  ["https://nara.example", "http://nara.example"],
  ["https://nara.example", "http://1.0.0.1:8080"],
  ["https://nara.example", "https://www.nara.example"],
])("with the main URL %s, %s is secondary", (main, other) => {
  expect(findDomains([main, other])).toEqual({ main, secondary: [other] });
});

test.each([
  ["https://nara.example", "https://nara.example"],
  ["https://nara.example", "http://192.168.1.5:8080"],
  ["https://nara.example", "http://[fd00::5]:8080"],
  ["https://nara.example", "https://nara.local"],
  ["https://nara.example", "http://localhost:8080"],
  ["http://nas:8080", "http://192.168.1.5:8080"],
  ["https://nara.lan", "https://nara.example"],
  ["http://new.example", "https://old.example"],
  ["https://nara.example", "http://127.0.0.1:8080"],
  ["https://nara.example", "http://nara.localhost"],
])("with the main URL %s, %s is only an alias", (main, other) => {
  expect(findDomains([main, other])).toBeUndefined();
});
