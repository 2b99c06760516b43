import type { rosterTexts } from "../en/roster.ts";

export const roster: typeof rosterTexts = {
  topic: "roster",
  list: "Vecinos",
  cutOff: "Sin conexión. Tus vecinos aparecerán aquí cuando vuelva.",
  empty: "Todavía no hay vecinos. Aparecerán aquí cuando digan hola.",
  barrioTooltip: (name) => `Barrio: ${name}`,
  barrio: (name) => `barrio: ${name}`,
  badges: "Insignias",
  lastSeen: (ago, hidden) => ["visto ", hidden("por última vez "), ago],
  greetedMe: "dijo hola",
  keyConflict: "alguien más intentó usar este nombre",
  keyConflictMeaning: "Otro nara usó este nombre con otra clave y fue rechazado.",
};
