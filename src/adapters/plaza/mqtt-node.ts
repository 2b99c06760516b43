/** Connects to a plaza from Node, over TCP, TLS or WebSocket. */
import { accept, type Outcome } from "../../nara/base/outcome.ts";
import type { Plaza } from "../../nara/base/ports.ts";
import { openBrokerStream } from "./broker-stream.ts";
import { createMqttPlaza } from "./mqtt-plaza.ts";
import { parsePlazaUrl } from "./plaza-url.ts";

export interface NodePlazaSettings {
  /** `mqtt://`, `mqtts://`, `ws://` or `wss://`. */
  readonly url: string;
  /** User and password are used instead of those in the URL. */
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** False accepts any certificate. */
  readonly rejectUnauthorized?: boolean;
}

/** Refuses an invalid URL. */
export function createNodePlaza(settings: NodePlazaSettings): Outcome<Plaza> {
  const parsed = parsePlazaUrl(settings.url);
  if (!parsed.ok) return parsed;
  const url = parsed.value;
  const insecure = settings.rejectUnauthorized === false;
  return accept(
    createMqttPlaza({
      address: url.address,
      user: settings.user ?? url.user,
      password: settings.password ?? url.password,
      writeCache: true,
      openConnection: () => {
        const { stream, reason } = openBrokerStream(url, insecure);
        return { stream, explain: async () => reason() };
      },
    }),
  );
}
