/**
 * Manages the lifecycle of the nara whose soul is stored in this browser profile: starting,
 * stopping, replacing and erasing it.
 *
 * A host is a worker that runs a nara for pages. An exclusive lock on the nara's public key
 * prevents two hosts from running the same nara. A host that cannot acquire the lock waits, and
 * takes over when its holder terminates.
 *
 * The runner is a state machine. runner-states.ts has the table of transitions, and
 * runner-machine.ts executes them and releases the resources. This module assigns each state its
 * work.
 */

import type { NaraViewDelta } from "../../app/view/view-parts.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import { appearanceOf } from "../../nara/identity/aura.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { HostedNara } from "../hosted-nara/hosted-nara.ts";
import type { HostState, NaraCopy, NaraPreview } from "../messaging/messages.ts";
import type { SettingChange, Settings } from "../storage/settings.ts";
import type { ChangeIdentityOptions, ChangeResult, RunnerContext } from "./runner-changes.ts";
import * as changes from "./runner-changes.ts";
import * as leaving from "./runner-leaving.ts";
import { createRunnerMachine } from "./runner-machine.ts";
import { claim, load, type NaraRunnerDeps, prepare, recover } from "./runner-startup.ts";
import {
  isTransient,
  type NoNaraError,
  noNaraError,
  type RunnerEvent,
  type RunnerState,
  type StartingHello,
  type StateOf,
} from "./runner-states.ts";

/** Runs one nara at a time. All errors are messages for the user. */
export interface NaraRunner {
  /** Returns the state as pages see it. */
  state(): HostState;
  /**
   * Starts the nara, unless it has already been started.
   *
   * Without a stored soul, tries the recovery cookie. If there is no cookie, creates a new nara,
   * unless the user is about to sign in (`bringsNara`). If `hello.copy` belongs to the same nara,
   * the nara resumes from that copy.
   */
  start(hello: StartingHello): void;
  /**
   * Stops the nara. The chau is sent synchronously, because the worker may be terminated
   * immediately. The promise resolves after disconnecting and releasing the lock.
   */
  stop(): Promise<void>;
  /** Returns the running nara, or an error that explains why there is none. */
  nara(): Result<HostedNara, NoNaraError>;
  /** Returns the current identity, even if the runtime has not loaded or the nara runs elsewhere. */
  identity(): Result<Identity, NoNaraError>;
  /**
   * Returns a copy from which another host can resume the nara, or undefined if the nara is not
   * running here or cannot be copied. Pages then retain their previous copy.
   */
  copy(): Promise<NaraCopy | undefined>;
  /** Resolves when all currently queued tasks have finished. */
  settled(): Promise<void>;
  /**
   * Adds a task to the serial queue, and resolves with undefined if it throws. The methods below
   * must be called only from such a task.
   */
  enqueue<Output>(task: () => Promise<Output>): Promise<Output | undefined>;
  /** Replaces the stored identity, and runs the new nara. */
  changeIdentity(next: Identity, options?: ChangeIdentityOptions): Promise<ChangeResult>;
  /** Resumes the nara on this device after another device has taken it over. */
  useHere(): Promise<ChangeResult>;
  /** Stops the nara, and deletes the cookie and all stored data. An erased nara spares those it replaced. */
  signOut(): Promise<ChangeResult>;
  /** Erases the nara and those that it has replaced on their server, and then signs out. */
  erase(): Promise<ChangeResult>;
  /** Erases a replaced nara on its server. Its data stays on this device. */
  eraseReplaced(identity: Identity, settings: Settings): Promise<ChangeResult>;
  /**
   * Moves the nara to a website village, or back to its usual plaza if `village` is undefined. On
   * return, the nara's earlier ledger is restored, and the events from the village are discarded.
   */
  goToVillage(village: string | undefined): Promise<ChangeResult>;
  /** Restarts the nara with an empty ledger. */
  restart(): Promise<ChangeResult>;
  /** Restarts the nara under a generated name if its name is taken. */
  takeNextName(): Promise<ChangeResult>;
  /** Stores a setting and applies it to the running nara. */
  changeSetting(change: SettingChange): Promise<ChangeResult>;
}

