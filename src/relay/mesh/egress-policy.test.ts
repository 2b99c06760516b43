import { expect, test } from "vitest";
import { createPublicAddressFilter, publicHostsOf, resolveHost } from "./egress-policy.ts";

test("the server's own networks and public addresses are denied, and refreshed after a minute", async () => {
  let nowMs = 0;
  let networks = ["8.8.8.8/24", "2600:1f18::7/64"];
  let addresses: readonly string[] = ["9.9.9.9", "2600:9999::1"];
  let lookups = 0;
  const publicAddressFilter = createPublicAddressFilter({
    warn() {},
    nowMs: () => nowMs,
    publicHosts: ["relay.example", "1.1.1.1"],
    resolve: async () => {
      lookups++;
      return addresses;
    },
    interfaceNetworks: () => networks,
  });
  const isOpen = async (address: string): Promise<boolean> =>
    (await publicAddressFilter())(address);

  const closed = ["8.8.8.200", "::ffff:8.8.8.9", "2600:1f18::99", "9.9.9.9", "2600:9999::1"];
  for (const address of [...closed, "1.1.1.1", "127.0.0.1", "10.0.0.1"]) {
    expect(await isOpen(address), address).toBe(false);
  }
  for (const address of ["8.8.4.4", "9.9.9.10", "2600:9999::2", "2600:1f18:0:1::1"]) {
    expect(await isOpen(address), address).toBe(true);
  }
  expect(lookups).toBe(1);

  networks = ["4.4.4.4/32"];
  addresses = [];
  nowMs += 60_000;
  expect(await isOpen("8.8.8.200")).toBe(true);
  expect(await isOpen("4.4.4.4")).toBe(false);
  // The DNS lookup failed, so the last known addresses still apply.
  expect(await isOpen("9.9.9.9")).toBe(false);
});

test("the server's public hosts follow from its options, with or without a port", () => {
  expect(publicHostsOf({ meshHost: undefined })).toEqual([]);
  expect(publicHostsOf({ meshHost: "Nara.example" })).toEqual(["nara.example"]);
  expect(publicHostsOf({ meshHost: "[2600::1]" })).toEqual(["2600::1"]);
  const publicUrl = ["https://nara.example", "https://[2600::2]:8443"];
  expect(publicHostsOf({ meshHost: undefined, publicUrl })).toEqual(["nara.example", "2600::2"]);
});

test("allowlisted hosts are resolved by the system resolver", async () => {
  const found = await resolveHost("localhost", true);
  expect(found.some((address) => address === "127.0.0.1" || address === "::1")).toBe(true);
});

test("an invalid host has no addresses and causes no error", async () => {
  expect(await resolveHost("", false)).toEqual([]);
  expect(await resolveHost("a..b", false)).toEqual([]);
  expect(await resolveHost("x".repeat(300), true)).toEqual([]);
});
