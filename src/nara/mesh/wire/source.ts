/**
 * Tells from which source a request comes. The relay, or the server of the web API, adds a header that
 * says so. Callers cannot choose its value.
 */
import type { MeshHeaders } from "../../base/mesh-transport.ts";

/** Its value is a code, so that naras do not learn the addresses of callers. */
export const sourceHeader = "x-nara-source";

/** The caller that pays for an answer (endpoints/work-budget.ts). */
export interface Caller {
  /** "" unless it is proven. */
  readonly name: string;
  /** The value of the header; "" if there is none. */
  readonly source: string;
}

export const unnamedCaller = (headers: MeshHeaders): Caller => ({
  name: "",
  source: headers.get(sourceHeader) ?? "",
});
