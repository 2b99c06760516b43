/**
 * What a host provides to the app, in addition to the protocol's ports. A service that uses any of
 * it lists `appPorts` in its `needs`.
 */

import type { Cancel } from "../../nara/base/ports.ts";
import { hostPort, provide, type Service } from "../../nara/runtime/service.ts";
import { defaultStrangerPolicy, type StrangerPolicy } from "../gate/standing.ts";
import type { DeviceKind } from "./device-kind.ts";
import type { Hpke } from "./hpke.ts";
import { noServer, type ServerApi } from "./server-api.ts";

/**
 * The port for persistent storage on the user's device: a key-value store of strings. Several naras
 * may share one store, because every key contains the public key or id of its nara.
 *
 * @category Nara
 */
export interface DeviceStore {
  /** True for an in-memory fallback, which does not count as a copy of the user's data. */
  readonly isVolatile?: boolean;
  /** True if `list` may lack entries, because a part of the storage cannot be read. */
  readonly hasUnreadableParts?: boolean;
  /** Returns all entries whose key starts with `prefix`, in any order. Rejects if the read fails. */
  list(prefix: string): Promise<Iterable<readonly [key: string, value: string]>>;
  /** Writes all entries atomically; `undefined` deletes a key. Rejects if they were not persisted. */
  write(entries: readonly (readonly [key: string, value: string | undefined])[]): Promise<void>;
}

/** A key-value store, such as an IndexedDB object store. */
export interface KeyValueStore {
  get(key: string): Promise<unknown>;
  set(key: string, value: unknown): Promise<void>;
  /** Atomically replaces the value with the result of `change`. */
  update(key: string, change: (value: unknown) => unknown): Promise<void>;
}

/** The server's policy for strangers. */
export interface PolicySource {
  current(): StrangerPolicy;
  onChange(listener: () => void): Cancel;
}

export interface AppPorts {
  /** Persists the user's data on this device. Undefined keeps the data in memory. */
  readonly device: DeviceStore | undefined;
  /** Names what the host has found unreadable in its storage, outside the entries of `device`. */
  readonly unreadable: Promise<readonly string[]>;
  /** Mail, device sync and lookups on the nara's own server. Default: `noServer`. */
  readonly server: ServerApi;
  /** Under the policy `hidden`, the nara neither sends nor accepts friend requests. */
  readonly strangerPolicy: PolicySource;
  /**
   * Called when another device has opened the same soul more recently. The callback must make the
   * nara stop with `stopWithoutChau`. If undefined, the nara ignores other devices.
   */
  readonly onReplaced: (() => void) | undefined;
  /**
   * Called when another device has signed this one out. The callback must make the nara stop with
   * `stopWithoutChau`, and delete its soul and data.
   */
  readonly onSignedOut: () => void;
  /** What the user's other devices show of this one. */
  readonly deviceKind: DeviceKind;
}

export type AppPortsOptions = { readonly [Name in keyof AppPorts]?: AppPorts[Name] | undefined };

export const appPorts = hostPort<AppPorts>("app-ports");

/**
 * The encryption of mail. It is a port because its code is large, so a browser downloads it on first
 * use. Its functions reject if that download fails.
 */
export const hpkePort = hostPort<Hpke>("hpke");

/** Returns the service that a host must pass to `createNara` along with any service of the app. */
export const provideAppPorts = ({
  device,
  unreadable = Promise.resolve([]),
  server = noServer,
  strangerPolicy = { current: () => defaultStrangerPolicy, onChange: () => () => {} },
  onReplaced,
  onSignedOut = () => {},
  deviceKind = {},
}: AppPortsOptions): Service<AppPorts> =>
  provide(appPorts, {
    device,
    unreadable,
    server,
    strangerPolicy,
    onReplaced,
    onSignedOut,
    deviceKind,
  });
