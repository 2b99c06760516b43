/**
 * A link to a moment of a run. Its fragment is JSON, compressed in the zlib format (RFC 1950) and
 * encoded as base64url. zlib's own checksum reveals a link that was truncated or mistyped.
 */

import { base64urlnopad } from "@scure/base";
import * as v from "valibot";
import { transformBytes } from "../adapters/transform-bytes.ts";
import { err, ok, type Result } from "../nara/base/result.ts";
import { fromUtf8 } from "../nara/codec/utf8.ts";
import type { LabLinkError } from "./contract/player-api.ts";
import { cast, labScript, runTime } from "./contract/script.ts";
import { experiments } from "./experiments/experiments.ts";

/** Bounds both the fragment and its JSON. The largest script within `labLimits` fits. */
const maxBytes = 128 * 1024;

const identifier = v.pipe(v.string(), v.regex(/^[\w-]{1,64}$/));
const anyBuildsLink = v.object({ build: v.number() });
const labLink = v.pipe(
  v.strictObject({
    ...anyBuildsLink.entries,
    /** Contains the actions up to the moment. */
    script: labScript,
    atMs: runTime,
    focus: v.strictObject({ event: v.nullish(identifier), subject: v.optional(v.picklist(cast)) }),
    /** The checksum of all ledgers at the moment. Engines may round `Math.exp` differently. */
    checksum: identifier,
  }),
  v.check(
    ({ script: { scenario = "freePlay", naraCount } }) =>
      scenario === "freePlay" || naraCount === experiments[scenario].naraCount,
  ),
  v.check(({ script: { actions }, atMs }) =>
    actions.every((action, index) => action.atMs <= (actions[index + 1]?.atMs ?? atMs)),
  ),
);

export type LabLink = Readonly<v.InferOutput<typeof labLink>>;

/** Returns the URL fragment, without "#". */
export async function encodeLink(link: LabLink): Promise<string> {
  const json = new Blob([JSON.stringify(link)]).stream();
  const compressed = new Response(json.pipeThrough(new CompressionStream("deflate")));
  return base64urlnopad.encode(new Uint8Array(await compressed.arrayBuffer()));
}

/**
 * Parses a URL or its fragment. A link of a build other than `build` is `outdated` only if its
 * format differs. Otherwise, the caller decides whether to replay it.
 */
export async function parseLink(
  url: string,
  build: number,
): Promise<Result<LabLink, LabLinkError>> {
  const json = await inflateJson(url.slice(url.indexOf("#") + 1)).catch(() =>
    err("damaged" as const),
  );
  if (!json.ok) return json;
  const parsed = v.safeParse(labLink, json.value, { abortEarly: true });
  if (parsed.success) return ok(parsed.output);
  if (v.is(anyBuildsLink, json.value) && json.value.build !== build) return err("outdated");
  return err(["max_length", "max_value"].includes(parsed.issues[0].type) ? "oversized" : "damaged");
}

/** Rejects if the base64 or the JSON is malformed. */
async function inflateJson(fragment: string): Promise<Result<unknown, "oversized" | "damaged">> {
  if (fragment.length > maxBytes) return err("oversized");
  const bytes = base64urlnopad.decode(fragment);
  const json = await transformBytes(bytes, new DecompressionStream("deflate"), maxBytes);
  if (json.ok) return ok(JSON.parse(fromUtf8(json.value)));
  return err(json.error === "too large" ? "oversized" : "damaged");
}
