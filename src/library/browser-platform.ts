import { createWebSocketPlaza } from "../adapters/plaza/mqtt-web-socket.ts";
import { parsePlazaUrl } from "../adapters/plaza/plaza-url.ts";
import { ok } from "../nara/base/result.ts";
import { unknownHost } from "../nara/identity/host.ts";
import { openDatabase } from "./browser-database.ts";
import type { LibraryPlatform } from "./create-nara.ts";

export const browserPlatform = (): LibraryPlatform => ({
  sendsHeaders: false,
  openSocket: (url, protocols) => new WebSocket(url, protocols),
  // The badge tells neighbours not to penalise the nara when its page is closed.
  host: { ...unknownHost, badges: { ...unknownHost.badges, browser: true } },
  createPlaza(url) {
    const parsed = parsePlazaUrl(url, ["ws", "wss"]);
    return parsed.ok ? ok(createWebSocketPlaza({ url })) : parsed;
  },
  openDatabase,
});
