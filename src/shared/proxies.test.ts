import { expect, test } from "vitest";
import { identifyResponder, serverHeader } from "./proxies.ts";

test.each([
  [401, {}, "login"],
  [403, {}, "login"],
  [511, {}, "login"],
  [200, { "content-type": "text/html" }, "login"],
  [502, { "content-type": "text/html" }, "proxy"],
  [403, { [serverHeader]: "1" }, "server"],
])("status %i with the headers %j comes from the %s", (status, headers, responder) => {
  expect(identifyResponder(new Response(null, { status, headers }))).toBe(responder);
});
