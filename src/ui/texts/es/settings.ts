import type { settingsTexts } from "../en/settings.ts";

export const settings: typeof settingsTexts = {
  topic: "settings",
  title: "Ajustes",
  tabs: {
    soul: "Copia de seguridad",
    name: "Nombre",
    devices: "Dispositivos",
    flair: "Insignias",
    manners: "Conducta",
    connection: "Conexión",
    memory: "Memoria",
  },
  cannotInstall:
    "Tu navegador no puede instalar esta página como aplicación, porque su dirección no empieza por https. Pide una dirección así a quien administra este servidor.",
  saved: "Guardado.",
  aboutBadges: (strong) => [
    "Todos los vecinos ven las ",
    strong("insignias"),
    " de tu nara. Cambian solas.",
  ],
  noBadges: "Todavía no tiene insignias.",
};
