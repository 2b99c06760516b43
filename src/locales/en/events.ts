/** One sentence for each type of event. */

import type { EventSentences } from "../event-wording.ts";
import { phrase, plain } from "../phrase.ts";

export const events: EventSentences = {
  arrival: ({ actor }) => phrase`${actor} says hey there`,
  goodbye: ({ actor }) => phrase`${actor} says chau`,
  heartbeat: ({ actor }) => phrase`${actor} is still here`,
  online: ({ actor }) => phrase`${actor} is here`,
  offline: ({ actor }) => phrase`${actor} has left`,
  missing: ({ actor }) => phrase`${actor} has gone quiet`,
  "first-seen": ({ actor }) => phrase`${actor} is new around here`,
  backfill: ({ actor }) => phrase`someone remembers ${actor}`,
  restart: ({ actor }) => phrase`${actor} woke up again`,
  checkpoint: ({ actor, signers }) => phrase`${signers} naras agreed on ${actor}'s uptime`,
  tease: ({ actor, target, isOwnIdea }) =>
    phrase`${actor} teases ${target}${plain(isOwnIdea ? ", unprompted" : "")}`,
  gossip: ({ actor, target }) => phrase`${actor} talks about ${target}`,
  wave: ({ actor, target }) => phrase`${actor} waves at ${target}`,
  stamp: ({ actor, target }) => phrase`${actor} answers ${target}'s postcard`,
  "note-kept": ({ actor, target }) => phrase`${actor} is looking after ${target}'s note`,
  // These texts name the target as the postcard's destination, not as its author, because the
  // reporting nara may not have verified the author.
  "postcard-hop": ({ actor, target }) => phrase`${actor} passed on a postcard for ${target}`,
  "postcard-return": ({ target }) => phrase`A postcard came home to ${target}`,
  "postcard-lost": ({ target }) => phrase`A postcard for ${target} got lost`,
  ping: ({ actor, target }) => phrase`${actor} pinged ${target}`,
  seen: ({ actor, target }) => phrase`${actor} came across ${target}`,
  service: ({ actor, serviceKind }) => phrase`${actor} records ${plain(serviceKind)}`,
};
