/** Checks the address of a plaza that a person has entered. */
import type { Catalogue } from "../../../../locales/catalogue.ts";

/** Undefined for a good URL, and for "", which stands for the plaza of the page's server. */
export const plazaUrlError = (texts: Catalogue["connection"], url: string): string | undefined => {
  if (url === "") return undefined;
  let parsed: URL;
  try {
    parsed = new URL(url);
  } catch {
    return texts.badUrl.unreadable;
  }
  if (parsed.protocol === "mqtt:" || parsed.protocol === "mqtts:" || parsed.protocol === "tls:") {
    return texts.badUrl.plainMqtt;
  }
  if (parsed.protocol !== "ws:" && parsed.protocol !== "wss:") return texts.badUrl.otherProtocol;
  return undefined;
};
