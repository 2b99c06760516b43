/**
 * Assembles the nara of a person: the protocol, all services of the app, and the view that pages
 * show. Hosts that need less, such as the library, run only some lists of service-list.ts.
 */
import type { NaraDeps } from "../nara/nara.ts";
import { provide, type Service } from "../nara/runtime/service.ts";
import { type AppPortsOptions, hpkePort, provideAppPorts } from "./base/app-ports.ts";
import type { Hpke } from "./base/hpke.ts";
import {
  type AppService,
  basicServices,
  pageServices,
  userDataServices,
} from "./services/service-list.ts";
import { createViewableNara, type ViewableNara } from "./view/viewable-nara.ts";

export interface AppNaraDeps<Added extends Service = Service>
  extends NaraDeps<Added>,
    AppPortsOptions {
  readonly hpke: Hpke;
}

type PortProvider = ReturnType<typeof provideAppPorts> | typeof hpkePort;

/**
 * A nara with friends, letters, dreams and the other features of the app.
 *
 * @typeParam Added the union of the services that the host has added
 */
export type AppNara<Added extends Service = never> = ViewableNara<
  PortProvider | AppService | Added
>;

/** @throws if a service uses a name that is taken, or if its `setup` throws */
export const createAppNara = <Added extends Service = never>(
  deps: AppNaraDeps<Added>,
): AppNara<Added> =>
  createViewableNara<PortProvider | AppService | Added>({
    ...deps,
    services: [
      provideAppPorts(deps),
      provide(hpkePort, deps.hpke),
      ...basicServices,
      ...userDataServices,
      ...pageServices,
      ...(deps.services ?? []),
    ],
  });
