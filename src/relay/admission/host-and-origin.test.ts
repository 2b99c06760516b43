import { expect, test } from "vitest";
import { createOwnHosts, parseHost } from "./host-and-origin.ts";

test("the server's own hosts are localhost, the configured hosts, and the machine's names and addresses", () => {
  const own = createOwnHosts(["Nara.Example", "::1", "[2001:DB8::7]"], {
    name: () => "Box.lan",
    addresses: () => ["192.168.1.5", "fe80::0001"],
  });
  const known = [
    "localhost",
    "nara.example",
    "::1",
    "2001:db8::7",
    "box",
    "box.lan",
    "box.local",
    "192.168.1.5",
    "fe80::1",
  ];
  expect(known.filter((host) => !own.has(host))).toEqual([]);
  const foreign = ["evil.example", "a.nara.example", "box.evil.example", "192.168.1.6", ""];
  expect(foreign.filter(own.has)).toEqual([]);
});

test("a new address of the machine is recognised immediately", () => {
  let addresses = ["192.168.1.5"];
  const own = createOwnHosts([], { name: () => "box", addresses: () => addresses });
  expect(own.has("10.0.0.9")).toBe(false);
  addresses = ["10.0.0.9"];
  expect(own.has("10.0.0.9")).toBe(true);
});

test("all notations of a host parse to the same host", () => {
  expect(parseHost("NARA.example.:8080")).toEqual({ host: "nara.example", port: 8080 });
  expect(parseHost("nara.example", "https:")).toEqual({ host: "nara.example", port: 443 });
  expect(parseHost("[::0001]:80")).toEqual({ host: "::1", port: 80 });
  expect(parseHost("0x7f.1")).toEqual({ host: "127.0.0.1", port: 80 });
  for (const text of ["", ".", "a b", "a/b", "me@a", "a:99999", "a\n"]) {
    expect([text, parseHost(text)]).toEqual([text, undefined]);
  }
});
