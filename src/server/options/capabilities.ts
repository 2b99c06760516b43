/** Derives the server's capabilities. It both announces this set and serves its API by it. */
import { allCapabilities, type Capabilities, type Capability } from "../../shared/capabilities.ts";
import type { Store } from "../store/store.ts";
import type { Options } from "./options.ts";

export function capabilitiesOf(
  {
    sync,
    readOnly,
    persistResidents,
    founding,
    private: isPrivate,
  }: Pick<Options, "sync" | "readOnly" | "persistResidents" | "founding" | "private">,
  { isDurable }: Pick<Store, "isDurable">,
  residentCount: number,
): Capabilities {
  const isOffered: Record<Capability, boolean> = {
    mesh: true,
    residents: residentCount > 0 && !readOnly,
    "kept-postcards": residentCount > 0 && !readOnly && persistResidents && isDurable,
    // Mail needs no durable store, because its sender repeats it until the receipt arrives.
    mailboxes: true,
    sync: sync && isDurable,
    push: isDurable,
    linking: true,
    reports: isDurable,
    erasure: isDurable,
    // An embed shows what the residents have heard about a nara.
    embeds: residentCount > 0 && !isPrivate,
    founding: founding && isDurable && !isPrivate,
  };
  return new Set(allCapabilities.filter((name) => isOffered[name]));
}
