/** How mesh requests appear in the trace. */
import type { TracedMessage } from "../../base/tracer.ts";
import type { MeshPath } from "./protocol.ts";

/** What only the body of a request or response reveals. */
export type TracedContent = Partial<Omit<TracedMessage, "transport" | "peer">>;

const kindOfPath: Readonly<Record<MeshPath, string>> = {
  "/ping": "ping",
  "/coordinates": "coordinates",
  "/peer/query": "peer-query",
  "/api/checkpoints/all": "checkpoints",
  "/acquaintances": "acquaintances",
  "/appearances": "acquaintances",
  "/clout": "clout",
  "/events/feed": "sync",
  "/events/lookup": "sync",
  "/events/sync": "sync",
  "/gossip/zine": "zine",
  "/world/relay": "postcard",
  "/api/events/import": "import",
  // These two have the kind of the event or message in their body.
  "/dm": "unknown",
  "/mesh/message": "unknown",
};

export const tracedRequest = (
  path: MeshPath,
  peer: string | undefined,
  content?: TracedContent,
): TracedMessage => ({ kind: kindOfPath[path], transport: "mesh", peer, ...content });
