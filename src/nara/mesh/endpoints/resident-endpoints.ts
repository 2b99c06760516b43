/**
 * The mesh endpoints that only residents serve. A nara in a browser uses the residents of its
 * server as bootstrap peers: it trusts them, and learns about other naras from them.
 *
 * These endpoints are a separate module so that the browser bundle omits them.
 */
import { maxFrameBytes } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { decodeGoStream, float64, list, struct, text } from "../../codec/go-types.ts";
import { appearancesRequest, appearancesResponse, maxAppearances } from "../wire/appearances.ts";
import { goJsonResponse, methodNotAllowed, textResponse } from "../wire/http.ts";
import type { CreateEndpoint, Endpoint, EndpointDeps } from "./endpoint.ts";
import { costOfReading } from "./work-budget.ts";

export const cloutResponse = struct({ naras: list(struct({ name: text, points: float64 })) });

/**
 * The number of scores in a response. The scores with the largest absolute values are sent, and the
 * requester's own score is always included.
 */
export const maxScores = 200;

/**
 * Creates `/clout`, which returns the clout that this resident assigns to other naras. The web app
 * uses it to show what the residents think of each nara (docs/explanation/events.md, Clout).
 * The reference has no such endpoint.
 */
const cloutEndpoint = ({ clock, clout }: EndpointDeps): Endpoint => ({
  path: "/clout",
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "measured",
  servesHistory: true,
  handle: ({ sender }) =>
    goJsonResponse(cloutResponse, {
      naras: [...clout.scores(secondsOf(clock.nowNs()))]
        .map(([name, points]) => ({ name, points }))
        .sort((a, b) => Math.abs(b.points) - Math.abs(a.points))
        .filter(({ name }, index) => index < maxScores || name === sender),
    }),
});

/** The estimated time to find one appearance, which may have to be read from the store. */
const lookUpMs = 0.1;

/** Creates `/appearances`, which returns how the named naras looked when they were last seen. */
const appearancesEndpoint = ({ findAppearances, workBudget }: EndpointDeps): Endpoint => ({
  path: "/appearances",
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: maxFrameBytes,
  cost: costOfReading,
  async handle({ method, body, payer }) {
    if (method !== "POST") return methodNotAllowed();
    const request = decodeGoStream(appearancesRequest, body);
    if (!request.ok) return textResponse(400, "Invalid JSON");
    const names = request.value.names ?? [];
    if (names.length > maxAppearances) return textResponse(400, "Too many names");
    workBudget.spend(payer, lookUpMs * names.length);
    const appearances = findAppearances ? await findAppearances(names) : [];
    return appearances === undefined
      ? textResponse(503, "The store cannot be read")
      : goJsonResponse(appearancesResponse, { appearances });
  },
});

export const residentEndpoints: readonly CreateEndpoint[] = [cloutEndpoint, appearancesEndpoint];
