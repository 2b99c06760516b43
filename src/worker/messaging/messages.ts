/**
 * The protocol between pages and their host, the worker that runs their nara. Pages send commands,
 * and receive the view: all that a page may know about the nara. The commands and the parts of the
 * view are declared by the nara's services and in host/commands.ts.
 *
 * | page sends | host responds |
 * |---|---|
 * | nothing (it only connects) | `started`. A page that was connected to an earlier host then repeats its `hello`. `locked` may follow |
 * | `hello` | `welcome`, followed by a `state` snapshot |
 * | `hello` from another build, loaded before the host | only `welcome`. The page is outdated, and reloads |
 * | `hello` from another build, loaded after the host | the host is outdated, and terminates. Its pages get a `welcome` with the new build id, and reload. Pages without an accepted `hello` get `hostIsEnding`, and open a new worker |
 * | `command` | `result` with the same `id` |
 * | `trace` | `trace` batches, until the page unsubscribes or leaves. A page subscribes again after each `welcome` |
 * | `ping` | `pong` |
 * | `leaving`, `fingerprint` | nothing |
 *
 * After the snapshot, the host sends at most one `delta` per display frame, with consecutive `seq`
 * numbers. `epoch` is a random id of the host instance. A page that sees a new epoch repeats its
 * `hello`.
 *
 * While several pages are open, each receives a `copy` of the nara every minute, from which the
 * next host can resume.
 *
 * `protocol` is the build id. Different builds exchange only `hello` and `welcome`, so `protocol`
 * and `loadedAtMs` must keep their meaning in all builds (docs/explanation/browser.md).
 */

import type { HandoverStatus } from "../../app/device/handover.ts";
import type { TraceBatch } from "../../app/view/trace-view.ts";
import type { NaraAppearance } from "../../app/view/view.ts";
import type { NaraViewDelta } from "../../app/view/view-parts.ts";
import type { Appearance } from "../../nara/base/appearance.ts";
import type { Failure } from "../../nara/base/failure.ts";
import type { Result } from "../../nara/base/result.ts";
import type { EarlierLife } from "../../nara/runtime/settings.ts";
import type { Capabilities } from "../../shared/capabilities.ts";
import type { HostedView } from "../hosted-nara/hosted-nara.ts";
import type { RestoreError } from "../storage/recovery-cookie.ts";
import type { Settings } from "../storage/settings.ts";
import type { StoredSoulError } from "../storage/soul-store.ts";
import type { StorageState } from "../storage/storage.ts";

/**
 * Sentinel for `protocol` in a `welcome`: the host is terminating, and the page should open a new
 * worker.
 */
export const hostIsEnding = 0;

export type ToHost =
  | {
      readonly type: "hello";
      readonly protocol: number;
      /** When the page was loaded, in Unix milliseconds of the uncorrected device clock. */
      readonly loadedAtMs: number;
      /**
       * The name of the Web Lock that the page holds while it is open. Undefined if Web Locks are
       * unavailable.
       */
      readonly pageLock?: string | undefined;
      /**
       * True if the worker keeps running for a while after its last page has closed
       * (`extendedLifetime`).
       */
      readonly outlivesPages: boolean;
      /**
       * The page's origin, from which the URLs of the server's plaza and mesh endpoint are derived.
       */
      readonly origin: string;
      /**
       * True if the user may be about to sign in with an existing nara, so the host must not create
       * one.
       */
      readonly bringsNara: boolean;
      /**
       * The invitation code that the page was opened with. A new nara joins the inviter's village.
       */
      readonly invitation?: string | undefined;
      /** The latest copy of the nara that the page has received. */
      readonly copy?: NaraCopy | undefined;
    }
  | { readonly type: "leaving" }
  | { readonly type: "ping" }
  /**
   * The 32 bytes from which to mint the next new soul, in place of random ones. Only browser tests
   * send this, because they cannot seed a worker's randomness.
   */
  | { readonly type: "fingerprint"; readonly bytes: Uint8Array }
  | { readonly type: "trace"; readonly isSubscribed: boolean }
  /** `input` is the array of the command's arguments. */
  | {
      readonly type: "command";
      readonly id: number;
      readonly name: string;
      readonly input: unknown;
    };

