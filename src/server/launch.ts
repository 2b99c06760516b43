/**
 * Starts the server with the built web app and real residents. The `nara-tab` command and the
 * library's `startServer` share this wiring.
 */

import type { Log } from "../nara/base/ports.ts";
import type { Result } from "../nara/base/result.ts";
import { createNaraWebApi } from "../nara/nara-web-api.ts";
import type { Service } from "../nara/runtime/service.ts";
import { builtPageFolder } from "../relay/web/static-pages.ts";
import type { Options } from "./options/options.ts";
import { createNodeHost, createResidentNara } from "./residents/node-host.ts";
import { loadServices, withVillagesFor } from "./residents/plugins.ts";
import { type RunningServer, type ServerDeps, startServer } from "./server.ts";

interface LaunchOptions extends Pick<ServerDeps, "cluster"> {
  /** Custom services for the residents, in addition to those of `--plugin`. */
  readonly services?: readonly Service[] | undefined;
  /** The built web app. Required if the server runs from its sources. */
  readonly pageFolder?: string;
}

export async function launchServer(
  options: Options,
  log: Log,
  { services = [], pageFolder = builtPageFolder, cluster }: LaunchOptions = {},
): Promise<Result<RunningServer>> {
  const extraServices = await loadServices(services, options.plugin);
  if (!extraServices.ok) return extraServices;
  const host = createNodeHost();
  return startServer({
    options: withVillagesFor(extraServices.value, options, log),
    log,
    pageFolder,
    cluster,
    createResident: (identity, ports, memory) =>
      createResidentNara({
        identity,
        ports,
        host,
        transport: options.transport,
        preferences: options.preferences,
        memory,
        services: extraServices.value,
        // A resident can have a stash with its confidants only if its soul was imported with
        // `--souls`.
        mayHaveNote: options.souls !== undefined && !identity.isNewborn,
        ...(options.api !== undefined && { webApi: createNaraWebApi }),
      }),
  });
}
