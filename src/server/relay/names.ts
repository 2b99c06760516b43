/**
 * A name belongs to the first key that was proven for it, in all villages and at all servers
 * (docs/reference/tunnel.md §2). The owners are kept in the store.
 */
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { limits } from "../base/limits.ts";
import type { NaraKey } from "../plaza/introductions.ts";
import type { Store } from "../store/store.ts";

export interface NameOwners extends Pick<NameOwnersParts, "metKeyOf"> {
  /** `unknown`: the name may be new, but the store cannot be reached. */
  claim(nara: NaraKey): Promise<"granted" | "another's" | "unknown">;
  /** The nara is or was just here, so its name is kept for longer. */
  renew(nara: NaraKey): void;
  /** Undefined if no tunnel and no resident has had this name lately. */
  provenKeyOf(name: string): Promise<string | undefined>;
}

export interface NameOwnersParts {
  readonly store: Store;
  /** The key of a resident, or of a nara that has a tunnel now. It counts more than the store. */
  presentKeyOf(name: string): string | undefined;
  /** The key of a nara that the server has met without a tunnel, or long ago. It counts less than the store. */
  metKeyOf(name: string): Promise<string | undefined>;
}

export function createNameOwners(parts: NameOwnersParts): NameOwners {
  const table = parts.store.table({ name: "names", ...limits.store.names });
  const provenKeyOf = async (name: string): Promise<string | undefined> => {
    const stored = parts.presentKeyOf(name) === undefined ? await table.get(name) : undefined;
    return parts.presentKeyOf(name) ?? (stored && fromUtf8(stored));
  };
  const renew = ({ name, publicKey }: NaraKey): void => void table.put(name, utf8(publicKey));

  const claim: NameOwners["claim"] = async (nara) => {
    const { name, publicKey } = nara;
    const owner = await provenKeyOf(name);
    if ((owner ?? (await parts.metKeyOf(name)) ?? publicKey) !== publicKey) return "another's";
    if (owner !== undefined) {
      renew(nara);
      return "granted";
    }
    const created = await table.create(name, utf8(publicKey));
    if (created === "exists")
      return (await provenKeyOf(name)) === publicKey ? "granted" : "another's";
    // If the store has no room for the name, it is only safe while its nara is here.
    return created === "failed" && parts.store.trouble() !== "" ? "unknown" : "granted";
  };

  return { claim, renew, provenKeyOf, metKeyOf: parts.metKeyOf };
}
