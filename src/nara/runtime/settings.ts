/** What a host decides about its nara. Built-in services read it from `nara.settings`. */
import { createListeners } from "../base/listeners.ts";
import { createLogger, type Ports } from "../base/ports.ts";
import { type HostInfo, type MemoryProfile, memoryProfile, unknownHost } from "../identity/host.ts";
import type { Identity } from "../identity/identity.ts";
import { isQuiet, type Manners, openManners } from "../identity/manners.ts";
import type { Life } from "../life/lives.ts";
import { createTransport, type TransportChoice } from "../mesh/transport-mode.ts";

/**
 * When a nara proposes without being asked. `daily`: a day after its last checkpoint, or else after its start.
 * `early`: the same, but without a checkpoint it begins after five minutes.
 */
export type CheckpointSchedule = "daily" | "early" | "when-asked";

/** What a nara knows about its own life when it starts again, for example on another device. */
export type EarlierLife = Pick<Life, "startTimeS" | "restarts" | "lastRestartS" | "totalUptimeS">;

export interface SettingsOptions {
  /** How much the nara remembers at first. The default is `short`, which suits a page. */
  readonly memory?: MemoryProfile;
  /** The machine on which the nara runs. Without it, the Status says nothing about the machine. */
  readonly host?: HostInfo;
  /** The preferences until the user changes them. By default, the nara sends messages and publishes everything. */
  readonly manners?: Manners;
  /** The transport mode at first. The default is `auto`. */
  readonly transport?: TransportChoice;
  /** When the nara proposes checkpoints about itself. The default is `daily`. */
  readonly checkpointSchedule?: CheckpointSchedule;
  /**
   * Whether other naras may keep a note for this one (services/stash/stash.ts). By default, this is
   * true unless its soul is new.
   */
  readonly mayHaveNote?: boolean;
  /** Whether the server hides strangers. The nara then neither sends nor accepts friend requests. */
  readonly hidesStrangers?: () => boolean;
  /** From `Nara.life` of the same nara, if it lived elsewhere or was stopped for a while. */
  readonly earlierLife?: EarlierLife | undefined;
  /**
   * Another device has opened the same soul later, so this nara must `stopWithoutChau`. Without
   * this function, the nara ignores other devices.
   */
  readonly onReplaced?: () => void;
}

/** `memory`, `manners` and the mode of `transport` change while the nara runs, so read them at each use. */
export type NaraSettings = ReturnType<typeof createSettings>;

export function createSettings(
  options: SettingsOptions,
  { isNewborn }: Pick<Identity, "isNewborn">,
  { mesh, log }: Pick<Ports, "mesh" | "log">,
) {
  const memoryChanges = createListeners<MemoryProfile>(createLogger(log, "settings"));
  const settings = {
    memory: options.memory ?? memoryProfile("short"),
    setMemory(memory: MemoryProfile): void {
      settings.memory = memory;
      memoryChanges.notify(memory);
    },
    onMemoryChange: memoryChanges.add,
    manners: options.manners ?? openManners,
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
    hidesStrangers: options.hidesStrangers ?? (() => false),
    earlierLife: options.earlierLife,
    onReplaced: options.onReplaced,
    /** Whether the nara is read-only or has its quiet hours. */
    isQuiet: (): boolean =>
      settings.manners.readOnly || isQuiet(settings.manners, settings.host.minuteOfDay()),
  };
  return settings;
}
