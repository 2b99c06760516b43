/**
 * `/api/checkpoints/all`: all checkpoints, page by page, for older naras (mesh-runtime-checkpoints
 * §1).
 */

import type { MeshResponse } from "../../base/mesh-transport.ts";
import { bool, int64, list, raw, struct, text } from "../../codec/go-types.ts";
import { printFirstThatFit } from "../../sync/event-printer.ts";
import { jsonAnswer } from "../wire/answers.ts";
import { queryValue } from "../wire/target.ts";
import type { Endpoint, EndpointParts } from "./endpoint.ts";
import { createRecentAnswers } from "./recent-answers.ts";

const checkpointsAnswer = struct({
  /** Already printed as JSON. Null if there is no checkpoint. */
  checkpoints: list(raw),
  count: int64,
  has_more: bool,
  limit: int64,
  offset: int64,
  server: text,
  total: int64,
});

/** §1. */
const defaultLimit = 1000n;
const maxLimit = 10_000n;

export function checkpointsAllEndpoint(
  parts: Pick<EndpointParts, "me" | "ledger" | "clock">,
): Endpoint {
  const { me, ledger, clock } = parts;
  const recent = createRecentAnswers(clock, ledger);

  const write = (limit: bigint, offset: bigint): MeshResponse => {
    const all = provenCheckpoints(ledger);
    const first = Math.min(Number(offset), all.length);
    const page = printFirstThatFit(all.slice(first, first + Number(limit)));
    return jsonAnswer(checkpointsAnswer, {
      checkpoints: all.length === 0 ? null : page,
      count: BigInt(page.length),
      has_more: first + page.length < all.length,
      limit,
      offset,
      server: me.name,
      total: BigInt(all.length),
    });
  };

  return {
    path: "/api/checkpoints/all",
    isAuthenticated: false,
    onlyReads: true,
    maxBodyBytes: 0,
    cost: "measured",
    answer({ rawQuery }) {
      const requested = wholeNumber(queryValue(rawQuery, "limit"), 1n, defaultLimit);
      const limit = requested > maxLimit ? maxLimit : requested;
      const offset = wholeNumber(queryValue(rawQuery, "offset"), 0n, 0n);
      return recent.getOrWrite(`${limit} ${offset}`, () => write(limit, offset));
    },
  };
}

/** The ledger should contain no other checkpoints. This makes sure that no others are sent. */
const provenCheckpoints = (ledger: Pick<EndpointParts["ledger"], "ofKind" | "trustOf">) =>
  ledger.ofKind("checkpoint").filter(({ id }) => ledger.trustOf(id)?.proof === "proven");

/** Reads an integer like Go. Returns `otherwise` if it is invalid or less than `min`. */
function wholeNumber(written: string, min: bigint, otherwise: bigint): bigint {
  if (!/^[+-]?\d{1,40}$/.test(written)) return otherwise;
  const value = BigInt(written.replace(/^\+/, ""));
  return value >= min && BigInt.asIntN(64, value) === value ? value : otherwise;
}
