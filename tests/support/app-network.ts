/** The in-memory network of network.ts, with naras that run the app on top of the protocol. */
import { type AppNara, createAppNara } from "../../src/app/app-nara.ts";
import type { AppPortsOptions } from "../../src/app/base/app-ports.ts";
import { type Hpke, hpke as realHpke } from "../../src/app/base/hpke.ts";
import {
  createNetworkOf,
  type JoinOptions,
  type Network,
  type NetworkSettings,
} from "./network.ts";

interface AppJoinOptions extends JoinOptions, Omit<AppPortsOptions, "device"> {
  readonly deviceStore?: AppPortsOptions["device"];
  readonly hpke?: Hpke;
}

export type AppNetwork = Network<AppNara, AppJoinOptions>;

export const createAppNetwork = (settings: NetworkSettings = {}): AppNetwork =>
  createNetworkOf(
    (
      deps,
      { deviceStore, server, strangerPolicy, onReplaced, hpke = realHpke }: AppJoinOptions = {},
    ) =>
      createAppNara({
        hpke,
        ...deps,
        device: deviceStore,
        server,
        strangerPolicy,
        onReplaced,
      }),
    settings,
  );
