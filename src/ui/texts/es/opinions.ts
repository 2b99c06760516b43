import type { opinionsTexts } from "../en/opinions.ts";

export const opinions: typeof opinionsTexts = {
  topic: "opinions",
  beliefs: {
    online: "Estado de conexión",
    "start-time": "Visto por primera vez",
    restarts: "Reinicios",
    "last-restart": "Último reinicio",
    uptime: "Tiempo despierto",
    clout: "Cuánto le gusta a tu nara",
  },
  cloutOfEvent: "fama por este evento",
  status: {
    kept: "se lo cree",
    outlier: "demasiado distinto",
    superseded: "reemplazado",
    untrusted: "aún sin confianza",
  },
  statusMeaning: {
    kept: "La opinión de tu nara lo tiene en cuenta.",
    outlier: "Es muy distinto de lo que dicen los demás, así que se ignora.",
    superseded: "Lo reemplazó algo más reciente o mejor probado.",
    untrusted: "Tu nara conoce a este testigo desde hace muy poco.",
  },
  unknown: "no se sabe",
  never: "nunca",
  online: "en línea",
  notOnline: "sin conexión",
  manyWitnesses: "muchos testigos",
};
