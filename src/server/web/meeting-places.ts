/**
 * Places where two devices of one person meet: one leaves an encrypted parcel with a nara, and the other
 * one fetches it (docs/explanation/one-device.md). The server cannot read parcels.
 *
 * | request | answer |
 * |---|---|
 * | `PUT /moving/PLACE` | 201; 409 if the place is taken, 413 if the parcel is too large, 429 or 503 if there is no room |
 * | `GET /moving/PLACE` | 200 and the parcel, which is forgotten then; 204 if there is none yet; 406 for links |
 *
 * Anybody can leave any file here. So links to it are refused, because they would offer it as a download
 * from the operator's host name.
 */
import { Hono } from "hono";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import { type HttpCall, holdUntilClosed } from "../entry/http-server.ts";
import type { Store } from "../store/store.ts";
import type { WebRoutes } from "./web-routes.ts";

export interface MeetingPlacesParts {
  readonly clock: Pick<Clock, "after">;
  readonly store: Store;
}

const statusOfWrite = { stored: 201, exists: 409, full: 503, failed: 503 };

export function createMeetingPlaces({ clock, store }: MeetingPlacesParts): WebRoutes {
  const { keptMs, maxEntries } = limits.store.parcels;
  const parcels = store.table({ name: "parcels", keptMs, maxEntries });
  /** A parcel counts for its source until it is fetched or has expired. */
  const counted = new Map<string, Cancel>();
  const stopCounting = (place: string): void => {
    counted.get(place)?.();
    counted.delete(place);
  };

  const receive = async (place: string, { body, source }: HttpCall): Promise<number> => {
    if (body.length === 0) return 411;
    const leavePlace =
      source.mayRequest(limits.cost.file) && source.takePlace("parcels", maxEntries);
    if (!leavePlace) return 429;
    const written = await parcels.create(place, body);
    if (written === "stored") {
      stopCounting(place);
      const stopTimer = clock.after(keptMs, () => stopCounting(place));
      counted.set(place, () => {
        stopTimer();
        leavePlace();
      });
    } else leavePlace();
    return statusOfWrite[written];
  };

  const handOver = async (place: string, { source, response }: HttpCall): Promise<Response> => {
    const parcel = await parcels.get(place);
    if (parcel === undefined) return answerWith(204);
    if (!holdUntilClosed(source, response)(parcel.length)) return answerWith(503);
    // Only one device gets it.
    if (!(await parcels.delete(place))) return answerWith(204);
    stopCounting(place);
    return answerWith(200, new Uint8Array(parcel));
  };

  const routes: WebRoutes = new Hono();
  return routes.all("/moving/:place{[0-9a-f]{32}}", async ({ req, env }) => {
    const place = req.param("place");
    if (req.method === "PUT") return answerWith(await receive(place, env));
    if (req.method !== "GET") return answerWith(405);
    return isFollowedLink(req.raw) ? answerWith(406) : handOver(place, env);
  });
}

/** Browsers ask for HTML when they open an address, and for anything when a script fetches it. */
const isFollowedLink = ({ headers }: Request): boolean =>
  headers.get("accept")?.includes("text/html") === true;

const answerWith = (status: number, body?: Uint8Array<ArrayBuffer>): Response =>
  new Response(body ?? null, {
    status,
    headers: {
      "content-type": "application/octet-stream",
      "cache-control": "no-store",
      "x-content-type-options": "nosniff",
      "cross-origin-resource-policy": "same-origin",
    },
  });
