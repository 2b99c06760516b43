import { cloutEndpoint } from "./clout.ts";
import type { CreateEndpoint } from "./endpoint.ts";
import { standingEndpoint } from "./standing.ts";

/** What others ask only their guides. Pages are never guides, so they do not load this code. */
export const residentEndpoints: readonly CreateEndpoint[] = [standingEndpoint, cloutEndpoint];
