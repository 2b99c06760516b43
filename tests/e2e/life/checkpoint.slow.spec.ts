import { createPublicKey, verify } from "node:crypto";
import { expect, type Locator, type Page } from "@playwright/test";
import { axeViolationsOf } from "../support/axe.ts";
import { neighbours, openView, visitAfterBirth } from "../support/nara-page.ts";
import { listenToPlaza, type PlazaListener } from "../support/plaza-listener.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { evaluateAll } from "../support/waiting-reads.ts";

/**
 * The timeouts are long, because naras can agree on a checkpoint only once they know its subject's
 * start time. They report that time about eight minutes after the subject starts
 * (docs/explanation/trust-and-life.md).
 */
test.describe.configure({ timeout: 720_000 });
const votingMs = 600_000;

let server: TestServer;
let listener: PlazaListener;

test.beforeEach(async () => {
  server = await startServer("--residents", "7");
  listener = await listenToPlaza(server.plazaUrl);
});
test.afterEach(async () => {
  await listener.close();
  await server.stop();
});

const chain = (page: Page): Locator =>
  page.getByRole("list", { name: "Checkpoints, newest first" });

test("seven residents and a page agree on a checkpoint about the page's nara", {
  tag: "@waiting",
}, async ({ page }) => {
  const name = await visitAfterBirth(page, server.url);
  await page.getByRole("link", { name: "Neighbours", exact: true }).click();
  await expect(neighbours(page)).toHaveCount(7, { timeout: 60_000 });

  await openView(page, `/network?nara=${name}`);
  await page.locator("summary", { hasText: "Checkpoints" }).click();
  await expect(page.getByText("No checkpoints yet.")).toBeVisible();
  const map = page.getByRole("region", { name: "Map", exact: true });
  const requestButton = map.getByRole("button", { name: "Propose a checkpoint" });
  await expect(async () => {
    // The nara's own schedule may start the vote first.
    if (await requestButton.isVisible()) await requestButton.click({ timeout: 6000 });
    await expect(chain(page)).toBeVisible({ timeout: 6000 });
  }).toPass({ timeout: votingMs, intervals: [4000] });
  await expect(requestButton).toBeHidden();

  await chain(page).locator("summary").click();
  await expect(chain(page)).toContainText(/Signed by \d+ trusted naras/);
  const signers = chain(page).getByRole("list", { name: "Signers" }).getByRole("listitem");
  const others = signers.filter({ hasText: "verified" });
  await expect(others.nth(4)).toBeVisible();
  const names = await evaluateAll(others.locator("bdi"), (all) =>
    all.map((bdi) => bdi.dataset.name),
  );
  expect(names).not.toContain(name);
  await expect(others).toHaveCount(new Set(names).size);
  await expect(map.getByText(/^Checkpoint recorded: \d+ naras agreed/)).toBeVisible();
  await expect(map.getByRole("button").filter({ hasText: "agrees" }).nth(4)).toBeVisible();
  await map.getByText("Details", { exact: true }).click();
  await expect(map.getByRole("list", { name: "Details" })).toContainText("Your nara proposed");

  // The checkpoint that was published on the plaza has distinct voters, and all its signatures are
  // valid.
  const { checkpoint } = finalOn(listener, name);
  const keys = keysOn(listener);
  expect(checkpoint.voter_ids).not.toEqual([]);
  expect(new Set(checkpoint.voter_ids).size).toBe(checkpoint.voter_ids.length);
  for (const [index, id] of checkpoint.voter_ids.entries()) {
    const signature = Buffer.from(checkpoint.signatures[index] ?? "", "base64");
    expect(verify(null, attestationOf(checkpoint, id), keyOf(keys, id), signature), id).toBe(true);
  }
  expect(await axeViolationsOf(page)).toEqual([]);
  await expect(page.getByRole("list", { name: "Timeline, newest first" })).toContainText(
    /Checkpoint.*\d+ signatures/,
  );
});

interface FinalCheckpoint {
  readonly subject: string;
  readonly subject_id: string;
  readonly previous_checkpoint_id?: string;
  readonly observation: { restarts?: number; total_uptime?: number; start_time?: number };
  readonly as_of_time: number;
  readonly voter_ids: readonly string[];
  readonly signatures: readonly string[];
}

function finalOn(plaza: PlazaListener, subject: string): { readonly checkpoint: FinalCheckpoint } {
  const finals = plaza
    .messages()
    .filter(({ topic }) => topic === "nara/checkpoint/final")
    .map(({ payload }) => JSON.parse(payload))
    .filter(({ checkpoint }) => checkpoint.subject === subject);
  expect(finals).toHaveLength(1);
  return finals[0];
}

/** Returns the public keys from the recorded newspapers, by nara id. */
function keysOn(plaza: PlazaListener): ReadonlyMap<string, string> {
  const statuses = plaza
    .messages()
    .filter(({ topic }) => topic.startsWith("nara/newspaper/"))
    .map(({ payload }) => JSON.parse(payload).Status);
  return new Map(statuses.map(({ ID, PublicKey }) => [ID, PublicKey]));
}

/** The DER prefix of an Ed25519 SubjectPublicKeyInfo (RFC 8410 §4). The 32-byte key follows it. */
const spkiPrefix = Buffer.from("302a300506032b6570032100", "hex");

const keyOf = (keys: ReadonlyMap<string, string>, id: string) =>
  createPublicKey({
    key: Buffer.concat([spkiPrefix, Buffer.from(keys.get(id) ?? "", "base64")]),
    format: "der",
    type: "spki",
  });

/**
 * Returns the bytes that a voter signs (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
const attestationOf = (final: FinalCheckpoint, voterId: string): Buffer => {
  const { restarts = 0, total_uptime = 0, start_time = 0 } = final.observation;
  return Buffer.from(
    [
      "attestation:v2",
      voterId,
      final.subject_id,
      final.as_of_time,
      restarts,
      total_uptime,
      start_time,
      final.previous_checkpoint_id ?? "",
    ].join(":"),
  );
};
