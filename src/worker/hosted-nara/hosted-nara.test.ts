import { expect, test } from "vitest";
import { plazaAddresses, validatePlazaUrl, villageAddresses } from "./hosted-nara.ts";

const secure = "https://nara.example";
const plain = "http://192.168.1.5:8080";

test("wss is always allowed, and ws only from an http page or to a loopback address", () => {
  for (const [url, origin] of [
    ["wss://broker.example/mqtt", secure],
    ["wss://user:word@broker.example:9001/", secure],
    ["ws://localhost:9001/mqtt", secure],
    ["ws://127.0.0.1:9001/mqtt", secure],
    ["ws://[::1]:9001/mqtt", secure],
    ["ws://192.168.1.7:9001/mqtt", plain],
  ] as const) {
    expect(validatePlazaUrl(`  ${url}\n`, origin)).toEqual({ ok: true, value: url });
  }
});

test.each([
  ["http://broker.example", plain, "invalid-address"],
  ["mqtt://broker.example:1883", plain, "invalid-address"],
  ["broker.example:9001", plain, "invalid-address"],
  ["not an address", plain, "invalid-address"],
  ["ws://broker.example/mqtt", secure, "insecure-address"],
  ["ws://127.evil.example/mqtt", secure, "insecure-address"],
  ["ws://10.0.0.1/mqtt", secure, "insecure-address"],
])("%s is rejected on a page at %s", (url, origin, code) => {
  expect(validatePlazaUrl(url, origin)).toMatchObject({ ok: false, error: { code } });
});

test("an address with a fragment is rejected", () => {
  expect(validatePlazaUrl("wss://broker.example/mqtt#x", secure)).toMatchObject({
    error: { code: "hash-in-address" },
  });
});

test("the plaza defaults to the page's server", () => {
  expect(validatePlazaUrl("  ", secure)).toEqual({ ok: true, value: "" });
  expect(plazaAddresses("", secure).plazaUrl).toBe("wss://nara.example/mqtt");
  expect(plazaAddresses("", plain).plazaUrl).toBe("ws://192.168.1.5:8080/mqtt");
  expect(plazaAddresses("wss://broker.example/", plain).plazaUrl).toBe("wss://broker.example/");
});

test("in a website village, the nara uses the page's server and has no relay", () => {
  const plazaUrl = "wss://nara.example/mqtt/blog.example%2Fa";
  expect(villageAddresses("blog.example/a", secure)).toEqual({ plazaUrl, relayUrl: undefined });
});
