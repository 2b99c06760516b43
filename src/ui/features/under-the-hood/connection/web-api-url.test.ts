import { expect, test } from "vitest";
import { webApiUrl } from "./web-api-url.ts";

test("an address without a port gets the port of the mesh", () => {
  expect(webApiUrl("relay.example:7501")).toBe("http://relay.example:7501/narae.json");
  expect(webApiUrl("10.9.0.7")).toBe("http://10.9.0.7:7433/narae.json");
});
