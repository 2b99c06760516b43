/**
 * The entry point `nara-tab` on Node. It has the same API as index.ts, and adds support for the
 * option `dataDir` and for brokers without WebSockets.
 */

import { webSockets } from "../adapters/commonjs.ts";
import { createNodePlaza } from "../adapters/plaza/mqtt-node.ts";
import { createNaraOn, type LibraryPlatform } from "./create-nara.ts";
import { openDataDir } from "./data-dir.ts";
import type * as portable from "./index.ts";

export * from "./index.ts";

const platform: LibraryPlatform = {
  sendsHeaders: true,
  // Use `ws` even if Node has a global WebSocket, because the errors of `ws` name their cause.
  openSocket: (url, protocols, headers) => new webSockets.WebSocket(url, protocols, { headers }),
  createPlaza: (url, headers) => createNodePlaza({ url, headers }),
  openDataDir,
};

export const createNara: typeof portable.createNara = (options) => createNaraOn(platform, options);
