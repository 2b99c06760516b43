/** Tests the Prometheus metrics at `/metrics`. */
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { version } from "../../../package.json";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { allowSenders, append, mailTo, readSegments, send, takeMail } from "../support/api.ts";
import { foldersForFile } from "../support/fixtures.ts";
import { httpRequest, startRelay } from "../support/relay.ts";

const newFolder = foldersForFile();

async function start(...options: string[]) {
  const relay = await startRelay(options);
  onTestFinished(relay.stop);
  return {
    ...relay,
    scrape: async () => (await httpRequest(relay.address, { path: "/metrics" })).text,
  };
}

test("metrics report users, pending mail and sync traffic, and the user count survives a restart", async () => {
  const options = ["--data-dir", newFolder()];
  const relay = await start(...options);
  const [alice, bob] = [await relay.join("alice"), await relay.join("bob")];
  await allowSenders(bob.server, "alice");
  await send(alice.server, mailTo("bob"), mailTo("bob"));
  await unwrap(append(alice.server, "A".repeat(400)));
  await readSegments(alice.server);
  await readSegments(alice.server);

  const lines = (await relay.scrape()).split("\n");
  expect(lines).toEqual(
    expect.arrayContaining([
      `nara_relay_build_info{version="${version}"} 1`,
      "nara_relay_ready 1",
      "nara_relay_daily_active_users 2",
      "nara_relay_pending_mail 2",
      'nara_relay_sync_bytes_total{direction="upload"} 400',
      'nara_relay_sync_bytes_total{direction="download"} 800',
      `nara_relay_store_usage_ratio{table="mail"} ${2 / 300_000}`,
    ]),
  );
  await takeMail(bob.server);
  expect(await relay.metric("pending_mail")).toBe(0);
  await relay.stop();

  const restarted = await start(...options);
  await restarted.join("alice");
  await restarted.join("carol");
  expect(await restarted.metric("daily_active_users")).toBe(3);
});

test("the alerting rules use only metrics that the server exports", async () => {
  const text = await (await start()).scrape();
  const rules = readFileSync(new URL("../../../deploy/alerts.yml", import.meta.url), "utf8");
  const names = new Set(rules.match(/\b(nara_relay|process)_\w+/g));
  expect(names.size).toBeGreaterThan(0);
  for (const name of names) expect(text).toContain(`# TYPE ${name} `);
});
