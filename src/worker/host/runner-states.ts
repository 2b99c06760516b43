/**
 * The states and transitions of the nara runner (nara-runner.ts). This module is pure.
 *
 * | state | what the runner does | event → next state |
 * |---|---|---|
 * | `stopped` | nothing | `start` → `queued` |
 * | `queued` | waits for the tasks from before the last stop | `dequeued` → `recovering` |
 * | `recovering` | looks for a stored soul, and then for a recovery cookie | `load` → `loading`; `no-soul` → `no-nara`; `unreadable` → `soul-unreadable` |
 * | `no-nara` | waits for the user, and retries a failed recovery | as `recovering`; `run` → `preparing` |
 * | `soul-unreadable` | waits for the user | `load` → `loading`; `run` → `preparing` |
 * | `loading` | loads the identity, or mints one | `identified` → `locking`; `unreadable` → `soul-unreadable` |
 * | `locking` | waits for the runtime, and tries the lock | `run` → `preparing`; `lock-busy` → `elsewhere` |
 * | `elsewhere` | waits for the lock | `load` → `loading` |
 * | `preparing` | reads the settings and the tombstone | `prepared` → `launching`; `erased` → `erased`; `unreadable` → `soul-unreadable` |
 * | `launching` | starts the nara, and loads its user data | `launched` → `running` |
 * | `running` | forwards the view, and renews the cookie | `configured` → `running`; `suspend` → `suspended` |
 * | `suspended` | stops the nara, and completes a change | `run` → `preparing`; `displaced` → `on-other-device`; `erased` → `erased`; `cleared` → `signed-out`; `unreadable` → `soul-unreadable` |
 * | `on-other-device` | hands over unsent changes, and waits for the user | `reported` → `on-other-device`; `suspend` → `suspended`; `run` → `preparing` |
 * | `erased` | waits for the user | `run` → `preparing`; `cleared` → `signed-out` |
 * | `signed-out` | tells the pages | `no-soul` → `no-nara` |
 *
 * `stop` leads to `stopped` from every state. Events that are not listed are ignored, so a change
 * that was interrupted by a stop cannot start a nara.
 */

import type { HandoverStatus } from "../../app/device/handover.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { HostedNara, NaraFactory } from "../hosted-nara/hosted-nara.ts";
import type { HostState, NaraCopy, SignOutReason, ToHost } from "../messaging/messages.ts";
import type { RestoredIdentity } from "../storage/recovery-cookie.ts";
import type { Settings } from "../storage/settings.ts";
import type { StoredSoulError } from "../storage/soul-store.ts";
import type * as storedUserData from "../storage/stored-user-data.ts";

export type StartingHello = Pick<
  Extract<ToHost, { type: "hello" }>,
  "origin" | "bringsNara" | "invitation" | "copy"
>;

/**
 * The state that a nara resumes from: its `life` (start time, restarts and uptime), and its exported
 * ledger (`memories`).
 */
export type Continuation = Partial<Pick<NaraCopy, "life" | "memories">>;

/**
 * A temporary stay of the user's nara in a website village, which is the separate plaza of a
 * third-party site that embeds naras. It is not persisted.
 */
interface VillageVisit {
  readonly village: string;
  /** The ledger from before the visit, which is restored afterwards. */
  readonly memories: Blob;
}

/**
 * How a nara is stopped. `silent` omits the chau, because the nara continues.
 * `by-caller` is for an erasure, which stops the nara itself.
 */
export type StopMode = "chau" | "silent" | "by-caller";

/** A nara and the name of its lock. The lock is retained for as long as the state names it. */
export interface Claim {
  readonly identity: Identity;
  readonly lock: string;
}

/** How a nara is to be started. */
export interface Launch {
  readonly continuation?: Continuation | undefined;
  readonly villageVisit?: VillageVisit | undefined;
}

/** What the runner needs from the host's second stage (host-runtime.ts). */
export interface RunnerRuntime
  extends Pick<
    typeof storedUserData,
    | ("markNameEstablished" | "deleteCache" | "clearExceptReplaced")
    | ("becomeNewDevice" | "unlistStoredDevice" | "resumeDevice")
  > {
  readonly naraFactory: NaraFactory;
  inviterIn(invitation: string | undefined): string | undefined;
}

interface Prepared {
  readonly settings: Settings;
  readonly runtime: RunnerRuntime;
}

interface Displacement {
  readonly settings: Settings;
  /** False if the server is known to offer no sync. */
  readonly mayOfferSync: boolean;
  readonly handover: HandoverStatus;
  /** Lets the nara resume if the user chooses to use it on this device again. */
  readonly continuation: Continuation;
}

interface Load {
  /** The identity from the recovery cookie, which is not stored yet. */
  readonly restored?: RestoredIdentity | undefined;
  /** A page's copy of the nara from an earlier host. */
  readonly copy?: NaraCopy | undefined;
}

interface NoSoul {
  readonly reason: Extract<HostState, { status: "no-nara" }>["reason"];
  /** Present if the recovery is to be retried. `count` is the number of retries so far. */
  readonly retry?: { readonly hello: StartingHello; readonly count: number };
}

type State<Status, Data = unknown> = Readonly<{ status: Status } & Data>;
type Event<Type, Data = unknown> = Readonly<{ type: Type } & Data>;

