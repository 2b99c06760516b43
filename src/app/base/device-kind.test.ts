import { devices } from "@playwright/test";
import { expect, test } from "vitest";
import { deviceKindOf } from "./device-kind.ts";

test.for([
  ["iPhone 15", "iPhone", "Safari"],
  ["Pixel 7", "Android", "Chrome"],
  ["Desktop Edge", "Windows", "Edge"],
  ["Desktop Firefox", "Windows", "Firefox"],
  ["Desktop Safari", "Mac", "Safari"],
] as const)("%s is recognised", ([device, system, browser]) => {
  expect(deviceKindOf(devices[device].userAgent)).toEqual({ system, browser });
});
