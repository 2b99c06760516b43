/** Converts between the requests and responses of a nara (`MeshTransport`) and those of a tunnel. */

import type {
  MeshFailure,
  MeshHeaders,
  MeshRequest,
  MeshResponse,
} from "../nara/base/mesh-transport.ts";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import {
  type CancelReason,
  fromFieldText,
  type HeadFields,
  type RequestHead,
  toFieldText,
} from "./frames.ts";
import type { CallResponse, CallResult } from "./tunnel.ts";

export const toRequestHead = (request: MeshRequest, baseUrl: string): RequestHead => ({
  method: request.method,
  authority: baseUrl.replace(/^http:\/\//, ""),
  target: request.target,
  fields: toFields(request.headers),
});

export const toMeshRequest = (
  { method, target, fields }: RequestHead,
  body: Uint8Array,
): MeshRequest => ({
  method,
  target,
  headers: toHeaders(fields),
  body,
});

export const toCallResponse = ({ status, headers, body }: MeshResponse): CallResponse => ({
  head: { status, fields: toFields(headers) },
  body,
});

export function toMeshResult(result: CallResult): Outcome<MeshResponse, MeshFailure> {
  if (!result.ok) return refuse(toMeshFailure(result.refusal));
  const { head, body } = result.value;
  return accept({ status: head.status, headers: toHeaders(head.fields), body });
}

function toMeshFailure(reason: CancelReason): MeshFailure {
  switch (reason) {
    case "deadline":
      return { type: "timeout", why: "no answer in time" };
    case "too large":
      return { type: "too_large", why: "the answer is too large" };
    case "forbidden":
      return { type: "unreachable", why: "the relay does not allow this address" };
    case "busy":
      return { type: "unreachable", why: "too many open requests" };
    default:
      return { type: "unreachable", why: "the connection broke" };
  }
}

const toFields = (headers: MeshHeaders): HeadFields =>
  [...headers].map(([name, value]) => [name, toFieldText(value)]);

const toHeaders = (fields: HeadFields): MeshHeaders =>
  new Map(fields.map(([name, value]) => [name, fromFieldText(value)]));
