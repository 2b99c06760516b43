/** The mesh endpoints from which our naras read history (sync/changes.ts). */

import { maxFrameBytes } from "../../base/limits.ts";
import { decodeGo, type GoType } from "../../codec/go-types.ts";
import {
  feedRequest,
  lookUpEvents,
  lookupRequest,
  printedFeedResponse,
  printedLookupResponse,
  readFeed,
} from "../../sync/changes.ts";
import type { PrintedEvents } from "../../sync/packed-events.ts";
import { goJsonResponse, methodNotAllowed, textResponse } from "../wire/http.ts";
import type { MeshPath } from "../wire/protocol.ts";
import type { Endpoint, EndpointDeps } from "./endpoint.ts";

export function feedEndpoints(deps: EndpointDeps): readonly Endpoint[] {
  const { clock, directory, ledger, lives } = deps;
  const { idOf } = directory;
  const source = { ledger, epoch: clock.nowNs(), hasExpired: lives.hasExpired, idOf };
  return [
    historyEndpoint("/events/feed", feedRequest, printedFeedResponse, (request, sender) => ({
      ...readFeed(request, sender, {
        ...source,
        restored: deps.eventStorage?.()?.restoredTo(sender),
      }),
      interests: deps.interests?.() ?? [],
    })),
    historyEndpoint("/events/lookup", lookupRequest, printedLookupResponse, (request) =>
      lookUpEvents(request, source),
    ),
  ];
}

const historyEndpoint = <Request, Response extends { readonly events: PrintedEvents }>(
  path: MeshPath,
  requestType: GoType<Request>,
  responseType: GoType<Response>,
  respond: (request: Request, sender: string) => NoInfer<Response>,
): Endpoint => ({
  path,
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: maxFrameBytes,
  cost: "measured",
  servesHistory: true,
  handle({ method, body, sender }) {
    if (method !== "POST") return methodNotAllowed();
    const request = decodeGo(requestType, body);
    if (!request.ok) return textResponse(400, "Invalid JSON");
    const response = respond(request.value, sender);
    const eventCount = response.events.bodies?.length ?? 0;
    return { ...goJsonResponse(responseType, response), ...(eventCount > 0 && { eventCount }) };
  },
});
