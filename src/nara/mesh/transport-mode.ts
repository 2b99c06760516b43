/**
 * The transport mode that results from the owner's choice.
 *
 * | mode | plaza | sends zines | sends requests to peers |
 * |---|---|---|---|
 * | mqtt | yes | no | yes, if there is a mesh |
 * | gossip | never connected | yes | yes |
 * | hybrid | yes | yes | yes |
 *
 * A nara answers the requests of others in all modes. (docs/reference/protocol/presence-and-life.md §1 Modes;
 * docs/reference/protocol/events-and-ledger.md §7 Round)
 */
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Cancel } from "../base/ports.ts";

/** `auto` means hybrid while others can call this nara, and mqtt while they cannot. */
export const transportChoices = ["auto", "hybrid", "mqtt", "gossip"] as const;
export type TransportChoice = (typeof transportChoices)[number];

export type TransportMode = Exclude<TransportChoice, "auto">;

interface TransportOptions {
  readonly chosen: TransportChoice;
  /** The address at which others reach this nara; "" for none. */
  address(): string;
  onAddressChange(listener: () => void): Cancel;
}

export function createTransport(options: TransportOptions, log?: ErrorLog) {
  const changes = createListeners<void>(log);
  let { chosen } = options;

  const mode = (): TransportMode => {
    if (chosen !== "auto") return chosen;
    return options.address() === "" ? "mqtt" : "hybrid";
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
    choose(choice: TransportChoice): void {
      chosen = choice;
      notifyIfChanged();
    },
    /** Calls `listener` when the mode has changed, because of another choice or another address. */
    onChange: changes.add,
  };
}