export type RunnerState =
  | State<"stopped">
  | State<"queued", { hello: StartingHello }>
  | State<"recovering", { hello: StartingHello }>
  | State<"no-nara", NoSoul>
  | State<"soul-unreadable", { stored: string; error: StoredSoulError }>
  | State<"loading", Load>
  | State<"locking", { identity: Identity } & Launch & Pick<Load, "restored">>
  | State<"elsewhere", Claim>
  | State<"preparing", Claim & Launch>
  | State<"launching", Claim & Launch & Prepared>
  | State<
      "running",
      Claim & Pick<Launch, "villageVisit"> & { nara: HostedNara; settings: Settings }
    >
  | State<"suspended", Claim>
  | State<"on-other-device", Claim & Displacement>
  | State<"erased", Claim>
  | State<"signed-out", { reason: SignOutReason }>;

export type StateOf<Status extends RunnerState["status"]> = Extract<
  RunnerState,
  { status: Status }
>;

export type RunnerEvent =
  | Event<"start", { hello: StartingHello }>
  | Event<"dequeued">
  | Event<"load", Load>
  | Event<"no-soul", NoSoul>
  | Event<"unreadable", { stored?: string; error: StoredSoulError }>
  | Event<"identified", { identity: Identity }>
  | Event<"lock-busy", { lock: string }>
  | Event<"run", Claim & Launch>
  | Event<"prepared", Prepared>
  | Event<"launched", { nara: HostedNara }>
  | Event<"configured", { settings: Settings }>
  | Event<"suspend", { stopMode: StopMode }>
  | Event<"displaced", Displacement>
  | Event<"reported", { handover: HandoverStatus }>
  | Event<"erased">
  | Event<"cleared", { reason: SignOutReason }>
  | Event<"stop">;

const withoutNara = ["no-nara", "soul-unreadable"] as const;
const withStoppedNara = ["suspended", "on-other-device", "erased"] as const;

/** Returns the state after an event, or `state` itself if it ignores the event. */
// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a flat table of transitions
export function nextState(state: RunnerState, event: RunnerEvent): RunnerState {
  switch (event.type) {
    case "start":
      return isIn(state, "stopped") ? { status: "queued", hello: event.hello } : state;
    case "dequeued":
      return isIn(state, "queued") ? { ...state, status: "recovering" } : state;
    case "load":
      if (!isIn(state, "recovering", "elsewhere", ...withoutNara)) return state;
      return { ...dataOf(event), status: "loading" };
    case "no-soul":
      if (!isIn(state, "recovering", "no-nara", "signed-out")) return state;
      return { ...dataOf(event), status: "no-nara" };
    case "unreadable":
      if (!isIn(state, "recovering", "no-nara", "loading", "preparing", "suspended")) return state;
      return { stored: "", ...dataOf(event), status: "soul-unreadable" };
    case "identified": {
      if (!isIn(state, "loading")) return state;
      const continuation = state.copy?.naraId === event.identity.id ? state.copy : undefined;
      return {
        status: "locking",
        identity: event.identity,
        continuation,
        restored: state.restored,
      };
    }
    case "lock-busy":
      if (!isIn(state, "locking")) return state;
      return { status: "elsewhere", identity: state.identity, lock: event.lock };
    case "run":
      if (!isIn(state, "locking", ...withoutNara, ...withStoppedNara)) return state;
      return { ...dataOf(event), status: "preparing" };
    case "prepared":
      return isIn(state, "preparing") ? { ...state, ...dataOf(event), status: "launching" } : state;
    case "launched": {
      if (!isIn(state, "launching")) return state;
      const { settings, villageVisit } = state;
      return { ...claimOf(state), status: "running", nara: event.nara, settings, villageVisit };
    }
    case "configured":
      return isIn(state, "running") ? { ...state, settings: event.settings } : state;
    case "suspend":
      if (!isIn(state, "running", "on-other-device")) return state;
      return { ...claimOf(state), status: "suspended" };
    case "displaced":
      if (!isIn(state, "suspended")) return state;
      return { ...claimOf(state), ...dataOf(event), status: "on-other-device" };
    case "reported":
      return isIn(state, "on-other-device") ? { ...state, ...dataOf(event) } : state;
    case "erased":
      if (!isIn(state, "preparing", "suspended")) return state;
      return { ...claimOf(state), status: "erased" };
    case "cleared":
      if (!isIn(state, "suspended", "erased")) return state;
      return { ...dataOf(event), status: "signed-out" };
    case "stop":
      return { status: "stopped" };
  }
}

export const isIn = <Status extends RunnerState["status"]>(
  state: RunnerState,
  ...statuses: readonly Status[]
): state is StateOf<Status> => statuses.some((status) => status === state.status);

/** Returns whether the runner is stopped or between two states that pages can display. */
export const isTransient = (state: RunnerState) =>
  isIn(
    state,
    "stopped",
    "queued",
    "recovering",
    "loading",
    "locking",
    "preparing",
    "launching",
    "suspended",
  );

export type NoNaraError =
  | { readonly code: "no-nara" | "starting" }
  | { readonly code: "use-other-tab" | "on-other-device"; readonly name: string };

/** Returns why no nara is running. */
export function noNaraError(state: RunnerState): NoNaraError {
  if (isIn(state, "elsewhere")) return { code: "use-other-tab", name: state.identity.name };
  if (isIn(state, "on-other-device")) return { code: "on-other-device", name: state.identity.name };
  return isIn(state, "erased", ...withoutNara) ? { code: "no-nara" } : { code: "starting" };
}

const claimOf = ({ identity, lock }: Claim): Claim => ({ identity, lock });

const dataOf = <Given extends RunnerEvent>({ type: _, ...data }: Given) => data;
