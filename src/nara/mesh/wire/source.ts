/**
 * Tells from which source a request comes. The relay, or the server of the web API, adds a header that
 * says so. Callers cannot choose its value.
 */
import type { MeshHeaders } from "../../base/mesh-transport.ts";

/** Its value is a code, so that naras do not learn the addresses of callers. */
export const sourceHeader = "x-nara-source";

export const sourceCodeOf = (headers: MeshHeaders): string => headers.get(sourceHeader) ?? "";
