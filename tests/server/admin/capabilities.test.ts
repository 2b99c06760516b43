/** Tests that the server announces exactly what it provides (docs/reference/capabilities.md). */
import { expect, onTestFinished, test } from "vitest";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { createNara } from "../../../src/library/node.ts";
import { err } from "../../../src/nara/base/result.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import {
  allCapabilities,
  capabilitiesHeader,
  parseCapabilities,
} from "../../../src/shared/capabilities.ts";
import { append } from "../support/api.ts";
import { serverForTest } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { keyOf, startRelay } from "../support/relay.ts";

test.each([
  ["--residents 1", []],
  ["--residents 1 --founding off", ["founding"]],
  ["--residents 1 --persist-residents off", ["kept-postcards"]],
  ["--residents 1 --sync off", ["sync"]],
  [
    "--residents 1 --data-dir off",
    ["kept-postcards", "founding", "sync", "push", "reports", "erasure"],
  ],
  ["--residents 1 --read-only", ["residents", "kept-postcards"]],
  ["--residents 0", ["residents", "kept-postcards", "embeds"]],
])("%s withholds only %j", async (options, withheld) => {
  const relay = await startRelay(options.split(" "), inProcess);
  onTestFinished(relay.stop);
  const { headers } = await fetch(`${relay.server.url}/healthz`);
  const announced = parseCapabilities(headers.get(capabilitiesHeader) ?? "");
  expect(allCapabilities.filter((name) => !announced.has(name))).toEqual(withheld);

  const { server } = await relay.join("alice");
  await relay.join("bob");
  const responses = {
    mailboxes: await server.request("mail.fetch", { skip: [] }),
    sync: await append(server, "data"),
    push: await server.request("push.update", { unsubscribe: [] }),
    reports: await server.request("report.send", {
      reported: { name: "bob", key: keyOf("bob") },
      item: { type: "profile", nickname: "" },
      comment: "",
    }),
  };
  for (const name of ["mailboxes", "sync", "push", "reports"] as const)
    expect(responses[name], name).toMatchObject(
      announced.has(name) ? { ok: true } : err("unsupported"),
    );
});

test("the library reports no backup on a server that stores in memory", async () => {
  const { url } = await serverForTest("--data-dir off", inProcess);
  const nara = await createNara({ server: url, device: createMemoryDevice() });
  onTestFinished(nara.stop);
  await nara.start();
  await unwrap(nara.setPreferences({ nickname: "Ana" }));
  expect(await nara.syncNow()).toEqual(err(expect.objectContaining({ code: "not-offered" })));
  expect(nara.view().sync).toMatchObject({ state: "unsupported", syncedAtMs: undefined });
});
