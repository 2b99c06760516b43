/** Shows how this nara is connected with others over the mesh, and what it cannot do at the moment. */

import type { TransportChoice, TransportMode } from "../mesh/transport-mode.ts";
import { builtInService } from "../runtime/service.ts";
import { gossipService, type ZineCounts } from "./gossip/gossip.ts";
import { historyService, type RecoveryView } from "./history/history.ts";

/** The connection with other naras over the mesh. */
export interface MeshView {
  /** The address of this nara, as in its hey_there; "" for none. */
  readonly address: string;
  /** The number of its village on its server. It is 1 until the nara has had an address. */
  readonly village: number;
  /** A sentence for people that says why this nara cannot be called; "" if it can. */
  readonly trouble: string;
  readonly chosen: TransportChoice;
  /** The mode that results from the choice. */
  readonly mode: TransportMode;
  /** Whether the web API is on. It shows everybody what this nara knows. */
  readonly isWebApiOn: boolean;
  /** What is not possible at the moment, because of the mode or a missing address. */
  readonly missing: readonly MeshAbility[];
  /** Number of neighbours with a proven address. */
  readonly peers: number;
  readonly zines: ZineCounts;
  /** The events that are being fetched from neighbours; null if none are. */
  readonly recoveryProgress: RecoveryView | null;
  /** The result of the last recovery; null until it has ended. */
  readonly lastRecovery: RecoveryView | null;
}

/**
 * | ability | without it |
 * |---|---|
 * | calls | other naras cannot call this one |
 * | zines | no zines are sent or received |
 * | memories | missed events are only fetched over the plaza, which brings few of them |
 * | messages | no messages can be sent directly to one nara |
 * | plaza | nothing is sent or received on the plaza |
 */
export type MeshAbility = "calls" | "zines" | "memories" | "messages" | "plaza";

export const connectivityService = builtInService({
  name: "connectivity",
  needs: { gossip: gossipService, history: historyService },
  viewIntervalMs: 500,
  setup(nara, { gossip, history }) {
    const { mesh } = nara;
    const { transport } = nara.settings;
    let isWebApiOn = false;

    mesh.onChange(nara.viewChanged);
    transport.onChange(nara.viewChanged);
    gossip.onCountsChange(nara.viewChanged);
    history.onProgress(nara.viewChanged);

    const view = (): MeshView => ({
      address: mesh.address(),
      village: mesh.village(),
      trouble: mesh.trouble() && nara.texts().unreachable.noMesh(mesh.trouble()),
      chosen: transport.chosen(),
      mode: transport.mode(),
      missing: findMissingAbilities(mesh.address(), transport.mode()),
      peers: mesh.peers.provenCount(),
      isWebApiOn,
      zines: gossip.counts(),
      recoveryProgress: history.recoveryProgress(),
      lastRecovery: history.lastRecovery(),
    });

    return {
      chooseTransport(choice: TransportChoice): void {
        transport.choose(choice);
        nara.viewChanged();
      },
      showWebApi(isOn: boolean): void {
        isWebApiOn = isOn;
        nara.viewChanged();
      },
      views: { mesh: view },
    };
  },
});

function findMissingAbilities(address: string, mode: TransportMode): readonly MeshAbility[] {
  const missing: MeshAbility[] = [];
  if (address === "") missing.push("calls");
  if (address === "" || mode === "mqtt") missing.push("zines");
  if (address === "") missing.push("memories", "messages");
  if (mode === "gossip") missing.push("plaza");
  return missing;
}
