import { createPublicKey, verify } from "node:crypto";
import { expect, type Locator, type Page, test } from "@playwright/test";
import { complaintsOf } from "./support/axe.ts";
import { neighbourNamed, neighbours, openView, visitAfterBirth } from "./support/nara-page.ts";
import { listenToPlaza, type PlazaListener } from "./support/plaza-listener.ts";
import { startServer, type TestServer } from "./support/server.ts";

/**
 * Naras agree on a checkpoint when they know the start time of its subject. They report it about eight
 * minutes after its start (docs/explanation/trust-and-life.md).
 */
test.describe.configure({ timeout: 720_000 });
const votingMs = 600_000;

let server: TestServer;
let tap: PlazaListener;

test.beforeEach(async () => {
  server = await startServer("--residents", "7");
  tap = await listenToPlaza(server.plazaUrl);
});
test.afterEach(async () => {
  await tap.close();
  await server.stop();
});

const dialog = (page: Page): Locator => page.getByRole("region", { name: "Checkpoints" });
const chain = (page: Page): Locator =>
  dialog(page).getByRole("list", { name: "Checkpoints, newest first" });

test("seven residents and a page agree on a checkpoint about the page's nara", async ({ page }) => {
  const name = await visitAfterBirth(page, server.url);
  await page.getByRole("link", { name: "Neighbours", exact: true }).click();
  await expect(neighbours(page)).toHaveCount(7, { timeout: 60_000 });

  await openView(page, "/under-the-hood/nara");
  await expect(dialog(page).getByText("No checkpoints yet.")).toBeVisible();
  const ask = dialog(page).getByRole("button", { name: "Request a checkpoint" });
  await ask.click();
  await expect(dialog(page).getByText("Try again in a few minutes.")).toBeVisible();
  await expect(dialog(page).getByText(/Available within \d min/)).toBeVisible();
  await expect(async () => {
    if (await ask.isEnabled()) await ask.click({ timeout: 6000 });
    await expect(chain(page)).toBeVisible({ timeout: 6000 });
  }).toPass({ timeout: votingMs, intervals: [4000] });
  await expect(dialog(page).getByText(/^Available again in \d+ min/)).toBeVisible();
  await expect(ask).toBeDisabled();

  await chain(page).locator("summary").click();
  await expect(chain(page)).toContainText(/Verified signatures from trusted peers: \d+/);
  const signers = chain(page).getByRole("list", { name: "Signers" }).getByRole("listitem");
  const others = signers.filter({ hasText: "verified" });
  await expect(others.nth(4)).toBeVisible();
  const names = await others.locator("bdi").allTextContents();
  expect(names).not.toContain(name);
  expect(new Set(names).size).toBe(await others.count());
  await expect(dialog(page).getByText(/^\d+ naras agreed/)).toBeVisible();
  await expect(dialog(page).getByRole("list", { name: "Votes on your nara" })).toBeVisible();

  // The checkpoint on the plaza has the same voters, and all signatures are valid.
  const { checkpoint } = finalOn(tap, name);
  const keys = keysOn(tap);
  expect(new Set(checkpoint.voter_ids).size).toBe(checkpoint.voter_ids.length);
  for (const [at, id] of checkpoint.voter_ids.entries()) {
    const signature = Buffer.from(checkpoint.signatures[at] ?? "", "base64");
    expect(verify(null, attestationOf(checkpoint, id), keyOf(keys, id), signature), id).toBe(true);
  }
  expect(await complaintsOf(page)).toEqual([]);

  await page.keyboard.press("Escape");
  const [voter = ""] = names;
  await neighbourNamed(page, voter).getByRole("link").first().click();
  await page.getByRole("dialog").getByRole("link", { name: "Under the hood" }).click();
  await expect(page.getByLabel("Inspect")).toHaveValue(voter);
  await expect(dialog(page)).toBeVisible();
});

interface Final {
  readonly subject: string;
  readonly subject_id: string;
  readonly previous_checkpoint_id?: string;
  readonly observation: { restarts?: number; total_uptime?: number; start_time?: number };
  readonly as_of_time: number;
  readonly voter_ids: readonly string[];
  readonly signatures: readonly string[];
}

function finalOn(plaza: PlazaListener, subject: string): { readonly checkpoint: Final } {
  const finals = plaza
    .messages()
    .filter(({ topic }) => topic === "nara/checkpoint/final")
    .map(({ payload }) => JSON.parse(payload))
    .filter(({ checkpoint }) => checkpoint.subject === subject);
  expect(finals).toHaveLength(1);
  return finals[0];
}

/** The public keys from newspapers, by id. */
function keysOn(plaza: PlazaListener): ReadonlyMap<string, string> {
  const statuses = plaza
    .messages()
    .filter(({ topic }) => topic.startsWith("nara/newspaper/"))
    .map(({ payload }) => JSON.parse(payload).Status);
  return new Map(statuses.map(({ ID, PublicKey }) => [ID, PublicKey]));
}

/** SubjectPublicKeyInfo of Ed25519 before the 32 bytes of the key (RFC 8410, §4). */
const spkiHead = Buffer.from("302a300506032b6570032100", "hex");

const keyOf = (keys: ReadonlyMap<string, string>, id: string) =>
  createPublicKey({
    key: Buffer.concat([spkiHead, Buffer.from(keys.get(id) ?? "", "base64")]),
    format: "der",
    type: "spki",
  });

/** What a voter signs (docs/reference/protocol/mesh-runtime-checkpoints.md §5). */
const attestationOf = (final: Final, voterId: string): Buffer => {
  const { restarts = 0, total_uptime = 0, start_time = 0 } = final.observation;
  return Buffer.from(
    [
      "attestation:v2",
      ...[voterId, final.subject_id, final.as_of_time, restarts, total_uptime, start_time],
      final.previous_checkpoint_id ?? "",
    ].join(":"),
  );
};
