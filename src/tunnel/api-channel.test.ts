import { expect, test } from "vitest";
import { createApiCipher } from "./api-channel.ts";

/** Every connection has the same secret, as after a replayed welcome. */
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
