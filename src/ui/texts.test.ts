import { expect, test } from "vitest";
import type { NaraView } from "../nara/view/view-parts.ts";
import { sampleView } from "./testing/sample-view.ts";
import { nameError, neighbourCounts, plazaUrlError } from "./texts.ts";

test("while the nara is cut off, no neighbour is counted as online", () => {
  const view = sampleView(1, 1e12);
  expect(neighbourCounts(view)).toBe("1 of 1 online");
  const cutOff: NaraView = {
    ...view,
    plaza: { state: "connecting", address: "ws://localhost", attempt: 2 },
    mesh: { ...view.mesh, trouble: "the relay does not answer" },
  };
  expect(neighbourCounts(cutOff)).toBe("1 of 1 were online");
});

test("a bad name is refused with the reason", () => {
  expect(nameError("noisy-bear-189")).toBeUndefined();
  expect(nameError("0")).toBeUndefined();
  expect(nameError("")).toBeDefined();
  expect(nameError("-bear")).toBeDefined();
  expect(nameError("Bear")).toMatch(/small letters/);
  expect(nameError("noisy bear")).toMatch(/spaces/);
  expect(nameError("bär")).toBeDefined();
  expect(nameError("b".repeat(63))).toBeUndefined();
  expect(nameError("b".repeat(64))).toBeDefined();
});

test("the address of a plaza is a WebSocket URL or empty", () => {
  expect(plazaUrlError("")).toBeUndefined();
  expect(plazaUrlError("wss://plaza.example/mqtt")).toBeUndefined();
  expect(plazaUrlError("ws://localhost:9001")).toBeUndefined();
  expect(plazaUrlError("mqtt://plaza.example")).toMatch(/WebSocket/);
  expect(plazaUrlError("https://plaza.example")).toMatch(/wss:/);
  expect(plazaUrlError("plaza")).toMatch(/not an address/);
});