interface RunnerListeners {
  /** Called when the identity has loaded, and when the status, a setting or the nara has changed. */
  onState(): void;
  onDelta(delta: NaraViewDelta, nara: HostedNara): void;
}

type Change<Args extends readonly unknown[], Output> = (
  context: RunnerContext,
  old: StateOf<"running">,
  ...args: Args
) => Promise<Output>;

const restoreBackoff = { firstMs: 1000, maxMs: 15_000 };

export function createNaraRunner(
  deps: NaraRunnerDeps,
  { onState, onDelta }: RunnerListeners,
): NaraRunner {
  const machine = createRunnerMachine(deps, {
    perform,
    onTransition(state) {
      if (state.status === "locking" || !isTransient(state)) onState();
    },
  });
  const context: RunnerContext = { ...deps, machine, origin: "" };
  /** The id of the nara that was restored from the recovery cookie, if any. */
  let restoredId: string | undefined;

  async function perform(
    state: RunnerState,
    signal: AbortSignal,
  ): Promise<RunnerEvent | undefined> {
    const cancelOnExit = (cancel: Cancel): void => signal.addEventListener("abort", () => cancel());
    const enqueueStep = (step: () => RunnerEvent | Promise<RunnerEvent>): void =>
      void machine.enqueue(async () => signal.aborted || machine.send(await step()));

    switch (state.status) {
      case "queued":
        context.origin = state.hello.origin;
        context.invitation = state.hello.invitation;
        context.replacedName = undefined;
        enqueueStep(() => ({ type: "dequeued" }));
        return;
      case "recovering":
        return recover(deps, state.hello, 0);
      case "no-nara": {
        if (state.reason === "erased") void deps.cookie.remove();
        if (state.retry === undefined) return;
        const { hello, count } = state.retry;
        const retry = () => enqueueStep(() => recover(deps, hello, count + 1));
        cancelOnExit(deps.clock.after(backoffMs(restoreBackoff, count), retry));
        return;
      }
      case "loading":
        restoredId = state.restored?.id ?? restoredId;
        return load(deps, state);
      case "locking":
        return claim(deps, state, machine);
      case "elsewhere":
        // Load the identity again, because the other host may have replaced it.
        cancelOnExit(machine.waitForLock(state.lock, () => enqueueStep(() => ({ type: "load" }))));
        return;
      case "preparing":
        return prepare(deps, state, context.origin);
      case "launching":
        return launch(context, state, signal);
      case "running":
        cancelOnExit(state.nara.watch((delta) => onDelta(delta, state.nara)));
        cancelOnExit(state.nara.gate.onChange(onState));
        cancelOnExit(deps.cookie.follow(state.nara));
        return;
      case "on-other-device":
        return handOver(context, state, signal);
      case "signed-out":
        return { type: "no-soul", reason: "requested" };
      default:
        return;
    }
  }

  const noNara = () => err(noNaraError(machine.state()));

  /** Wraps a change that needs a running nara, so that it returns an error in all other states. */
  const whileRunning =
    <Args extends readonly unknown[]>(change: Change<Args, ChangeResult>) =>
    async (...args: Args): Promise<ChangeResult> => {
      const state = machine.state();
      return state.status === "running" ? change(context, state, ...args) : noNara();
    };

  return {
    state: () => hostStateOf(context, restoredId),
    start: (hello) => void machine.send({ type: "start", hello }),
    stop: machine.stop,
    nara() {
      const state = machine.state();
      return state.status === "running" ? ok(state.nara) : noNara();
    },
    identity() {
      const state = machine.state();
      return "identity" in state ? ok(state.identity) : noNara();
    },
    async copy() {
      const state = machine.state();
      const copy = state.status === "running" ? await changes.copyOf(state) : undefined;
      return copy?.ok ? copy.value : undefined;
    },
    settled: () => machine.enqueue(async () => {}),
    enqueue: machine.enqueue,
    changeIdentity: (next, options) => changes.changeIdentity(context, next, options),
    useHere: () => changes.useHere(context),
    signOut: () => leaving.signOut(context),
    erase: whileRunning(leaving.erase),
    eraseReplaced: (identity, settings) => leaving.eraseReplaced(context, identity, settings),
    goToVillage: whileRunning(changes.goToVillage),
    restart: whileRunning(changes.restart),
    // Another tab may have answered the same question already.
    takeNextName: whileRunning(async (_, old) =>
      old.nara.view().ownName.refusal === "taken"
        ? changes.takeNextName(context, old)
        : ok(undefined),
    ),
    changeSetting: whileRunning(changes.changeSetting),
  };
}

