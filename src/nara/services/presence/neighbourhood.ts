/**
 * The neighbours: each nara that has a life and is not long gone, together with what it has said about itself.
 * The lives decide who is a neighbour, so this needs no limit of its own.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import { isLongGone, maxLives } from "../../life/lives.ts";
import type { Neighbour } from "../../neighbours/neighbour.ts";
import { zeroStatus } from "../../neighbours/status.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface Neighbourhood {
  get(name: string): Neighbour | undefined;
  /** In the order in which they became known. */
  all(): readonly Neighbour[];
  /** Takes over the changes of all lives. */
  refresh(): void;
  /** Takes over the life of this nara, and changes what it has said about itself. */
  update(name: string, change?: (known: Neighbour) => Partial<Omit<Neighbour, "life">>): void;
}

/** @param onChange gets undefined for a nara that was no neighbour before, or is none any more */
export function createNeighbourhood(
  { me, clock, keyring, lives, neighbourStore: neighbours }: ServiceContext,
  onChange: (name: string, before: Neighbour | undefined, after: Neighbour | undefined) => void,
): Neighbourhood {
  const current = (name: string): Neighbour | undefined => {
    const publicKey = keyring.keyOf(name);
    if (name === me.name || publicKey === undefined || !lives.has(name)) return undefined;
    const { totalUptimeS: _, ...life } = lives.lifeOf(name);
    if (isLongGone(life, secondsOf(clock.nowNs()))) return undefined;
    const known = neighbours.get(name);
    // A name that only newspapers have shown can get another owner.
    if (known?.status.publicKey === publicKey) return { ...known, life };
    const status = { ...zeroStatus, observations: null, publicKey, id: keyring.idOf(name) };
    return { name, status, life, greetedMe: false };
  };

  const update: Neighbourhood["update"] = (name, change) => {
    const [before, known] = [neighbours.get(name), current(name)];
    if (before === undefined && known === undefined) return;
    const after = known && { ...known, ...change?.(known) };
    neighbours.set(name, after);
    onChange(name, before, after);
    // The lives have forgotten others to make room for this one.
    if (neighbours.size() > maxLives) refresh();
  };

  const refresh = (): void => {
    for (const name of lives.takeChanged()) update(name);
  };

  return { get: neighbours.get, all: neighbours.all, refresh, update };
}
