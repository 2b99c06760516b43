import { expect, test } from "vitest";
import { connection as texts } from "../../../../locales/en/under-the-hood.ts";
import { plazaUrlError } from "./plaza-url-error.ts";

test("the address of a plaza is a WebSocket URL or empty", () => {
  expect(plazaUrlError(texts, "")).toBeUndefined();
  expect(plazaUrlError(texts, "wss://plaza.example/mqtt")).toBeUndefined();
  expect(plazaUrlError(texts, "ws://localhost:9001")).toBeUndefined();
  expect(plazaUrlError(texts, "mqtt://plaza.example")).toMatch(/WebSocket/);
  expect(plazaUrlError(texts, "https://plaza.example")).toMatch(/wss:/);
  expect(plazaUrlError(texts, "plaza")).toMatch(/not an address/);
});
