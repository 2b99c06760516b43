import {
  parseUrlWithCredentials,
  type UrlWithCredentials,
} from "../../adapters/plaza/plaza-url.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";

/** Parses a value of `--nats`, without loading the NATS client. */
export function parseNatsUrl(text: string): Result<UrlWithCredentials> {
  const parsed = parseUrlWithCredentials(text);
  return parsed !== undefined && /^(nats|tls):\/\/[^/?#]+\/?$/.test(parsed.url.href)
    ? ok(parsed)
    : err("each address must have the form nats://HOST:4222 or tls://USER:PASSWORD@HOST:4222");
}
