/**
 * Provides the `mesh` view: the state of this nara's mesh connection, and which features are
 * currently unavailable.
 */

import type { MeshError, RelayStatus } from "../../nara/base/ports.ts";
import type { TransportChoice, TransportMode } from "../../nara/mesh/transport-mode.ts";
import { reachableNeighbours } from "../../nara/neighbours/neighbour.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { gossipService, type ZineCounts } from "../../nara/services/gossip/gossip.ts";
import type { RecoveryView } from "../../nara/services/history/boot-recovery.ts";
import { historyService } from "../../nara/services/history/history.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";

/** The state of the mesh connection. */
export interface MeshView {
  /** This nara's mesh address, which may be private. Undefined if it has none. */
  readonly address: string | undefined;
  /** How the relay is connected to outside naras. Undefined without a connection to it. */
  readonly relay?: RelayStatus | undefined;
  /** Whether the address is public. A relay has only a few such addresses. */
  readonly isAnnounced: boolean;
  /**
   * The number of this nara's village on its server. It is 1 until the nara first gets an address.
   */
  readonly village: number;
  /** Why other naras cannot reach this nara. Undefined if they can. */
  readonly error: MeshError | undefined;
  /** Whether the connection to the server has failed or stalled, and is not open again. */
  readonly isLost: boolean;
  readonly chosen: TransportChoice;
  /**
   * The transport mode that results from `chosen`: whether the nara uses the plaza, zines or both.
   */
  readonly mode: TransportMode;
  /** The features that are unavailable because of the transport mode or a missing address. */
  readonly missing: readonly MeshAbility[];
  /** The number of online neighbours for which this nara has a usable address. */
  readonly peers: number;
  readonly zines: ZineCounts;
  /** The progress of fetching missed events from neighbours, or null if no recovery is running. */
  readonly recoveryProgress: RecoveryView | null;
  /** The result of the last recovery, or null until one has finished. */
  readonly lastRecovery: RecoveryView | null;
}

/**
 * A feature that depends on the mesh address or on the transport mode.
 *
 * | feature | effect when it is unavailable |
 * |---|---|
 * | calls | other naras cannot send requests to this nara |
 * | zines | no zines are sent or received |
 * | memories | missed events can only be fetched over the plaza, which yields few of them |
 * | messages | no direct messages can be sent to other naras |
 * | plaza | nothing is sent or received on the plaza |
 */
export type MeshAbility = "calls" | "zines" | "memories" | "messages" | "plaza";

export const connectivityService = builtInService({
  name: "connectivity",
  needs: { gossip: gossipService, history: historyService, presence: presenceService },
  viewIntervalMs: 500,
  setup(nara, { gossip, history, presence }) {
    const { mesh } = nara;
    const { transport } = nara.settings;

    mesh.onChange(nara.viewChanged);
    transport.onChange(nara.viewChanged);
    transport.onChoice(nara.viewChanged);
    gossip.onCountsChange(nara.viewChanged);
    history.onProgress(nara.viewChanged);
    presence.onNeighbourChange(({ before, after }) => {
      if (
        before?.life.online !== after.life.online ||
        before?.status.meshIp !== after.status.meshIp
      )
        nara.viewChanged();
    });

    const findError = (): MeshError | undefined => {
      const detail = mesh.unreachableReason();
      return detail === undefined ? undefined : { code: "no-mesh", detail };
    };

    const view = (): MeshView => ({
      address: mesh.address(),
      relay: mesh.relayStatus?.(),
      isAnnounced: mesh.announcedAddress() !== undefined,
      village: mesh.village(),
      error: findError(),
      isLost: mesh.isLost?.() ?? false,
      chosen: transport.chosen(),
      mode: transport.mode(),
      missing: findMissingAbilities(mesh.address(), transport.mode()),
      peers: reachableNeighbours(nara, presence).length,
      zines: gossip.counts(),
      recoveryProgress: history.recoveryProgress(),
      lastRecovery: history.lastRecovery(),
    });

    return {
      views: { mesh: view },
    };
  },
});

function findMissingAbilities(
  address: string | undefined,
  mode: TransportMode,
): readonly MeshAbility[] {
  const missing: MeshAbility[] = [];
  if (address === undefined) missing.push("calls");
  if (address === undefined || mode === "mqtt") missing.push("zines");
  if (address === undefined) missing.push("memories", "messages");
  if (mode === "gossip") missing.push("plaza");
  return missing;
}
