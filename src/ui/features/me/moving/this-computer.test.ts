import { expect, test } from "vitest";
import { isOnlyOnThisComputer } from "./this-computer.ts";

test("a phone cannot open addresses that mean the device itself", () => {
  for (const host of ["127.0.0.1", "localhost", "nara.localhost", "[::1]"])
    expect([host, isOnlyOnThisComputer(host)]).toEqual([host, true]);
  for (const host of ["192.168.1.20", "nara.example", "127.example", "mylocalhost"])
    expect([host, isOnlyOnThisComputer(host)]).toEqual([host, false]);
});
