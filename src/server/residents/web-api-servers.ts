/**
 * The residents' web APIs. Resident i answers on PORT + i as soon as it has joined.
 * (docs/reference/server.md, Web API)
 */
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { WebApi } from "../../nara/web-api/web-api.ts";
import { createClientCounter } from "../entry/client-counter.ts";
import { quarterPerSource } from "../entry/connections.ts";
import type { EntryRules } from "../entry/entry-rules.ts";
import { hostAndPort } from "../entry/listen.ts";
import { createLongTransferCounter } from "../entry/long-transfers.ts";
import { webApiRequests } from "../limits.ts";
import {
  maxLongAnswers,
  maxLongRequests,
  startWebApiServer,
  type WebApiServer,
} from "./web-api-server.ts";

export interface WebApiServers {
  /** One URL for each resident, in the order of the residents. */
  readonly urls: readonly string[];
  /** From now on, this resident answers the requests to its port. */
  connectApi(name: string, api: WebApi | undefined): void;
  stop(): Promise<void>;
}

export interface WebApiServersParts {
  readonly host: string;
  /** Port of the first resident. 0 takes any free ports. */
  readonly port: number;
  readonly names: readonly string[];
  readonly entries: EntryRules;
  /** For all web APIs together. */
  readonly maxConnections: number;
}

const highestPort = 65_535;

/** Starts all servers or none. A refusal says which option to change. */
export async function startWebApiServers(
  parts: WebApiServersParts,
): Promise<Outcome<WebApiServers>> {
  const { host, port, names, entries } = parts;
  if (port + names.length - 1 > highestPort) {
    return refuse(
      `--api ${port} leaves no ports for ${names.length} residents: choose a lower one`,
    );
  }
  const joined = new Map<string, WebApi>();
  const waiting: { readonly name: string; readonly onJoined: (api: WebApi) => void }[] = [];
  const apiOf = (name: string): Promise<WebApi> =>
    new Promise((resolve) => void waiting.push({ name, onJoined: resolve }));
  const shareConnectionLimit = entries.limitConnections(
    { ...quarterPerSource(parts.maxConnections), newPerAddress: webApiRequests },
    "too many connections to all web APIs",
  );
  const longRequests = createLongTransferCounter(maxLongRequests);
  const longAnswers = createClientCounter(maxLongAnswers);
  const servers: WebApiServer[] = [];
  const stop = async (): Promise<void> => {
    await Promise.all(servers.map((server) => server.stop()));
  };
  for (const [index, name] of names.entries()) {
    const server = await startWebApiServer({
      host,
      entries,
      port: port === 0 ? 0 : port + index,
      shareConnectionLimit,
      longRequests,
      longAnswers,
      api: {
        handle: async (request) => (joined.get(name) ?? (await apiOf(name))).handle(request),
        subscribe: (listener) => joined.get(name)?.subscribe(listener),
      },
    });
    if (!server.ok) {
      await stop();
      return server;
    }
    servers.push(server.value);
  }
  return accept({
    urls: servers.map((server) => `http://${hostAndPort(host, server.port)}/`),
    connectApi(name, api) {
      if (api === undefined) return;
      joined.set(name, api);
      for (const waiter of waiting.splice(0)) {
        if (waiter.name === name) waiter.onJoined(api);
        else waiting.push(waiter);
      }
    },
    stop,
  });
}
