import { expect, test } from "vitest";
import { encodeBase64 } from "../nara/codec/base64.ts";
import {
  createApiCipher,
  directoryTarget,
  encodeDirectory,
  maxDirectoryBytes,
  maxListedNaras,
  parseDirectory,
} from "./relay-requests.ts";

const publicKey = encodeBase64(new Uint8Array(32).fill(7));
const bob = { name: "bob", publicKey, meshIp: "relay.example:7501" };

test("a directory survives an encode and parse round trip", () => {
  expect(parseDirectory(encodeDirectory([bob]))).toEqual([bob]);
  expect(parseDirectory(encodeDirectory([]))).toEqual([]);
  expect(directoryTarget()).toBe("/naras");
  expect(directoryTarget("señor bob&co")).toBe("/naras?name=se%C3%B1or%20bob%26co");
});

test("sixteen long entries fit into a response, and further entries are ignored", () => {
  const long = { ...bob, name: "𝒏".repeat(63), meshIp: "h".repeat(255) };
  const text = encodeDirectory(Array(maxListedNaras).fill(long));
  expect(Buffer.byteLength(text)).toBeLessThan(maxDirectoryBytes);
  expect(parseDirectory(encodeDirectory(Array(40).fill(bob)))).toHaveLength(maxListedNaras);
});

test("invalid entries are dropped", () => {
  const { name, meshIp: address } = bob;
  const key = publicKey;
  const naras = [
    null,
    7,
    "bob",
    [],
    {},
    { name, key },
    { name, address },
    { key, address },
    { name, key: "AAAA", address },
    { name, key: 7, address },
    { name, key, address: "" },
    { name, key, address: "h".repeat(256) },
    { name: "carol", key, address },
  ];
  expect(parseDirectory(JSON.stringify({ naras }))).toEqual([{ ...bob, name: "carol" }]);
  for (const text of ["", "null", "[]", "{}", '{"naras":{}}', '{"naras":']) {
    expect(parseDirectory(text)).toEqual([]);
  }
});

/**
 * Creates the cipher of a new connection. All have the same secret, as they would after a replayed
 * welcome.
 */
const connect = () => createApiCipher(new Uint8Array(32).fill(7));

test("a replayed welcome neither repeats a keystream nor makes an old response valid", () => {
  const [first, second] = [
    connect().encryptRequest(1, "list"),
    connect().encryptRequest(1, "list"),
  ];
  expect(second.subarray(-16)).not.toEqual(first.subarray(-16));
  const response = connect().encryptResponse(first, []);
  expect(connect().decryptResponse(first, response)).toBe("[]");
  expect(connect().decryptResponse(second, response)).toBeUndefined();
});

test("a request cannot be renumbered, truncated or reflected", () => {
  const request = connect().encryptRequest(1, "list");
  expect(connect().decryptRequest(1, request)).toBe('"list"');
  expect(connect().decryptRequest(2, request)).toBeUndefined();
  expect(connect().decryptRequest(1, request.subarray(0, 10))).toBeUndefined();
  expect(connect().decryptResponse(request, request.subarray(24))).toBeUndefined();
});
