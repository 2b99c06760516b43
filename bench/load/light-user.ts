/**
 * The user data, sync, mail and notifications of a light client (light-client.ts). These are the
 * real services, so the server receives the same API requests as from a page. Only the runtime
 * around them is stubbed.
 */

import { provideAppPorts } from "../../src/app/base/app-ports.ts";
import { hpke } from "../../src/app/base/hpke.ts";
import { noServer } from "../../src/app/base/server-api.ts";
import { friendsService } from "../../src/app/services/friends/friends.ts";
import { notificationsService } from "../../src/app/services/notifications.ts";
import { removalsService } from "../../src/app/services/removals.ts";
import { deviceSyncService } from "../../src/app/services/user-data/device-sync.ts";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import { userDataService } from "../../src/app/user-data/user-data.ts";
import { type Crypto, createLogger, noMesh } from "../../src/nara/base/ports.ts";
import type { ServiceContext } from "../../src/nara/runtime/service.ts";
import { asMethods, checkedCommands } from "../../src/nara/runtime/service-api.ts";
import { createSettings } from "../../src/nara/runtime/settings.ts";
import type { LoadUser } from "./correspondence.ts";
import type { LightNara } from "./light-nara.ts";

export async function startLightUser(nara: LightNara, crypto: Crypto): Promise<LoadUser> {
  const { me, clock, random, server = noServer, after, every } = nara;
  const { publicKey, personality, soul } = me;
  const log = createLogger(({ text }) => console.error(text), me.name);
  const device = createMemoryDevice();
  const neighbour = (name: string) => nara.village().neighbours.get(name);
  const members = {
    me,
    personality,
    settings: createSettings({}, me, { mesh: noMesh, log: () => {} }),
    clock,
    random,
    after,
    every,
    log,
    crypto,
    keyPair: me.keyPair,
    neighbours: () => [],
    onRequest() {},
    viewChanged() {},
  } satisfies Partial<ServiceContext>;
  // Stubs are enough here, because the services use the keyring and the online states only to find
  // out whether a friend is in this village.
  const context = {
    ...members,
    identity: { soul },
    drops: { count: log.warn },
    keyring: {
      keyOf: (name: string) => neighbour(name)?.publicKey,
      names: () => [...nara.village().neighbours.keys()],
      onKeyPinned() {},
    },
    directory: { offerAppearance() {} },
    ledger: { onAdd() {} },
    onEvent() {},
    mesh: { bootstrapPeers: () => [] },
    neighbourStore: { get: () => undefined },
    lives: { lifeOf: () => ({ online: "ONLINE" }) },
  } as unknown as ServiceContext;

  const feed = { addSource: () => () => {} };
  // Nobody is blocked or deleted during a load test, and nothing is shown.
  const cache = {
    records: new Map(),
    removals: new Map(),
    async load() {},
    retain() {},
    removalOf() {},
    setRemoval() {},
    onChange() {},
    onRemoval: () => () => {},
  };
  const gate = {
    standingOf: () => "friend",
    validateRecipient() {},
    useContacts() {},
    onChange() {},
  };
  const presence = {
    own: { aura: () => ({ primary: "#336699", secondary: "#996633" }) },
    onNeighbourChange: () => () => {},
  };
  const ports = provideAppPorts({ device, server }).setup(context, {} as never);
  const userData = userDataService.setup(context, { ports } as never);
  const sync = deviceSyncService.setup(context, { ports, userData } as never);
  const removals = removalsService.setup(context, { ports, cache } as never);
  const needs = { feed, ports, userData, presence, sync, hpke, cache, gate, removals };
  const running = [
    sync,
    friendsService.setup(context, needs as never),
    notificationsService.setup(context, { ports, userData } as never),
  ];
  for (const service of running) await service.start?.();
  removals.start();
  return {
    publicKey,
    commands: asMethods(checkedCommands(running, () => false)) as LoadUser["commands"],
    syncState: () => sync.views.sync().state,
  };
}
