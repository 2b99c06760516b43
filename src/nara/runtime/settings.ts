/**
 * The configuration that a program passes to the nara that it runs. Built-in services read the
 * configuration from `nara.settings`.
 */
import { createListeners } from "../base/listeners.ts";
import { type Cancel, createLogger, type Ports } from "../base/ports.ts";
import { type HostInfo, type MemoryProfile, memoryProfile, unknownHost } from "../identity/host.ts";
import type { Identity } from "../identity/identity.ts";
import { defaultPreferences, isQuiet, type NaraPreferences } from "../identity/preferences.ts";
import type { Life } from "../life/lives.ts";
import {
  createTransport,
  type TransportChoice,
  type TransportSetting,
} from "../mesh/transport-mode.ts";

/**
 * When a nara proposes a checkpoint about itself.
 *
 * - `daily`: a day after its last checkpoint, or a day after its start if it has none.
 * - `early`: like `daily`, but five minutes after its start if it has no checkpoint.
 */
export type CheckpointSchedule = "daily" | "early";

/**
 * The start time, restarts and uptime that a nara carries over from the last time that it ran, for
 * example on another device.
 */
export type EarlierLife = Pick<Life, "startTimeS" | "restarts" | "lastRestartS" | "totalUptimeS">;

export interface SettingsOptions {
  /**
   * The initial memory profile, which sets the capacity of the ledger. Default: `short`, which
   * suits a browser.
   */
  readonly memory?: MemoryProfile;
  /** The machine on which the nara runs. If omitted, the nara publishes no machine statistics. */
  readonly host?: HostInfo;
  /**
   * The preferences that apply until the user changes them. By default, the nara sends messages,
   * and publishes all details about itself.
   */
  readonly preferences?: NaraPreferences;
  /** The initial transport mode. Default: `auto`. */
  readonly transport?: TransportChoice;
  /** When the nara proposes checkpoints about itself. The default is `daily`. */
  readonly checkpointSchedule?: CheckpointSchedule;
  /**
   * Whether confidants may hold a stash from an earlier run of this nara. If so, the nara searches
   * for that stash when it starts. Default: true, unless the soul was just generated.
   */
  readonly mayHaveNote?: boolean;
  /** The result of `Nara.life` from a previous run of the same nara. */
  readonly earlierLife?: EarlierLife | undefined;
}

/**
 * The settings of a running nara. Do not cache `memory`, `preferences` or the mode of `transport`,
 * because they can change.
 */
export interface NaraSettings {
  readonly memory: MemoryProfile;
  setMemory(memory: MemoryProfile): void;
  onMemoryChange(listener: (memory: MemoryProfile) => void): Cancel;
  preferences: NaraPreferences;
  readonly transport: TransportSetting;
  readonly host: HostInfo;
  readonly checkpointSchedule: CheckpointSchedule;
  readonly mayHaveNote: boolean;
  readonly earlierLife: EarlierLife | undefined;
  /** Returns whether the nara is in read-only mode or in its quiet hours. */
  isQuiet(): boolean;
}

export function createSettings(
  options: SettingsOptions,
  { isNewborn }: Pick<Identity, "isNewborn">,
  { mesh, log }: Pick<Ports, "mesh" | "log">,
): NaraSettings {
  const memoryChanges = createListeners<MemoryProfile>(createLogger(log, "settings"));
  const settings = {
    memory: options.memory ?? memoryProfile("short"),
    setMemory(memory: MemoryProfile): void {
      settings.memory = memory;
      memoryChanges.notify(memory);
    },
    onMemoryChange: memoryChanges.add,
    preferences: options.preferences ?? defaultPreferences,
    transport: createTransport(
      {
        chosen: options.transport ?? "auto",
        address: mesh.address,
        onAddressChange: mesh.onChange,
      },
      createLogger(log, "transport"),
    ),
    host: options.host ?? unknownHost,
    checkpointSchedule: options.checkpointSchedule ?? "daily",
    mayHaveNote: options.mayHaveNote ?? !isNewborn,
    earlierLife: options.earlierLife,
    isQuiet: (): boolean =>
      settings.preferences.readOnly || isQuiet(settings.preferences, settings.host.minuteOfDay()),
  };
  return settings;
}
