/**
 * A parcel contains a nara that moves to another device: its soul, name, settings, life, belongings and
 * newest memories. Everything is compressed and encrypted. The first line is a header, and each other line
 * is an event.
 */

import * as v from "valibot";
import { maxParcelBytes } from "../../nara/base/limits.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Clock, Random } from "../../nara/base/ports.ts";
import type { Texts } from "../../nara/base/texts.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { oldestFirst } from "../../nara/events/time-order.ts";
import { nonceLength, seal, unseal } from "../../nara/identity/seal.ts";
import type { EarlierLife } from "../../nara/services/presence/own-state.ts";
import { exportEvents } from "../event-files.ts";
import { parseSettings, type Settings } from "../settings.ts";
import type { NamedSoul } from "../soul-store.ts";
import { chunksOf } from "../stream-chunks.ts";
import { earlierLife } from "./earlier-life.ts";
import { parcelKeyOf } from "./moving-secrets.ts";

export interface MovingNara extends NamedSoul {
  readonly settings: Settings;
  readonly life: EarlierLife;
  /** The album of the page, which alone reads it (src/ui/base/album.ts). */
  readonly souvenirs: string;
  /** Also of the page (src/ui/base/known-looks.ts). */
  readonly knownLooks: string;
  /** See belongings.ts. */
  readonly belongings: string;
  /** One event a line, as in a file with memories. */
  readonly memories: Blob;
}

/** A small parcel could contain gigabytes of zeros. */
const maxContentBytes = 16 * maxParcelBytes;
const lineEnd = 0x0a;

const header = v.object({
  version: v.literal(1),
  soul: v.string(),
  name: v.string(),
  settings: v.unknown(),
  life: earlierLife,
  souvenirs: v.optional(v.string(), ""),
  knownLooks: v.optional(v.string(), ""),
  belongings: v.optional(v.string(), ""),
});

/** @param events if they do not all fit, the oldest ones are left out */
export async function packNara(
  nara: Omit<MovingNara, "memories">,
  events: readonly SyncEvent[],
  code: string,
  { clock, random }: { readonly clock: Clock; readonly random: Random },
): Promise<Blob> {
  const firstLine = `${JSON.stringify({ version: 1, ...nara })}\n`;
  const sorted = oldestFirst(events);
  for (let leftOut = 0; ; leftOut = Math.ceil((leftOut + events.length) / 2)) {
    const memories = await exportEvents(sorted.slice(leftOut), clock);
    const zipped = new Blob([firstLine, memories])
      .stream()
      .pipeThrough(new CompressionStream("gzip"));
    const nonce = random.bytes(nonceLength);
    const content = new Uint8Array(await new Response(zipped).arrayBuffer());
    const sealed = seal(parcelKeyOf(code), nonce, content);
    const parcel = new Blob([nonce as BlobPart, sealed as BlobPart]);
    if (parcel.size <= maxParcelBytes || leftOut === events.length) return parcel;
  }
}

export async function unpackNara(
  parcel: Blob,
  code: string,
  texts: Texts,
): Promise<Outcome<MovingNara>> {
  const bytes = new Uint8Array(await parcel.arrayBuffer());
  const zipped = unseal(
    parcelKeyOf(code),
    bytes.subarray(0, nonceLength),
    bytes.subarray(nonceLength),
  );
  const content = zipped.ok ? await unzipped(zipped.value) : undefined;
  const firstLineEnd = content?.indexOf(lineEnd) ?? -1;
  if (content === undefined || firstLineEnd < 0) return refuse(texts.host.badParcel);
  const read = v.safeParse(header, parseJson(content.subarray(0, firstLineEnd)));
  if (!read.success) return refuse(texts.host.badParcel);
  const { soul, name, settings, life, souvenirs, knownLooks, belongings } = read.output;
  return accept({
    soul,
    name,
    life,
    souvenirs,
    knownLooks,
    belongings,
    settings: parseSettings(settings),
    memories: new Blob([content.subarray(firstLineEnd + 1) as BlobPart]),
  });
}

/** Undefined if it is not compressed, or too large. */
async function unzipped(bytes: Uint8Array): Promise<Uint8Array | undefined> {
  const stream = new Blob([bytes as BlobPart])
    .stream()
    .pipeThrough(new DecompressionStream("gzip"));
  const chunks: BlobPart[] = [];
  let length = 0;
  try {
    for await (const chunk of chunksOf(stream)) {
      length += chunk.length;
      if (length > maxContentBytes) return undefined;
      chunks.push(chunk as BlobPart);
    }
  } catch {
    return undefined;
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

function parseJson(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    return undefined;
  }
}
