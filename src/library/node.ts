/**
 * The entry point `nara-tab` on Node. It has the same API as index.ts, and adds support for the
 * option `dataDir` and for brokers without WebSockets.
 */

import { WebSocket } from "ws";
import { createNodePlaza } from "../adapters/plaza/mqtt-node.ts";
import { createNaraOn } from "./create-nara.ts";
import { openDataDir } from "./data-dir.ts";
import type * as portable from "./index.ts";

export * from "./index.ts";

// Use `ws` even if Node has a global WebSocket, because the errors of `ws` name their cause.
const platform = {
  WebSocket: WebSocket as unknown as typeof globalThis.WebSocket,
  createPlaza: (url: string) => createNodePlaza({ url }),
  openDataDir,
};

export const createNara: typeof portable.createNara = (options) => createNaraOn(platform, options);
