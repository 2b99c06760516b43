/**
 * The settings of this device. Unlike the user's preferences, they are not synced.
 *
 * Each setting is declared once in {@link settings}, with its schema and its default. The stored
 * format, the validation of changes and all types are derived from that table.
 */

import * as v from "valibot";
import { maxStringBytes } from "../../nara/base/limits.ts";
import { wholeNumber } from "../../nara/base/schemas.ts";
import {
  type MemoryProfile,
  maxMemoryEvents,
  memoryModeForRam,
  memoryProfile,
  minPageMemoryEvents,
} from "../../nara/identity/host.ts";
import { type TransportChoice, transportChoices } from "../../nara/mesh/transport-mode.ts";

const memoryChoice = v.object({
  /** The size of the ledger. `auto` chooses it from the device's RAM. */
  mode: v.picklist(["auto", "short", "medium", "hog", "custom"]),
  /** The ledger's capacity in mode `custom`. Other modes ignore it. */
  maxEvents: v.pipe(
    wholeNumber(),
    v.check(
      (events) => events >= minPageMemoryEvents,
      `a nara must remember at least ${minPageMemoryEvents} events`,
    ),
    v.check(
      (events) => events <= maxMemoryEvents,
      `a nara can remember at most ${maxMemoryEvents} events`,
    ),
  ),
});
export type MemoryChoice = Readonly<v.InferOutput<typeof memoryChoice>>;

export const autoMemory: MemoryChoice = { mode: "auto", maxEvents: 20_000 };

/** The maximum fraction of the device's RAM that a nara uses in mode `auto`. */
const maxRamFraction = 1 / 16;

/**
 * Resolves the user's choice into a memory profile.
 *
 * @param deviceGib `navigator.deviceMemory`. If it is undefined, as on many phones, `auto` resolves
 *   to `short`.
 */
export function resolveMemoryProfile(
  { mode, maxEvents }: MemoryChoice,
  deviceGib: number | undefined,
): MemoryProfile {
  if (mode === "custom") return { ...memoryProfile("custom"), maxEvents };
  if (mode !== "auto") return memoryProfile(mode);
  if (deviceGib === undefined) return memoryProfile("short");
  return memoryProfile(memoryModeForRam(deviceGib * 1024 * maxRamFraction));
}

export const settings = {
  /** The broker's `wss://` or `ws://` URL, or "" for the plaza of the page's server. */
  plazaUrl: setting<string>("", v.pipe(v.string(), v.maxLength(maxStringBytes), v.trim())),
  /** The size of the nara's ledger. */
  memory: setting<MemoryChoice>(autoMemory, memoryChoice),
  /** Whether the nara uses the plaza, the mesh, or both. */
  transport: setting<TransportChoice>("auto", v.picklist(transportChoices)),
  /**
   * Whether the nara serves its read-only web API to anybody at its mesh address
   * (docs/reference/server.md, "Web API").
   */
  publicWebApi: setting<boolean>(false, v.boolean()),
};

export type SettingName = keyof typeof settings;
export type Settings = { readonly [Name in SettingName]: (typeof settings)[Name]["initial"] };

/** A setting and its new value. */
export type SettingChange = {
  readonly [Name in SettingName]: { readonly setting: Name; readonly value: Settings[Name] };
}[SettingName];

interface Setting<Value> {
  readonly initial: Value;
  readonly schema: v.GenericSchema<unknown, Value>;
}

function setting<Value>(initial: Value, schema: Setting<Value>["schema"]): Setting<Value> {
  return { initial, schema };
}

const table = Object.entries<Setting<unknown>>(settings);

/**
 * Validates a change with the schema of the named setting. `v.variant` would be simpler, but adds
 * too much to the worker's bundle.
 */
export const settingChange = v.lazy((change) =>
  v.object({
    setting: v.picklist(Object.keys(settings)),
    value:
      table.find(([name]) => isRecord(change) && change.setting === name)?.[1].schema ??
      v.unknown(),
  }),
) as v.GenericSchema<unknown, SettingChange>;

/**
 * Parses the stored settings. A missing or invalid setting gets its default, and so does a field
 * that was added after the setting was stored.
 */
export function parseSettings(stored: unknown): Settings {
  const known = isRecord(stored) ? stored : {};
  const read = table.map(([name, declared]) => [
    name,
    parseSetting(declared, known[name]) ?? declared.initial,
  ]);
  return Object.fromEntries(read) as Settings;
}

export const areValidSettings = (stored: unknown): boolean =>
  isRecord(stored) &&
  table.every(([name, declared]) => parseSetting(declared, stored[name]) !== undefined);

/** Returns undefined if the value is invalid. */
function parseSetting({ initial, schema }: Setting<unknown>, value: unknown = initial): unknown {
  const merged = isRecord(initial) && isRecord(value) ? { ...initial, ...value } : value;
  const parsed = v.safeParse(schema, merged);
  return parsed.success ? parsed.output : undefined;
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null;
