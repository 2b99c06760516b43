/**
 * A village has no relay. So a nara leaves its chau with the plaza of the village, which publishes it if the
 * nara disappears (docs/explanation/hosts.md).
 */
import type { MeshTransport } from "../../nara/base/mesh-transport.ts";
import type { Plaza, PlazaLink } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";

/** Nobody receives these messages. Each is a chau event, or empty to withdraw the earlier one. */
export const keptChauTopic = "chau";

export function connectOnWebsite<Mesh extends MeshTransport>(
  plaza: Plaza,
  mesh: Mesh,
): { readonly plaza: Plaza; readonly mesh: Mesh } {
  let link: PlazaLink | undefined;
  return {
    plaza: {
      ...plaza,
      connect: (attempt) => {
        link = plaza.connect(attempt);
        return link;
      },
    },
    mesh: { ...mesh, leaveChau: (event: string) => link?.publish(keptChauTopic, utf8(event), 0) },
  };
}
