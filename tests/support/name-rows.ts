/** Rows for tests that need a name to be known. */

import type { Clock } from "../../src/nara/base/ports.ts";
import { type StoredAppearance, use } from "../../src/server/store/name-row.ts";
import { openNameRows } from "../../src/server/store/name-rows.ts";
import type { Store } from "../../src/server/store/store.ts";

export const someAppearance: StoredAppearance = {
  id: "B0b",
  aura: { primary: "#000000", secondary: "#ffffff" },
  personality: { agreeableness: 1, sociability: 2, chill: 3 },
  flair: "",
  trend: "",
  trendEmoji: "",
};

type Now = Pick<Clock, "nowNs">;

export const reserveName = (store: Store, clock: Now, name: string, key: string) =>
  openNameRows({ store, clock }).update(name, (row, nowMs) => use(row, key, nowMs));

export const storeAppearance = (store: Store, clock: Now, name: string, key: string, trend = "") =>
  openNameRows({ store, clock }).storeSighting(name, {
    key,
    appearance: { ...someAppearance, trend },
    reason: "embedded",
  });
