/** Creates the part of the view about the mesh. */

import type { Texts } from "../base/texts.ts";
import type { Mesh } from "../mesh/mesh.ts";
import type { Transport } from "../mesh/transport-mode.ts";
import type { MeshAbility, MeshView } from "./view.ts";

export interface MeshViewParts
  extends Pick<MeshView, "isWebApiOn" | "zines" | "recoveryProgress" | "lastRecovery"> {
  readonly mesh: Pick<Mesh, "address" | "village" | "trouble" | "peers">;
  readonly transport: Pick<Transport, "chosen" | "mode">;
}

export function meshView({ mesh, transport, ...services }: MeshViewParts, texts: Texts): MeshView {
  const mode = transport.mode();
  const address = mesh.address();
  const missing: MeshAbility[] = [];
  if (address === "") missing.push("calls");
  if (address === "" || mode === "mqtt") missing.push("zines");
  if (address === "") missing.push("memories", "messages");
  if (mode === "gossip") missing.push("plaza");
  return {
    address,
    village: mesh.village(),
    trouble: mesh.trouble() && texts.unreachable.noMesh(mesh.trouble()),
    chosen: transport.chosen(),
    mode,
    missing,
    peers: mesh.peers.provenCount(),
    ...services,
  };
}
