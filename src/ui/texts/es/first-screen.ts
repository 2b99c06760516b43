import type { firstScreenTexts } from "../en/first-screen.ts";

export const firstScreen: typeof firstScreenTexts = {
  topic: "first-screen",
  starting: "Tu nara está despertando…",
  isStarting: "está despertando…",
  skipToContent: "Saltar al contenido",
  navigation: "Principal",
  pages: { home: "Inicio", neighbours: "Vecinos", post: "Correo", me: "Yo" },
  yourNara: "Tu nara",
  pat: (name) => `Acariciar a ${name}`,
  traits: "Sobre tu nara",
  badges: "Insignias",
  barrio: (name) => `barrio ${name}`,
  invalidBond: "su alma se hizo para otro nombre",
};
