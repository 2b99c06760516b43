/**
 * Gives the parts of the view a stable identity, on which UI frameworks rely: a part is a new object
 * if, and only if, its content has changed.
 *
 * A getter may build a new object at each call, return one that its service mutates, read the clock,
 * or change without a report. So each reading is compared with a copy of the previous one. A reading
 * is reused until the current synchronous code ends or its service reports a change, so that two
 * calls in a row always agree.
 */

import { createListeners, type Listeners } from "../nara/base/listeners.ts";
import type { Cancel, Logger } from "../nara/base/ports.ts";
import { err, errorMessage, ok, type Result } from "../nara/base/result.ts";
import type { NaraCore } from "../nara/nara.ts";
import type { Service } from "../nara/runtime/service.ts";

/** The value of a part, or what its getter has thrown. */
type Reading = Result<unknown, unknown>;

interface Part {
  readonly name: string;
  readonly service: Service;
  readonly getter: () => unknown;
  readonly watchers: Listeners<Reading>;
  reading?: Reading;
}

export interface ViewSnapshots {
  /** Returns all parts. A part whose getter has failed is not enumerable, and rethrows when read. */
  view(): object;
  /** @throws TypeError if there is no such part */
  watch(
    name: string,
    listener: (value: never) => unknown,
    onError?: (error: unknown) => unknown,
  ): Cancel;
  /** Gives each watcher the current value, unless it already has it. */
  notifyAll(): void;
}

/** @param present converts the value of a service's view to what the program gets */
export function createViewSnapshots(
  nara: Pick<NaraCore<object>, "runtime" | "watch">,
  log: Logger,
  present: (service: Service, name: string, value: unknown) => unknown,
): ViewSnapshots {
  const parts = [...nara.runtime.apis].flatMap(([service, { views = {} }]) =>
    Object.entries(views).map(
      ([name, read]): Part => ({
        name,
        service,
        getter: () => present(service, name, read()),
        watchers: createListeners(log),
      }),
    ),
  );
  /** The parts whose reading may be reused. */
  const fresh = new Set<Part>();
  let snapshot: { readonly view: object; readonly readings: readonly Reading[] } | undefined;
  let isWatching = false;

  const read = (part: Part): Reading => {
    if (part.reading !== undefined && fresh.has(part)) return part.reading;
    if (fresh.size === 0) queueMicrotask(() => fresh.clear());
    fresh.add(part);
    part.reading = readAgain(part);
    return part.reading;
  };

  const notify = (isAffected: (part: Part) => boolean): void => {
    const affected = parts.filter(isAffected);
    for (const part of affected) fresh.delete(part);
    for (const part of affected) if (part.watchers.size > 0) part.watchers.notify(read(part));
  };

  nara.runtime.onViewChange(({ service }) => {
    for (const part of fresh) if (part.service === service) fresh.delete(part);
  });

  return {
    view() {
      const readings = parts.map((part) => {
        const [before, reading] = [part.reading, read(part)];
        if (!reading.ok && reading !== before)
          log.error(
            `The view "${part.name}" failed: ${errorMessage(reading.error)}`,
            reading.error,
          );
        return reading;
      });
      if (!snapshot?.readings.every((reading, index) => reading === readings[index])) {
        const properties = parts.map((part) => [part.name, toProperty(read(part))]);
        snapshot = { view: Object.defineProperties({}, Object.fromEntries(properties)), readings };
      }
      return snapshot.view;
    },
    watch(name, listener, onError) {
      const part = parts.find((known) => known.name === name);
      if (part === undefined) throw new TypeError(`The view has no part "${name}".`);
      // Subscribe only now, because the nara computes no changes while nobody watches it.
      if (!isWatching)
        nara.watch(
          (changes) => notify((changed) => changed.name in changes),
          (service) => notify((failed) => failed.service === service),
        );
      isWatching = true;
      let delivered = part.reading;
      return part.watchers.add((reading) => {
        if (reading === delivered) return;
        delivered = reading;
        // Return the result, so that the rejection of an async listener is logged.
        return reading.ok ? listener(reading.value as never) : onError?.(reading.error);
      });
    },
    notifyAll: () => notify(() => true),
  };
}

/** Calls the getter of a part, and returns the previous reading if the new one is equal. */
function readAgain({ getter, reading: before }: Part): Reading {
  try {
    const value = getter();
    return before?.ok && isSameData(before.value, value) ? before : ok(structuredClone(value));
  } catch (error) {
    return before?.ok === false && errorMessage(before.error) === errorMessage(error)
      ? before
      : err(error);
  }
}

const toProperty = (reading: Reading): PropertyDescriptor =>
  reading.ok
    ? { value: reading.value, enumerable: true }
    : {
        get() {
          throw reading.error;
        },
      };

/** Compares plain data, which may have cycles. The order of a `Map`, a `Set` or keys matters. */
function isSameData(a: unknown, b: unknown, visited = new Map<unknown, Set<unknown>>()): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== "object" || typeof b !== "object" || tagOf(a) !== tagOf(b)) return false;
  const partners = visited.get(a) ?? new Set();
  if (partners.has(b)) return true;
  visited.set(a, partners.add(b));
  const [itemsOfA, itemsOfB] = [itemsOf(a), itemsOf(b)];
  return (
    itemsOfA !== undefined &&
    itemsOfA.length === itemsOfB?.length &&
    itemsOfA.every((item, index) => isSameData(item, itemsOfB[index], visited))
  );
}

/** Unlike a prototype, the tag survives `structuredClone`. */
const tagOf = (value: unknown): string => Object.prototype.toString.call(value);

/** Returns the content of an object, or undefined if it cannot be inspected. */
function itemsOf(value: object | null): readonly unknown[] | undefined {
  // Flattening `Object.entries` takes ten times as long.
  if (tagOf(value) === "[object Object]")
    return (Object.keys(value as object) as unknown[]).concat(Object.values(value as object));
  if (value instanceof Date) return [value.getTime()];
  return Symbol.iterator in Object(value) ? [...(value as Iterable<unknown>)] : undefined;
}
