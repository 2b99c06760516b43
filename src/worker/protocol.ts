/**
 * The part of the worker's API that UI code may import: message and command types, shared limits,
 * and pure functions. None of these exports pulls the nara itself into the page's bundle.
 */
import type { CommandName } from "./host/commands.ts";

export {
  categoryOf,
  type EventCategory,
  eventCategories,
} from "../app/base/event-categories.ts";
export { compareHands, handIcons, hands } from "../app/base/hands.ts";
export type { QueuedPostcard } from "../app/device/postcard-outbox.ts";
export { findIgnoringTrait, listBlindSpots } from "../app/services/own-clout/blind-spots.ts";
export { viewPartOf, withDelta } from "../app/view/view-parts.ts";
export { isSuspicious } from "../nara/base/drops.ts";
export {
  maxNoteBytes,
  minAbsenceMs,
} from "../nara/base/limits.ts";
export { maxBootstrapPeers } from "../nara/base/ports.ts";
export { postcardLimit } from "../nara/codec/written-text.ts";
export { stamps } from "../nara/events/gestures.ts";
export { findNextCreditMs } from "../nara/events/journey-steps.ts";
export { maxMemoryEvents, minPageMemoryEvents } from "../nara/identity/host.ts";
export { type MemoryTier, memoryTiers } from "../nara/ledger/eviction-tiers.ts";
export { transportChoices } from "../nara/mesh/transport-mode.ts";
export { buildId } from "../shared/build-id.ts";
export type {
  CommandErrors,
  CommandInputs,
  CommandName,
  CommandResults,
  ReplacedNara,
} from "./host/commands.ts";
export type { GuestView, HostedView, PageView } from "./hosted-nara/hosted-nara.ts";
export type { HostState, ToHost, ToPage } from "./messaging/messages.ts";
export type { MemoryChoice, SettingChange, Settings } from "./storage/settings.ts";
export type { StorageState } from "./storage/storage.ts";

const defaultTimeoutMs = 20_000;
const timeoutsMs: { readonly [Name in CommandName]?: number } = {
  exportEvents: 600_000,
  importEvents: 600_000,
  exportBackup: 600_000,
  readBackup: 600_000,
  inspectSoul: 600_000,
  importSoul: 600_000,
  // Covers two consecutive requests: the erasure, and the deletion of the recovery cookie.
  erase: 90_000,
};

/** Returns how long a page waits for the result of a command. */
export const commandTimeoutMs = (name: CommandName): number => timeoutsMs[name] ?? defaultTimeoutMs;
