import { afterEach, expect, test, vi } from "vitest";
import { serverHeader } from "../../shared/proxies.ts";
import { fetchText, probeServer } from "./own-server.ts";

function respondWith(status: number, headers: Record<string, string>): void {
  vi.stubGlobal("fetch", async () => new Response(null, { status, headers }));
  vi.stubGlobal("dispatchEvent", () => true);
}
afterEach(() => vi.unstubAllGlobals());

test.each([
  [200, "login-required"],
  [401, "login-required"],
  [403, "login-required"],
  [204, "unreachable"],
  [410, "unreachable"],
  [502, "unreachable"],
])("a proxy's %i is not taken for the server's, and means %s", async (status, failure) => {
  respondWith(status, { "content-type": "text/html" });
  expect(await fetchText("recovery/cookie/443", "POST")).toBeUndefined();
  expect(await probeServer()).toBe(failure);
});

test("the server's own 403 does not ask for a login", async () => {
  respondWith(403, { [serverHeader]: "1" });
  expect(await fetchText("operator.json")).toEqual({ status: 403, text: "" });
  expect(await probeServer()).toBe("unreachable");
});
