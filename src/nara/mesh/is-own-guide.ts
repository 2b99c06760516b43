import type { Guide } from "../base/mesh-transport.ts";

interface GuidedNara {
  readonly me: { readonly name: string };
  readonly mesh: { guides(): readonly Guide[] };
}

/** Whether a nara is in its own list of guides. Then it is a resident of a server that has its own plaza. */
export const isOwnGuide = ({ me, mesh }: GuidedNara): boolean =>
  mesh.guides().some(({ name }) => name === me.name);
