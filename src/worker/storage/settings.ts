/**
 * The settings of this device. Unlike the user's preferences, they are not synced.
 * Each setting is declared once, in
 * {@link settings}: which values it may have, and its value until somebody changes it. What is
 * stored, the command that changes a setting and all types follow from this table.
 */

import * as v from "valibot";
import { maxStringBytes } from "../../nara/base/limits.ts";
import { wholeNumber } from "../../nara/base/schemas.ts";
import {
  type MemoryProfile,
  maxMemoryEvents,
  memoryModeForRam,
  memoryProfile,
  minMemoryEvents,
} from "../../nara/identity/host.ts";
import { type TransportChoice, transportChoices } from "../../nara/mesh/transport-mode.ts";

const memoryChoice = v.object({
  /** `auto`: depends on the memory of the device. */
  mode: v.picklist(["auto", "short", "medium", "hog", "custom"]),
  /** The most events in mode `custom`. The other modes ignore it. */
  maxEvents: v.pipe(
    wholeNumber(),
    v.check(
      (events) => events >= minMemoryEvents,
      `a nara must remember at least ${minMemoryEvents} events`,
    ),
    v.check(
      (events) => events <= maxMemoryEvents,
      `a nara can remember at most ${maxMemoryEvents} events`,
    ),
  ),
});
export type MemoryChoice = Readonly<v.InferOutput<typeof memoryChoice>>;

export const autoMemory: MemoryChoice = { mode: "auto", maxEvents: 20_000 };

/** A nara in a page uses at most this part of the device's memory. */
const partOfDevice = 1 / 16;

/**
 * @param deviceGib `navigator.deviceMemory`; undefined if the browser does not say it, as on many
 *   phones. Then the mode is `short`.
 */
export function chosenMemory(
  { mode, maxEvents }: MemoryChoice,
  deviceGib: number | undefined,
): MemoryProfile {
  if (mode === "custom") return { ...memoryProfile("custom"), maxEvents };
  if (mode !== "auto") return memoryProfile(mode);
  if (deviceGib === undefined) return memoryProfile("short");
  return memoryProfile(memoryModeForRam(deviceGib * 1024 * partOfDevice));
}

export const settings = {
  /** Address of a broker, `wss://` or `ws://`; "" for the plaza of the page's server. */
  plazaUrl: setting<string>("", v.pipe(v.string(), v.maxLength(maxStringBytes), v.trim())),
  /** How much the nara remembers. */
  memory: setting<MemoryChoice>(autoMemory, memoryChoice),
  /** Whether the nara uses the plaza, the mesh, or both. */
  transport: setting<TransportChoice>("auto", v.picklist(transportChoices)),
  /** Anybody can read what the nara knows, at its mesh address (docs/reference/server.md, Web API). */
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

/** The name of the setting decides which values are allowed. `v.variant` is too large for the worker. */
export const settingChange = v.lazy((change) =>
  v.object({
    setting: v.picklist(Object.keys(settings)),
    value:
      table.find(([name]) => isRecord(change) && change.setting === name)?.[1].schema ??
      v.unknown(),
  }),
) as v.GenericSchema<unknown, SettingChange>;

/**
 * Reads what was stored. A setting that is missing or cannot be read has its initial
 * value, and so has a field that a setting did not have yet when it was stored.
 */
export function parseSettings(stored: unknown): Settings {
  const known = isRecord(stored) ? stored : {};
  const read = table.map(([name, { initial, schema }]) => {
    const value = known[name];
    const whole = isRecord(initial) && isRecord(value) ? { ...initial, ...value } : value;
    const parsed = v.safeParse(schema, whole);
    return [name, parsed.success ? parsed.output : initial];
  });
  return Object.fromEntries(read) as Settings;
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null;
