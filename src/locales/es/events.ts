import type * as english from "../en/events.ts";

export const events: typeof english.events = {
  arrival: ({ actor }) => `${actor} anuncia su llegada`,
  goodbye: ({ actor }) => `${actor} dice chau`,
  heartbeat: ({ actor }) => `${actor} sigue aquí`,
  online: ({ actor }) => `${actor} está aquí`,
  offline: ({ actor }) => `${actor} se fue`,
  missing: ({ actor }) => `no se sabe nada de ${actor}`,
  "first-seen": ({ actor }) => `${actor} es nuevo por aquí`,
  backfill: ({ actor }) => `alguien recuerda a ${actor}`,
  restart: ({ actor }) => `${actor} volvió a despertarse`,
  checkpoint: ({ actor, signers }) => `${signers} naras confirmaron el tiempo en línea de ${actor}`,
  tease: ({ actor, target }) => `${actor} le hace una broma a ${target}`,
  gossip: ({ actor, target }) => `${actor} habla de ${target}`,
  wave: ({ actor, target }) => `${actor} saluda a ${target}`,
  stamp: ({ actor, target }) => `${actor} responde a la postal de ${target}`,
  "note-kept": ({ actor, target }) => `${actor} le guarda una nota a ${target}`,
  "postcard-hop": ({ actor, target }) => `${actor} llevó una postal para ${target}`,
  "postcard-return": ({ target }) => `Una postal llegó a casa de ${target}`,
  "postcard-lost": ({ target }) => `Se perdió una postal para ${target}`,
  ping: ({ actor, target }) => `${actor} le hizo ping a ${target}`,
  seen: ({ actor, target }) => `${actor} se cruzó con ${target}`,
};
