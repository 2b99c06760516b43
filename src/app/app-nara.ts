/**
 * Assembles the nara of a person: the protocol, all services of the app, and the view that pages
 * show. Hosts that need less, such as the library, pass their own selection to `createNara`.
 */
import { createNara, type NaraCore, type NaraDeps } from "../nara/nara.ts";
import { provide } from "../nara/runtime/service.ts";
import { type AppPortsOptions, hpkePort, provideAppPorts } from "./base/app-ports.ts";
import type { Hpke } from "./base/hpke.ts";
import { appServices, type ServiceCommands } from "./services/service-list.ts";
import { liveViewsService } from "./view/live-views.ts";
import { timelineService } from "./view/timeline.ts";
import type { NaraView, NaraViewDelta } from "./view/view-parts.ts";

export interface AppNaraDeps extends Omit<NaraDeps, "texts">, AppPortsOptions {
  readonly hpke: Hpke;
}

/** A nara with friends, letters, dreams and the other features of the app. */
export interface AppNara extends NaraCore<NaraView, NaraViewDelta>, ServiceCommands {}

/** @throws if a service uses a name that is taken, or if its `setup` throws */
export function createAppNara(deps: AppNaraDeps): AppNara {
  const services = [
    provideAppPorts(deps),
    provide(hpkePort, deps.hpke),
    ...appServices,
    timelineService,
    liveViewsService,
    ...(deps.services ?? []),
  ];
  // The cast adds the types of the patches, which view-parts.ts declares.
  return createNara({ ...deps, services }) as AppNara;
}
