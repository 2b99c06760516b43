import { expect, test } from "vitest";
import {
  labelOfName,
  parseMeshAddress,
  publicAddressOf,
  warningsAboutEndpoint,
} from "./addresses.ts";

test("each name has a label of its own, which a URL leaves unchanged", () => {
  expect(labelOfName("blue-jay-2")).toBe("blue-jay-2");
  const names = ["alice", "Alice", "zoë", "日本", ".", "..", "a@b", "a:b", labelOfName("zoë")];
  const labels = names.map(labelOfName);
  expect(new Set(labels).size).toBe(names.length);
  for (const label of labels) {
    const address = publicAddressOf(label, { host: "100.64.0.8", port: 7433 });
    expect(parseMeshAddress(address)?.label).toBe(label);
    // Go naras append the port.
    expect(new URL(`http://${address}:7433/${label}/`)).toMatchObject({
      username: label,
      pathname: `/${label}/`,
    });
  }
});

test.each([
  ["100.64.0.8", undefined, "100.64.0.8:7433"],
  ["alice@100.64.0.8", "alice", "100.64.0.8:7433"],
  ["alice@Relay.example:9000", "alice", "relay.example:9000"],
  ["[::1]:9000", undefined, "[::1]:9000"],
])("%s has the label %s and the authority %s", (address, label, text) => {
  expect(parseMeshAddress(address)).toMatchObject({ label, authority: { text } });
});

test.each([
  "",
  "@a",
  "a@",
  "a@b@c",
  "a:pw@b",
  "..@a",
  "zoë@a",
  "a@b/c",
  "a@b:70000",
  `${"a".repeat(64)}@b`,
])("%j is no mesh address", (address) => {
  expect(parseMeshAddress(address)).toBeUndefined();
});

test.each([
  ["100.64.0.8", 7433, []],
  ["127.0.0.9", 7433, ["--mesh-host"]],
  ["relay.example", 9000, ["--mesh-port"]],
  ["localhost", 9000, ["--mesh-host", "--mesh-port"]],
])("the endpoint %s:%i causes warnings about %j", (host, port, options) => {
  expect(warningsAboutEndpoint({ host, port })).toEqual(
    options.map((option) => expect.stringContaining(option)),
  );
});
