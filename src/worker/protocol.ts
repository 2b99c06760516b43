/**
 * What a page knows of its host and its nara: the types of messages and commands, and the limits and pure
 * rules that both sides apply. Nothing here loads the nara itself.
 */
import type { CommandName } from "./host/commands.ts";

export {
  maxNoteBytes,
  maxWaitForFirstReportMs,
  minAbsenceMs,
  minCheckpointIntervalS,
} from "../nara/base/limits.ts";
export { maxGuides } from "../nara/base/ports.ts";
export { nicknameLimit, postcardLimit } from "../nara/codec/written-text.ts";
export { compareHands, handIcons, hands, jokeKeyOfIndex, stamps } from "../nara/events/gestures.ts";
export { maxMemoryEvents, minMemoryEvents } from "../nara/identity/host.ts";
export { founderOf, trendNameOf } from "../nara/identity/looks.ts";
export { transportChoices } from "../nara/mesh/transport-mode.ts";
export { keepsSocial, remembersPostcards } from "../nara/trust/personality-filter.ts";
export { viewPartOf, withDelta } from "../nara/view/view-parts.ts";
export type { CommandInputs, CommandName, CommandResults, ReplacedNara } from "./host/commands.ts";
export type { PageView } from "./hosted-nara/hosted-nara.ts";
export type { QueuedPostcard } from "./hosted-nara/outbox.ts";
export type { HostState, ToHost, ToPage } from "./messaging/messages.ts";
export { buildId, isEmptyNewborn } from "./messaging/messages.ts";
export type { MemoryChoice, SettingChange, Settings } from "./storage/settings.ts";
export type { StorageState } from "./storage/storage.ts";

const defaultTimeoutMs = 20_000;
const timeoutsMs: { readonly [Name in CommandName]?: number } = {
  // Files with 320 000 events need much less.
  exportEvents: 600_000,
  importEvents: 600_000,
  importSoul: 600_000,
  // It waits for the server, and then for the deletion of the cookie.
  erase: 90_000,
};

/** How long a page waits for the result of a command. */
export const commandTimeoutMs = (name: CommandName): number => timeoutsMs[name] ?? defaultTimeoutMs;
