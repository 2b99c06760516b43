/**
 * Creates guests: the naras that visitors get in a website village (docs/explanation/embedding.md).
 * A guest runs the protocol and the game. It has no user data, no relay and no server API, and
 * publishes nothing about the device.
 */

import { immediateWillTopic, lastWillTopic } from "../../adapters/plaza/mqtt-plaza.ts";
import { createWebSocketPlaza } from "../../adapters/plaza/mqtt-web-socket.ts";
import { connectOnWebsite } from "../../adapters/server-connection.ts";
import { provideAppPorts } from "../../app/base/app-ports.ts";
import { transientGuestService } from "../../app/base/transient-guest.ts";
import { arrivalService } from "../../app/device/arrival.ts";
import { eventFilesService } from "../../app/device/event-files.ts";
import { basicResultRules, type GuestResults } from "../../app/outputs/outputs.ts";
import { basicServices } from "../../app/services/service-list.ts";
import { createViewableNara } from "../../app/view/viewable-nara.ts";
import { err, ok } from "../../nara/base/result.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { unknownHost } from "../../nara/identity/host.ts";
import { service } from "../../nara/runtime/service.ts";
import { type NaraFactoryDeps, preparePlaza, preparePorts } from "./browser-ports.ts";
import type { NaraFactory, PageView } from "./hosted-nara.ts";
import { pageGateOf } from "./page-gate.ts";
import { websiteVillageService } from "./website-village.ts";

const withoutUserData = async () => err({ code: "unexpected", detail: "a guest has no user data" });

/** Tells the host and the page that no server syncs the guest or can refuse its name. */
const withoutServerService = service({
  name: "without-server",
  setup: () => ({
    views: {
      ownName: (): PageView["ownName"] => ({ refusal: undefined, formerName: undefined }),
      sync: (): PageView["sync"] => ({
        state: "unsupported",
        isEnabled: false,
        hasUserData: false,
        restored: "nothing",
        syncedAtMs: undefined,
      }),
    },
  }),
});

export async function createGuestFactory(deps: NaraFactoryDeps): Promise<NaraFactory> {
  const { policy, time } = deps;
  const ports = await preparePorts(deps);
  return {
    publicKeyOf: ({ soul }) => encodeBase64(ports.crypto.keyPair(soul.seed).publicKey),
    create(identity, settings, { earlierLife, onReplaced }) {
      const isTransient = deps.values.state() !== "working";
      const connection = connectOnWebsite(
        createWebSocketPlaza({
          url: settings.plazaUrl,
          openSocket: (url, protocols) => new WebSocket(url, protocols),
        }),
        isTransient ? immediateWillTopic : lastWillTopic,
      );
      const { plaza, canReachPeers } = preparePlaza(connection.plaza, deps);
      const nara = createViewableNara({
        identity,
        ...settings,
        earlierLife,
        host: unknownHost,
        ports: { ...ports, mesh: connection.mesh, plaza },
        services: [
          provideAppPorts({ onReplaced, strangerPolicy: policy }),
          arrivalService,
          ...basicServices,
          withoutServerService,
          eventFilesService(ports.clock, true),
          websiteVillageService(settings.village),
          ...(isTransient ? [transientGuestService] : []),
        ] as const,
      });
      nara.watch(({ plaza }) => plaza?.state === "open" && void time.check());
      return {
        ...nara,
        commands: nara.runtime.commands,
        userData: { load: async () => ok(undefined) },
        syncNow: withoutUserData,
        addCookieKey: withoutUserData,
        unsubscribePush: withoutUserData,
        exportUserData: withoutUserData,
        importUserData: withoutUserData,
        gate: pageGateOf<GuestResults>(nara.runtime, basicResultRules),
        canReachPeers: () => canReachPeers(nara),
        watchTrace: () => () => {},
        setPublicWebApi() {},
        serverState: () => "unsupported",
        erase: async () => err("unsupported"),
      };
    },
  };
}
