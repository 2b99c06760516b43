/** Sends one HTTP request to a server that may be hostile, and reads its whole answer. It follows no redirect. */
import { request } from "node:http";
import { request as requestOverTls } from "node:https";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import { type CancelReason, faultOfHead, type RequestHead } from "../../tunnel/frames.ts";
import type { WholeResponse } from "../../tunnel/whole-bodies.ts";
import type { Authority } from "../base/authority.ts";
import { limits } from "../base/limits.ts";
import type { Source } from "../entry/source.ts";
import type { Sources } from "../entry/sources.ts";
import { fieldsFromRaw, requestFields } from "./fields.ts";

export interface OutgoingRequest extends Pick<RequestHead, "method" | "target" | "fields"> {
  readonly caller: Source;
  readonly authority: Authority;
  /** The IP address that was checked. The name in `authority` is not looked up again. */
  readonly address: string;
  readonly localAddress?: string | undefined;
  /** The certificate must be valid for the name in `authority`. */
  readonly usesTls?: boolean;
  /** Headers that the server itself has made. Unlike `fields`, they are not filtered. */
  readonly ownHeaders?: Readonly<Record<string, string | number>>;
  readonly body: Uint8Array;
  readonly timeoutMs: number;
  readonly maxAnswerBytes: number;
}

/** The connection counts for the caller, and the arriving answer for the source that sends it. Never rejects. */
export const requestOverHttp = (
  sources: Sources,
  { caller, authority, address, localAddress, method, body, ...outgoing }: OutgoingRequest,
): Promise<Outcome<WholeResponse, CancelReason>> =>
  new Promise((resolve) => {
    const sent = (outgoing.usesTls ? requestOverTls : request)({
      // A new connection, because the checked address is valid for this request only.
      agent: false,
      host: address,
      port: authority.port,
      ...(localAddress !== undefined && { localAddress }),
      method,
      path: outgoing.target,
      headers: {
        ...Object.fromEntries(requestFields(outgoing.fields)),
        ...(method !== "GET" && { "content-length": body.length }),
        host: authority.text,
        connection: "close",
        ...outgoing.ownHeaders,
      },
    });
    const received = createByteQueue();
    const sender = sources.at(address);
    const hold = sender.hold();
    let lossReason: CancelReason = "unreachable";
    const finish = (outcome: Outcome<WholeResponse, CancelReason>): void => {
      resolve(outcome);
      clearTimeout(deadline);
      sent.destroy();
      hold(0);
    };
    const fail = (reason: CancelReason): void => finish(refuse(reason));
    const deadline = setTimeout(fail, outgoing.timeoutMs, "deadline");

    sent.on("socket", (socket) => {
      if (sources.admit(socket, { outgoing: { address, caller } }) === undefined)
        return fail("busy");
      sources.measureReading(socket, sender);
      socket.setTimeout(
        limits.connection.deadlineMs,
        () => socket.connecting && fail("unreachable"),
      );
    });
    // Requests of naras expect no interim answer. A server could send them without end.
    sent.on("information", () => fail("failed"));
    sent.on("error", () => fail(lossReason));
    sent.on("close", () => lossReason === "unreachable" && fail(lossReason));
    sent.on("response", (response) => {
      lossReason = "failed";
      const head = { status: response.statusCode ?? 0, fields: fieldsFromRaw(response.rawHeaders) };
      response.on("error", () => fail("failed"));
      if (faultOfHead(head) !== undefined) return fail("failed");
      response.on("data", (piece: Buffer) => {
        received.push(piece);
        if (received.length() > outgoing.maxAnswerBytes) fail("too large");
        else if (!sent.destroyed && !hold(received.length())) fail("busy");
      });
      response.on("end", () => finish(accept({ head, body: received.take(received.length()) })));
    });
    sent.end(body);
  });
