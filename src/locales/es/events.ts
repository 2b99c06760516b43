import type * as english from "../en/events.ts";
import { phrase, plain } from "../phrase.ts";

export const events: typeof english.events = {
  arrival: ({ actor }) => phrase`${actor} anuncia su llegada`,
  goodbye: ({ actor }) => phrase`${actor} dice chau`,
  heartbeat: ({ actor }) => phrase`${actor} sigue aquí`,
  online: ({ actor }) => phrase`${actor} está aquí`,
  offline: ({ actor }) => phrase`${actor} se fue`,
  missing: ({ actor }) => phrase`no se sabe nada de ${actor}`,
  "first-seen": ({ actor }) => phrase`${actor} acaba de aparecer por aquí`,
  backfill: ({ actor }) => phrase`alguien recuerda a ${actor}`,
  restart: ({ actor }) => phrase`${actor} volvió a despertarse`,
  checkpoint: ({ actor, signers }) =>
    phrase`${signers} naras confirmaron el tiempo en línea de ${actor}`,
  tease: ({ actor, target, isOwnIdea }) =>
    phrase`${actor} le hace una broma a ${target}${plain(isOwnIdea ? ", por su cuenta" : "")}`,
  gossip: ({ actor, target }) => phrase`${actor} habla de ${target}`,
  wave: ({ actor, target }) => phrase`${actor} saluda a ${target}`,
  stamp: ({ actor, target }) => phrase`${actor} responde a la postal de ${target}`,
  "note-kept": ({ actor, target }) => phrase`${actor} le guarda una nota a ${target}`,
  "postcard-hop": ({ actor, target }) => phrase`${actor} llevó una postal para ${target}`,
  "postcard-return": ({ target }) => phrase`Una postal llegó a casa de ${target}`,
  "postcard-lost": ({ target }) => phrase`Se perdió una postal para ${target}`,
  ping: ({ actor, target }) => phrase`${actor} le hizo ping a ${target}`,
  seen: ({ actor, target }) => phrase`${actor} se cruzó con ${target}`,
  service: ({ actor, serviceKind }) => phrase`${actor} registra ${plain(serviceKind)}`,
};
