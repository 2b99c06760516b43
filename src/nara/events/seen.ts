/** One nara confirms that another one is there. (docs/reference/protocol/events-and-ledger.md §1, §2) */
import { omitEmpty, struct, text } from "../codec/go-types.ts";
import { storedEvent } from "./event-kind.ts";

const payload = struct({
  observer: omitEmpty(text),
  observer_id: omitEmpty(text),
  subject: omitEmpty(text),
  subject_id: omitEmpty(text),
  /** Where it was seen: "zine", "mesh", "ping" or "sync". Nobody checks it. */
  via: text,
});

export const seen = storedEvent("seen", {
  payloadKey: "seen",
  payload,
  content: (p) => `seen:${p.observer}:${p.subject}:${p.via}`,
  whyInvalid: (p) =>
    p.observer === "" || p.subject === "" || p.via === ""
      ? "observer, subject and via must not be empty"
      : undefined,
  withoutUnsignedFields: (p) =>
    p.observer_id === "" && p.subject_id === "" ? p : { ...p, observer_id: "", subject_id: "" },
  actor: (p) => p.observer,
  target: (p) => p.subject,
  freeTexts: (p) => [p.via],
  priority: () => 3,
  isFetchedAfterSleep: false,
  describe: (p, { events }) => ({ icon: "👀", ...events.seen(p.observer, p.subject, p.via) }),
});
