/** Writes `host:port` in one way, so that two texts are equal when they lead to the same place. */
import { meshUrl } from "../../nara/mesh/protocol.ts";

export interface Authority {
  /** A name, or an IP address without brackets. */
  readonly host: string;
  readonly port: number;
  /** `host:port`. */
  readonly text: string;
}

/**
 * Undefined for a text that is not a valid authority.
 *
 * @param scheme decides the port when none is given.
 */
export function parseAuthority(
  text: string,
  scheme: "http:" | "https:" = "http:",
): Authority | undefined {
  if (!/^[A-Za-z0-9._:[\]-]{1,255}$/.test(text)) return undefined;
  // The URL parser understands other spellings of IP addresses, such as 0x7f.1 and 017700000001
  // (WHATWG URL §3.5).
  if (!URL.canParse(`${scheme}//${text}/`)) return undefined;
  const url = new URL(`${scheme}//${text}/`);
  const { hostname } = url;
  const port = url.port === "" ? (scheme === "https:" ? 443 : 80) : Number(url.port);
  if (port === 0) return undefined;
  return { host: hostname.replace(/^\[(.*)\]$/, "$1"), port, text: `${hostname}:${port}` };
}

/** The authority that a `MeshIP` stands for. */
export const authorityOfMeshIp = (meshIp: string): Authority | undefined =>
  parseAuthority(meshUrl(meshIp).replace(/^http:\/\//, ""));
