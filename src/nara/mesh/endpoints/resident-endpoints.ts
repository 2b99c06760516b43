import { acquaintancesEndpoint } from "./acquaintances.ts";
import { cloutEndpoint } from "./clout.ts";
import type { CreateEndpoint } from "./endpoint.ts";

/** What others ask only their guides. Pages are never guides, so they do not load this code. */
export const residentEndpoints: readonly CreateEndpoint[] = [acquaintancesEndpoint, cloutEndpoint];
