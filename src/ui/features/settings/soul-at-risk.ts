/** Whether the page should remind a person to save the soul, because the browser may delete it. */
import type { NaraClient } from "../../base/nara-client.ts";
import type { PageFlags } from "../../base/page-context.ts";

/** A page that is opened again sooner is still the same visit. */
const laterVisitMs = 3_600_000;

export interface SoulAtRiskParts {
  readonly client: Pick<NaraClient, "ask">;
  readonly flags: Pick<PageFlags, "has">;
  /** Undefined on pages without HTTPS. */
  readonly storage: Pick<StorageManager, "persisted"> | undefined;
  readonly nowMs: number;
}

export const isSoulAtRisk = async (parts: SoulAtRiskParts): Promise<boolean> => {
  if (parts.flags.has("soul-reminder-closed")) return false;
  const visit = await parts.client.ask("last-visit", {});
  if (!visit.ok || visit.value === null) return false;
  if (parts.nowMs - visit.value.endedAtMs < laterVisitMs) return false;
  return !(await parts.storage?.persisted().catch(() => false));
};
