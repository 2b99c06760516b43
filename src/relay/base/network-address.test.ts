import { expect, test } from "vitest";
import { parseEgressList } from "../mesh/egress-policy.ts";
import { isInRanges, isPublic, parseAuthority, parseIpRanges } from "./network-address.ts";

test("internet addresses are public in every notation", () => {
  for (const address of [
    "1.1.1.1",
    "8.8.8.8",
    "100.63.255.255",
    "100.128.0.0",
    "172.32.0.1",
    "223.255.255.255",
    "2606:4700::1111",
    "2a00:1450:4001:81b::200e",
    "::ffff:8.8.8.8",
    "64:ff9b::8.8.8.8",
    "64:ff9b::808:808",
  ]) {
    expect(isPublic(address), address).toBe(true);
  }
});

test("loopback, private, link-local and metadata addresses are not public, even when embedded in IPv6", () => {
  for (const address of [
    "0.0.0.0",
    "10.1.2.3",
    "100.64.0.1",
    "100.127.255.255",
    "127.0.0.1",
    "127.255.255.254",
    "169.254.169.254",
    "172.16.0.1",
    "172.31.255.255",
    "192.168.1.1",
    "192.0.0.170",
    "198.19.0.1",
    "224.0.0.1",
    "240.0.0.1",
    "255.255.255.255",
    "::",
    "::1",
    "::127.0.0.1",
    "::ffff:127.0.0.1",
    "::ffff:7f00:1",
    "0:0:0:0:0:ffff:10.0.0.1",
    "64:ff9b::127.0.0.1",
    "64:ff9b::a9fe:a9fe",
    "64:ff9b:1::1",
    "2001::1",
    "2001:db8::1",
    "2002:7f00:1::",
    "3fff::1",
    "fc00::1",
    "fd00:ec2::254",
    "fe80::1",
    "fe80::1%eth0",
    "2606:4700::1111%eth0",
    "ff02::1",
    "5f00::1",
    "localhost",
    "",
  ]) {
    expect(isPublic(address), address).toBe(false);
  }
});

test("a range contains its addresses in every notation", () => {
  const isListed = (address: string) =>
    isInRanges(address, parseIpRanges("127.0.0.0/8", "fd00::/8"));
  for (const address of ["127.9.9.9", "::ffff:127.0.0.1", "64:ff9b::7f00:1", "fd12::1"]) {
    expect(isListed(address), address).toBe(true);
  }
  for (const address of ["128.0.0.1", "::1", "fc00::1", "x"]) {
    expect(isListed(address), address).toBe(false);
  }
});

test("unusual notations of IP addresses are normalised", () => {
  for (const host of ["2130706433", "0x7f000001", "017700000001", "127.1", "0x7f.1"]) {
    expect(parseAuthority(`${host}:7433`)?.text, host).toBe("127.0.0.1:7433");
  }
  expect(parseAuthority("[::FFFF:127.0.0.1]:80")).toEqual({
    host: "127.0.0.1",
    port: 80,
    text: "127.0.0.1:80",
  });
  expect(parseAuthority("Alice.Example")).toMatchObject({ host: "alice.example", port: 80 });
  for (const text of [
    "",
    "a b:1",
    "a@b:1",
    "a:0",
    "a:70000",
    "[::1",
    "a/b",
    "::1",
    "1.2.3.4.5:1",
  ]) {
    expect(parseAuthority(text), text).toBeUndefined();
  }
});

test("the egress list accepts hosts with ports, ranges and addresses, and rejects everything else", () => {
  expect(parseEgressList("nara.example:7433, 10.0.0.0/8,fd00::/8,192.168.1.9,::1")).toEqual({
    ok: true,
    value: {
      authorities: ["nara.example:7433"],
      ranges: parseIpRanges("10.0.0.0/8", "fd00::/8", "192.168.1.9/32", "::1/128"),
    },
  });
  expect(parseEgressList("")).toEqual({ ok: true, value: { authorities: [], ranges: [] } });
  for (const text of ["nara.example", "10.0.0.0/33", "*", "10.0.0.0/8,x y:1", "http://a:1"]) {
    expect(parseEgressList(text), text).toMatchObject({ ok: false });
  }
});
