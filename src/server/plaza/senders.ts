/** Finds out who a message on the plaza claims to come from, for the blocklist. Nothing is verified. */

/** The messages in which a nara names only its own key. */
const withOwnKey = /^nara\/(plaza\/(hey_there|chau)|newspaper\/.+)$/;

/** The names and keys of the sender. Go accepts the names of fields in any case, and takes the last one. */
export function sendersOf(topic: string, payload: Uint8Array): readonly string[] {
  const fields = withOwnKey.test(topic) ? "from|emitter|publickey" : "from|emitter";
  const text = Buffer.from(payload.buffer, payload.byteOffset, payload.length).toString();
  // Answers contain events of others, whose senders come later.
  const [first, ...others] = text.matchAll(new RegExp(`"(?:${fields})"\\s*:\\s*"([^"]*)"`, "gi"));
  const found = withOwnKey.test(topic) ? [first, ...others] : [first];
  return found.flatMap((match) => match?.[1] ?? []);
}
