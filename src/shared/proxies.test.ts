import { expect, test } from "vitest";
import { findInterception, serverHeader } from "./proxies.ts";

test.each([
  [401, {}, "login-required"],
  [403, {}, "login-required"],
  [511, {}, "login-required"],
  [200, { "content-type": "text/html" }, "login-required"],
  [502, { "content-type": "text/html" }, undefined],
  [403, { [serverHeader]: "1" }, undefined],
])("status %i with the headers %j means %s", (status, headers, interception) => {
  expect(findInterception(new Response(null, { status, headers }))).toBe(interception);
});

test("a redirect is not taken for a login", () => {
  const response = { type: "opaqueredirect", status: 0, headers: new Headers() } as const;
  expect(findInterception(response)).toBe("redirected");
});
