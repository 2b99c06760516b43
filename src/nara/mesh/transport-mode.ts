/**
 * Derives the effective transport mode from the user's choice and from whether this nara has a mesh
 * address.
 *
 * | mode | connects to the plaza | sends zines | sends requests to peers |
 * |---|---|---|---|
 * | mqtt | yes | no | yes, if there is a mesh |
 * | gossip | no | yes | yes |
 * | hybrid | yes | yes | yes |
 *
 * A nara serves incoming requests in every mode (docs/reference/protocol/presence-and-life.md §1
 * Modes; docs/reference/protocol/events-and-ledger.md §7, Gossip round).
 */
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Cancel } from "../base/ports.ts";

/** `auto` means `hybrid` while this nara has a mesh address, and `mqtt` otherwise. */
export const transportChoices = ["auto", "hybrid", "mqtt", "gossip"] as const;
export type TransportChoice = (typeof transportChoices)[number];

export type TransportMode = Exclude<TransportChoice, "auto">;

interface TransportOptions {
  readonly chosen: TransportChoice;
  /** Returns the address at which peers reach this nara, if it has one. */
  address(): string | undefined;
  onAddressChange(listener: () => void): Cancel;
}

/** The user's choice of transport, and the mode that results from it. */
export interface TransportSetting {
  chosen(): TransportChoice;
  mode(): TransportMode;
  choose(choice: TransportChoice): void;
  /** Calls a listener after each `choose`, even if the effective mode stays the same. */
  onChoice(listener: () => void): Cancel;
  /**
   * Calls a listener when the effective mode changes, because of a new choice or a new address.
   */
  onChange(listener: () => void): Cancel;
}

export function createTransport(options: TransportOptions, log?: ErrorLog): TransportSetting {
  const changes = createListeners<void>(log);
  const choices = createListeners<void>(log);
  let { chosen } = options;

  const mode = (): TransportMode => {
    if (chosen !== "auto") return chosen;
    return options.address() === undefined ? "mqtt" : "hybrid";
  };

  let lastMode = mode();
  const notifyIfChanged = (): void => {
    if (mode() === lastMode) return;
    lastMode = mode();
    changes.notify();
  };
  options.onAddressChange(notifyIfChanged);

  return {
    chosen: () => chosen,
    mode,
    choose(choice) {
      chosen = choice;
      notifyIfChanged();
      choices.notify();
    },
    onChoice: choices.add,
    onChange: changes.add,
  };
}
