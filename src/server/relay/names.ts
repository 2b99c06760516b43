/**
 * A name belongs to the first key that was proven for it (docs/reference/tunnel.md §2). The owners are kept
 * in the store. Before a new name is given away, the other relays are asked over the bus.
 */
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { NaraKey } from "../plaza/introductions.ts";
import type { Store } from "../store/store.ts";

export interface NameOwners {
  /** `unknown`: the name is new here, and the other relays cannot be asked. */
  claim(nara: NaraKey): Promise<"granted" | "another's" | "unknown">;
  /** The nara is or was just here, so its name is kept for longer. */
  renew(nara: NaraKey): void;
  count(): Promise<number>;
}

export interface NameOwnersParts {
  readonly store: Store;
  readonly bus: Bus;
  /** The key of a resident, or of a nara that has a tunnel now. It counts more than the store. */
  presentKeyOf(name: string): string | undefined;
  /** The first key that has announced this name on the plaza. It counts less than the store. */
  announcedKeyOf(name: string): string | undefined;
}

/** A request is `KEY NAME`. A relay answers only if the name belongs to another key there. */
const subject = "names";
const objectionMs = 250;

export function createNameOwners(parts: NameOwnersParts): NameOwners {
  const { bus } = parts;
  const table = parts.store.table({ name: "names", ...limits.store.names });
  const ownerOf = async (name: string): Promise<string | undefined> => {
    const stored = await table.get(name);
    return parts.presentKeyOf(name) ?? (stored && fromUtf8(stored));
  };
  const renew = ({ name, publicKey }: NaraKey): void => void table.put(name, utf8(publicKey));

  bus.subscribe(subject, async (message) => {
    const [key, name = ""] = fromUtf8(message).split(" ");
    return ((await ownerOf(name)) ?? key) === key ? undefined : new Uint8Array();
  });

  const claim: NameOwners["claim"] = async (nara) => {
    const { name, publicKey } = nara;
    const owner = await ownerOf(name);
    if ((owner ?? parts.announcedKeyOf(name) ?? publicKey) !== publicKey) return "another's";
    if (owner !== undefined) {
      renew(nara);
      return "granted";
    }
    // It is stored before the others are asked. So of two keys that come together, at most one succeeds.
    // If the store cannot keep the name, it is only safe while its nara is here.
    if ((await table.create(name, utf8(publicKey))) === "exists")
      return (await ownerOf(name)) === publicKey ? "granted" : "another's";
    const objection = await bus.request(subject, utf8(`${publicKey} ${name}`), objectionMs);
    if (!objection.ok && objection.refusal !== "lost") return "granted";
    await table.delete(name);
    return objection.ok ? "another's" : "unknown";
  };

  return { claim, renew, count: async () => (await table.list("")).length };
}
