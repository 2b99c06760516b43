/** One sentence for each type of event. */
import type { EventSentences } from "../event-wording.ts";

export const events: EventSentences = {
  arrival: ({ actor }) => `${actor} says hey there`,
  goodbye: ({ actor }) => `${actor} says chau`,
  heartbeat: ({ actor }) => `${actor} is still here`,
  online: ({ actor }) => `${actor} is here`,
  offline: ({ actor }) => `${actor} has left`,
  missing: ({ actor }) => `${actor} has gone quiet`,
  "first-seen": ({ actor }) => `${actor} is new around here`,
  backfill: ({ actor }) => `someone remembers ${actor}`,
  restart: ({ actor }) => `${actor} woke up again`,
  checkpoint: ({ actor, signers }) => `${signers} naras agreed on ${actor}'s uptime`,
  tease: ({ actor, target }) => `${actor} teases ${target}`,
  gossip: ({ actor, target }) => `${actor} talks about ${target}`,
  wave: ({ actor, target }) => `${actor} waves at ${target}`,
  stamp: ({ actor, target }) => `${actor} answers ${target}'s postcard`,
  "note-kept": ({ actor, target }) => `${actor} is looking after ${target}'s note`,
  // These texts name the target as the postcard's destination, not as its author, because the
  // reporting nara may not have verified the author.
  "postcard-hop": ({ actor, target }) => `${actor} passed on a postcard for ${target}`,
  "postcard-return": ({ target }) => `A postcard came home to ${target}`,
  "postcard-lost": ({ target }) => `A postcard for ${target} got lost`,
  ping: ({ actor, target }) => `${actor} pinged ${target}`,
  seen: ({ actor, target }) => `${actor} came across ${target}`,
  service: ({ actor, serviceKind }) => `${actor} records ${serviceKind}`,
};