/** The state from which a new host resumes the nara if the current host terminates unexpectedly. */
export interface NaraCopy {
  readonly naraId: string;
  /** The nara's start time, restarts and uptime. */
  readonly life: EarlierLife;
  /** The ledger, as JSON Lines. */
  readonly memories: Blob;
}

export type ToPage =
  | { readonly type: "welcome"; readonly protocol: number; readonly epoch: string }
  | {
      readonly type: "state";
      readonly epoch: string;
      readonly seq: number;
      readonly state: HostState;
      /** The offset from the device's clock to the nara's clock. Defaults to 0. */
      readonly clockOffsetMs?: number;
      /** What the deployment offers. Undefined until its server has been reached. */
      readonly capabilities?: Capabilities | undefined;
    }
  | {
      readonly type: "delta";
      readonly epoch: string;
      readonly seq: number;
      readonly delta: NaraViewDelta;
    }
  | { readonly type: "trace"; readonly batch: TraceBatch }
  /** The type of `result` is the return type of the command. */
  | { readonly type: "result"; readonly id: number; readonly result: Result<unknown, Failure> };

/** Every message that a host sends. page/host-link.ts passes only those of `ToPage` to the UI. */
export type ToLink =
  | { readonly type: "started" }
  /** The host holds the Web Lock with this name until it terminates. */
  | { readonly type: "locked"; readonly hostLock: string }
  | { readonly type: "pong" }
  /** The host could not load its runtime, and has terminated. */
  | { readonly type: "aborted" }
  | { readonly type: "copy"; readonly copy: NaraCopy }
  | ToPage;

/** The host's end of the connection to one page. */
export interface PagePort {
  /** True if the worker is terminated when this page closes. */
  readonly ownsWorker?: boolean;
  post(message: ToLink): void;
  onMessage(listener: (message: unknown) => void): void;
}

/** The page's end of the connection to a shared or dedicated worker. */
export interface WorkerPort {
  /** True if the worker keeps running for a while after its last page has closed. */
  readonly outlivesPages: boolean;
  post(message: ToHost): void;
  onMessage(listener: (message: ToLink) => void): void;
  /** Sets the listener for a worker script that fails to load or run. */
  onError(listener: () => void): void;
  close(): void;
}

/** A nara's name and look, as far as they follow from its soul. */
export type NaraPreview = Pick<NaraAppearance, "name" | keyof Appearance>;

/**
 * The host's state. It is resent in full when the status, a setting or the clock offset changes.
 * Deltas update only `view`.
 */
export type HostState =
  /**
   * `me` is sent as soon as the soul is known, without waiting for the runtime. The nara may still
   * turn out to be erased or running elsewhere, or have to take another name.
   */
  | { readonly status: "starting"; readonly me?: NaraPreview & { readonly isNewborn: boolean } }
  | {
      readonly status: "running";
      readonly view: HostedView;
      readonly settings: Settings;
      readonly storage: StorageState;
      /** The village of a third-party website that the nara is visiting, if any. */
      readonly village?: string | undefined;
      /**
       * True if the browser had lost the nara, and this host has restored it from the server with
       * the recovery cookie.
       */
      readonly isRestored?: boolean;
    }
  /** The server has erased this nara. Its data stays on this device until the user removes it. */
  | { readonly status: "erased"; readonly name: string }
  /**
   * There is no nara yet, and the user must sign in or create one. `requested` means that
   * `bringsNara` suppressed the automatic creation.
   */
  | { readonly status: "no-nara"; readonly reason: "requested" | RestoreError }
  /**
   * The device has been cleared, and pages must clear their own storage. `no-nara` follows immediately.
   */
  | { readonly status: "signed-out"; readonly reason: SignOutReason }
  /** The soul or its settings are unreadable. Nothing is overwritten until the user decides. */
  | { readonly status: "soul-unreadable"; readonly stored: string; readonly error: StoredSoulError }
  /** Another host in this browser profile is running the nara. */
  | { readonly status: "elsewhere"; readonly name: string }
  /** Another device has opened the same soul more recently, and is running the nara. */
  | ({ readonly status: "on-other-device"; readonly name: string } & HandoverStatus);

/** `erased` only if the server has confirmed the erasure of the nara. */
export type SignOutReason = "requested" | "erased" | "by-other-device";