/** Derives a nara's name and look from its identity, without revealing its soul. */
export const previewOf = (identity: Identity): NaraPreview => ({
  name: identity.name,
  ...appearanceOf(identity),
});

async function launch(
  context: RunnerContext,
  state: StateOf<"launching">,
  signal: AbortSignal,
): Promise<RunnerEvent> {
  const { machine } = context;
  const { life, memories } = state.continuation ?? {};
  /** Queues a change that the nara requests, and skips it if that nara has stopped by then. */
  const request = <Args extends readonly unknown[]>(
    change: Change<Args, unknown>,
    ...args: Args
  ): Promise<unknown> =>
    machine.enqueue(async () => {
      const old = machine.state();
      return old.status === "running" && old.nara === nara && change(context, old, ...args);
    });
  const { naraFactory, inviterIn } = state.runtime;
  // The server assigns villages by name, and puts a new name into its inviter's village. Pass the
  // old name as the inviter, so that a renamed nara stays in its village.
  const invitedBy = context.replacedName ?? inviterIn(context.invitation);
  const settings = {
    ...changes.startSettingsOf(context, state),
    invitedBy,
    invitation: context.invitation,
  };
  const nara = naraFactory.create(state.identity, settings, {
    earlierLife: life,
    onReplaced: () => void request(changes.yieldToOtherDevice),
    onErased: () => void request(leaving.handleErasure),
    onMoved: () => void request(changes.restart),
    onSignedOut: () => void request(leaving.handleSignOut),
    replaceName: (ownedName) => request(changes.takeNextName, ownedName),
  });
  machine.startNara(nara);
  // Load the user data now, because the first view must include it. A failure is reported through
  // the storage state.
  await nara.userData.load();
  if (memories !== undefined && !signal.aborted) void nara.importEvents(memories);
  return { type: "launched", nara };
}

async function handOver(
  context: RunnerContext,
  state: StateOf<"on-other-device">,
  signal: AbortSignal,
): Promise<undefined> {
  const { machine } = context;
  const { naraFactory } = await context.loadRuntime();
  if (signal.aborted) return;
  const enqueue = (task: () => Promise<void>): void =>
    void machine.enqueue(async () => signal.aborted || task());
  const settings = changes.startSettingsOf(context, state);
  const handover = naraFactory.createHandover?.(state.identity, settings, {
    earlierLife: state.continuation.life,
    mayOfferSync: state.mayOfferSync,
    onStatus: (status) => enqueue(() => machine.send({ type: "reported", handover: status })),
    onErased: () => enqueue(() => leaving.handleErasure(context, state)),
    onSignedOut: () => enqueue(() => leaving.handleSignOut(context, state)),
  });
  if (handover !== undefined) machine.startHandover(handover);
}

function hostStateOf(
  { machine, storage }: RunnerContext,
  restoredId: string | undefined,
): HostState {
  const state = machine.state();
  if (isTransient(state)) {
    if (!("identity" in state)) return { status: "starting" };
    const { identity } = state;
    return {
      status: "starting",
      me: { ...previewOf(identity), isNewborn: identity.isNewborn === true },
    };
  }
  switch (state.status) {
    case "soul-unreadable":
    case "signed-out":
      return state;
    case "no-nara":
      return { status: state.status, reason: state.reason };
    case "elsewhere":
    case "erased":
      return { status: state.status, name: state.identity.name };
    case "on-other-device":
      return { status: state.status, name: state.identity.name, ...state.handover };
    case "running":
      return {
        status: state.status,
        view: state.nara.view(),
        settings: state.settings,
        storage: storage.state(),
        isRestored: state.identity.id === restoredId,
        village: state.villageVisit?.village,
      };
  }
}
