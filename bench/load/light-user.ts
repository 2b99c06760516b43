/**
 * The user of a light client (light-client.ts). It is a real nara, so the server receives the same API
 * requests as from a page. Only its services for sync, mail, notifications and removals are started.
 * The light client imitates the plaza and the mesh more cheaply.
 */

import { hpkePort, provideAppPorts } from "../../src/app/base/app-ports.ts";
import { hpke } from "../../src/app/base/hpke.ts";
import { friendsService } from "../../src/app/services/friends/friends.ts";
import { notificationsService } from "../../src/app/services/notifications.ts";
import { removalsService } from "../../src/app/services/removals.ts";
import { deviceSyncService } from "../../src/app/services/user-data/device-sync.ts";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import { type Crypto, noMesh, noPlaza } from "../../src/nara/base/ports.ts";
import { createNara } from "../../src/nara/nara.ts";
import { provide } from "../../src/nara/runtime/service.ts";
import { checkLogLine } from "../support/checks.ts";
import type { LoadUser } from "./correspondence.ts";
import { type LightNara, othersOf } from "./light-nara.ts";

export async function startLightUser(light: LightNara, crypto: Crypto): Promise<LoadUser> {
  const { me, clock, random, server } = light;
  const nara = createNara({
    identity: me,
    ports: { clock, random, crypto, plaza: noPlaza, mesh: noMesh, log: checkLogLine },
    services: [
      provideAppPorts({ device: createMemoryDevice(), server }),
      provide(hpkePort, hpke),
      deviceSyncService,
      friendsService,
      notificationsService,
    ],
  });
  nara.runtime
    .apiOf(removalsService)
    .addSource(() => othersOf(light).map(({ name, publicKey }) => ({ name, key: publicKey })));
  for (const service of [deviceSyncService, friendsService, notificationsService, removalsService])
    await nara.runtime.apiOf<{ start(): unknown }>(service).start();
  const { views } = nara.runtime.apiOf(deviceSyncService);
  return { publicKey: me.publicKey, commands: nara, syncState: () => views.sync().state };
}
