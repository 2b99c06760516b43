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
import type { ServerResponse } from "node:http";
import { maxParcelBytes } from "../../nara/base/limits.ts";
import { refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { createClientCounter, sharedPlaces } from "../entry/client-counter.ts";
import { closeConnectionOf } from "../entry/end-connection.ts";
import { readBody } from "../entry/read-body.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { movingLimits } from "../limits.ts";
import { createSourceBudgets } from "../relay/budgets.ts";
import { inPieces } from "./in-pieces.ts";

export interface MeetingPlaces {
  /**
   * @param outgoing where the answer is sent. A parcel needs its room until this is closed.
   * @returns undefined if the path is not that of a meeting place
   */
  answer(
    request: Request,
    outgoing: ServerResponse,
    source: NetworkSource,
  ): Promise<Response | undefined>;
}

interface Parcel {
  /** Undefined while it is still being received. */
  content?: Uint8Array<ArrayBuffer>;
  /** Undefined until somebody fetches it. */
  reader?: ServerResponse;
  readonly cancelForgetting: Cancel;
  /** Gives its room to others. */
  readonly release: () => void;
}

export function createMeetingPlaces(clock: Pick<Clock, "monotonicMs" | "after">): MeetingPlaces {
  const uploads = createSourceBudgets(movingLimits.uploadsPerAddress, clock.monotonicMs);
  const room = createClientCounter(sharedPlaces(movingLimits.maxParcels));
  const parcels = new Map<string, Parcel>();

  const receive = async (
    place: string,
    request: Request,
    source: NetworkSource,
  ): Promise<Response> => {
    const length = Number(request.headers.get("content-length") ?? Number.NaN);
    if (!(length > 0) || request.body === null) return answerWith(411);
    if (length > maxParcelBytes) return answerWith(413);
    if (parcels.has(place)) return answerWith(409);
    if (!uploads.take(source)) return answerWith(429);
    const release = room.add(source, () => {
      if (parcel.reader === undefined) forget(place);
      else closeConnectionOf(parcel.reader);
    });
    if (release === undefined) return answerWith(503);
    const cancelForgetting = clock.after(movingLimits.keptMs, () => forget(place));
    const parcel: Parcel = { cancelForgetting, release };
    parcels.set(place, parcel);
    const isKept = (): boolean => parcels.get(place) === parcel;
    const body = await readBody(request.body, maxParcelBytes, isKept).catch(() => refuse(400));
    if (!isKept()) return answerWith(503);
    if (!body.ok) {
      forget(place);
      return answerWith(body.refusal);
    }
    parcel.content = new Uint8Array(body.value);
    return answerWith(201);
  };

  const forget = (place: string): void => {
    parcels.get(place)?.cancelForgetting();
    parcels.get(place)?.release();
    parcels.delete(place);
  };

  const handOver = (place: string, outgoing: ServerResponse): Response => {
    const parcel = parcels.get(place);
    if (parcel?.content === undefined) return answerWith(204);
    parcels.delete(place);
    parcel.cancelForgetting();
    parcel.reader = outgoing;
    outgoing.once("close", parcel.release);
    return answerWith(200, parcel.content);
  };

  return {
    async answer(request, outgoing, source) {
      const [, place] = /^\/moving\/([0-9a-f]{32})$/.exec(new URL(request.url).pathname) ?? [];
      if (place === undefined) return undefined;
      if (request.method === "PUT") return receive(place, request, source);
      if (request.method !== "GET") return answerWith(405);
      return isFollowedLink(request) ? answerWith(406) : handOver(place, outgoing);
    },
  };
}

/** Browsers ask for HTML when they open an address, and for anything when a script fetches it. */
const isFollowedLink = ({ headers }: Request): boolean =>
  headers.get("accept")?.includes("text/html") === true;

const answerWith = (status: number, body?: Uint8Array<ArrayBuffer>): Response =>
  new Response(body && inPieces(body), {
    status,
    headers: {
      ...(body && { "content-length": String(body.length) }),
      "content-type": "application/octet-stream",
      "cache-control": "no-store",
      "x-content-type-options": "nosniff",
      "cross-origin-resource-policy": "same-origin",
    },
  });
