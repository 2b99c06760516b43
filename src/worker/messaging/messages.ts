/**
 * The messages between pages and the worker that hosts their nara. Commands and parts of the view are
 * declared by the services and in host/commands.ts.
 *
 * | page says | host answers |
 * |---|---|
 * | nothing: it only connects | `started`. If the page knew another host, it says `hello` |
 * | `hello` | `welcome`, then one `state` (snapshot) |
 * | `hello` of another build, loaded before the host | only `welcome`; the page is outdated and reloads |
 * | `hello` of another build, loaded after the host | the host is outdated and ends. Its pages get a `welcome` of the other build and reload. Others get `hostIsEnding` and open a new worker |
 * | `command` | `result` with the same `id` |
 * | `leaving` | nothing |
 * After the snapshot come `delta`s, at most one per frame, numbered by `seq` without gaps.
 * `epoch` is random for each start of a host. A page that sees a new one says hello again.
 * While there are several pages, each gets a `copy` of the nara every minute, for the next host
 * (docs/explanation/hosts.md).
 * `protocol` identifies the build. Pages and hosts of different builds exchange only `hello` and `welcome`,
 * so `protocol` and `loadedAtMs` must keep their meaning in all builds (docs/explanation/updates.md).
 */

import type { Language } from "../../locales/languages.ts";
import type { Outcome } from "../../nara/base/outcome.ts";
import type { EarlierLife } from "../../nara/runtime/settings.ts";
import type { NaraView, NaraViewDelta } from "../../nara/view/view-parts.ts";
import type { PageView } from "../hosted-nara/hosted-nara.ts";
import type { RestoreError } from "../storage/recovery-cookie.ts";
import type { Settings } from "../storage/settings.ts";
import type { StorageState } from "../storage/storage.ts";

/** Set by vite.config.ts. There is no such constant in tests. */
declare const injectedBuildId: number;

/** Identifies the build. Only equality matters: after a rollback, an earlier build is the current one. */
export const buildId = typeof injectedBuildId === "undefined" ? 1 : injectedBuildId;

/** The version in the `welcome` of a host that is ending, for pages that should open another one. */
export const hostIsEnding = 0;

export type ToHost =
  | {
      readonly type: "hello";
      readonly protocol: number;
      /** When the page was loaded, by the clock of the device. */
      readonly loadedAtMs: number;
      /** Name of the Web Lock that the page holds while it is open; "" where there are no locks. */
      readonly pageLock: string;
      /** The worker runs on for a while after its last page has closed (`extendedLifetime`). */
      readonly outlivesPages: boolean;
      /** Web origin of the page. The addresses of its server's plaza and relay follow from it. */
      readonly origin: string;
      /** The person may bring a nara from another device, so do not create one. */
      readonly bringsNara: boolean;
      /** The code of the invitation that the page shows. A new nara joins the village of the inviter. */
      readonly invitation?: string | undefined;
      /** The host uses the language of the last hello for all its pages. */
      readonly language: Language;
      /** The latest one that the page got. */
      readonly copy?: NaraCopy | undefined;
    }
  | { readonly type: "leaving" }
  /** `input` is the list of the command's arguments. */
  | {
      readonly type: "command";
      readonly id: number;
      readonly name: string;
      readonly input: unknown;
    };

/** With it, the next host continues the nara if this one ends without notice. */
export interface NaraCopy {
  readonly naraId: string;
  readonly life: EarlierLife;
  /** One event per line, as in a file with memories. */
  readonly memories: Blob;
}

export type ToPage =
  | { readonly type: "welcome"; readonly protocol: number; readonly epoch: string }
  | {
      readonly type: "state";
      readonly epoch: string;
      readonly seq: number;
      readonly state: HostState;
      /** The time of the nara is that of the device plus this. The default is 0. */
      readonly clockOffsetMs?: number;
    }
  | {
      readonly type: "delta";
      readonly epoch: string;
      readonly seq: number;
      readonly delta: NaraViewDelta;
    }
  /** The result has the type that the command declares. */
  | { readonly type: "result"; readonly id: number; readonly result: Outcome<unknown> };

/** All messages to a page. The first two are for its connection to the host (host-link.ts). */
export type ToLink =
  | { readonly type: "started" }
  | { readonly type: "copy"; readonly copy: NaraCopy }
  | ToPage;

/** A host's connection to one page. */
export interface PagePort {
  /** The worker ends when this page closes. */
  readonly ownsWorker?: boolean;
  post(message: ToLink): void;
  onMessage(listener: (message: unknown) => void): void;
}

/** A page's connection to a worker, shared or dedicated. */
export interface WorkerPort {
  /** The worker runs on for a while after its last page has closed. */
  readonly outlivesPages: boolean;
  post(message: ToHost): void;
  onMessage(listener: (message: ToLink) => void): void;
  /** Called when the script of the worker cannot be loaded or run. */
  onError(listener: () => void): void;
  close(): void;
}

/** The state of the host. It is sent when the status, a setting or the clock changes. Deltas change only the view. */
export type HostState =
  | { readonly status: "starting" }
  | {
      readonly status: "running";
      readonly view: PageView;
      readonly settings: Settings;
      readonly storage: StorageState;
      /** The village of a website to which the person has brought the nara; "" for none. */
      readonly village: string;
      /** This host has restored the nara with the recovery cookie. */
      readonly isRestored?: boolean;
    }
  /** The server has erased this nara. Its data stays on this device until the user signs out. */
  | { readonly status: "erased"; readonly name: string }
  /** There is no nara yet. The user signs in, or asks for a new one. `requested`: by `bringsNara`. */
  | { readonly status: "no-nara"; readonly reason: "requested" | RestoreError }
  /** Pages must delete what they have stored. It is followed by `no-nara`. */
  | { readonly status: "signed-out"; readonly isErased: boolean }
  /** The stored soul cannot be read. Nothing is overwritten until the person decides. */
  | { readonly status: "soul-unreadable"; readonly stored: string; readonly why: string }
  /** Another host of this browser profile runs this nara. */
  | { readonly status: "elsewhere"; readonly name: string }
  /** Another device has opened the soul later, and runs this nara. */
  | { readonly status: "on-other-device"; readonly name: string; readonly isSyncOff: boolean };

/**
 * Whether a nara can be discarded without loss: it has no user data, here or at the server, and its
 * plant shows that the user has not come back on a second day.
 */
export const isEmptyNewborn = ({ sync, plant }: NaraView): boolean =>
  !sync.hasUserData &&
  (sync.state === "empty" || sync.state === "unsupported") &&
  plant.steps === 0;
