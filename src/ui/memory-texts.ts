/** Texts about remembered events and opinions. Loaded with the dialogs that need them. */
import type { MemoryMode } from "../nara/identity/memory-mode.ts";
import type { ForgetReason } from "../nara/ledger/ledger-types.ts";
import type { Belief, ReasonStatus } from "../nara/projections/reasons.ts";
import type { BeliefView, NeighbourView, ReasonView } from "../nara/view/view.ts";
import { withSign } from "./texts/amounts.ts";
import { duration, onlineLabel, timeAgo } from "./texts.ts";

/** "Hey there" for the kind `hey-there`. */
export const kindLabel = (kind: string): string =>
  kind.charAt(0).toUpperCase() + kind.slice(1).replace("-", " ");

/** Why an event was forgotten (src/nara/ledger/ledger-types.ts, ForgetReason). */
export const forgetReasonTexts: Readonly<Record<ForgetReason, string>> = {
  capacity: "there was no more room",
  ping_retention: "a newer ping said the same",
  compaction: "the same nara reported enough about it",
  removed: "its nara has been gone for long",
  replaced: "a better proven copy arrived",
};

export const forgetReasons = Object.keys(forgetReasonTexts) as readonly ForgetReason[];

/** The size of each memory mode (src/nara/identity/memory-mode.ts). */
export const memoryModeText = (mode: MemoryMode): string =>
  ({
    short: "Short: 20 000 events, about 12 MB",
    medium: "Medium: 80 000 events, about 50 MB",
    hog: "Very large: 320 000 events, about 200 MB",
    custom: "Custom number",
  })[mode];

export const statusLabel = (status: ReasonStatus): string =>
  ({ kept: "counts", outlier: "outlier", superseded: "outdated", untrusted: "not trusted yet" })[
    status
  ];

export const statusMeaning = (status: ReasonStatus): string =>
  ({
    kept: "Your nara's opinion includes this.",
    outlier: "This is too different from what the others say, so it is ignored.",
    superseded: "Something newer or better proven replaced this.",
    untrusted: "Your nara has not known this witness for long enough.",
  })[status];

export const beliefLabel = (belief: Belief): string =>
  ({
    online: "Online status",
    "start-time": "First seen",
    restarts: "Restarts",
    "last-restart": "Last restart",
    uptime: "Time awake",
    clout: "How much your nara likes it",
  })[belief];

const unknown = "unknown";

/** The value of an opinion, or what one witness says. */
export const valueText = (belief: Belief, value: number, nowMs: number): string => {
  switch (belief) {
    case "online":
      return value > 0 ? "online" : "not online";
    case "start-time":
    case "last-restart":
      return value > 0 ? timeAgo(nowMs, value * 1000) : unknown;
    case "restarts":
      return String(value);
    case "uptime":
      return value > 0 ? duration(value * 1000) : unknown;
    case "clout":
      return withSign(value);
  }
};

/**
 * The value in the view of a neighbour. It can differ from what the events say, because newspapers
 * and howdys count too. Undefined for opinions that follow from events alone.
 */
export const shownValueText = (
  belief: Belief,
  { online, firstSeenAtMs, restarts, lastRestartAtMs }: NeighbourView,
  nowMs: number,
): string | undefined => {
  const when = (atMs: number): string => (atMs > 0 ? timeAgo(nowMs, atMs) : unknown);
  switch (belief) {
    case "online":
      return onlineLabel(online);
    case "start-time":
      return when(firstSeenAtMs);
    case "restarts":
      return String(restarts);
    case "last-restart":
      return when(lastRestartAtMs);
    default:
      return undefined;
  }
};

/** The value that follows from the events alone. */
export const eventsValueText = ({ belief, value, online }: BeliefView, nowMs: number): string =>
  belief === "online" ? onlineLabel(online) : valueText(belief, value, nowMs);

/** "bob: 7": a witness and what it says. Events about uptime have no value of their own. */
export const witnessText = (
  belief: Belief,
  { reporter, value }: Pick<ReasonView, "reporter" | "value">,
  nowMs: number,
): string => {
  if (belief === "uptime" && reporter !== "") return reporter;
  return `${reporter || "many witnesses"}: ${valueText(belief, value, nowMs)}`;
};
