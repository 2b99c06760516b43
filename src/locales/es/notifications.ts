import type * as english from "../en/notifications.ts";

export const notifications: typeof english.notifications = {
  offer: "¿Quieres que tu nara te avise cuando te escriba un amigo?",
  turnOn: "Sí, avísame",
  decline: "No, gracias",
  close: "Cerrar",
  label: "Notificaciones",
  meaning: "De cartas, jugadas y nuevos amigos. Nunca el texto.",
  obstacles: {
    "not-installed":
      "Para saber cuándo te escribe un amigo, pon primero a tu nara en la pantalla de inicio.",
    unsupported: "Este navegador no puede mostrar notificaciones de esta página.",
    denied:
      "Este navegador bloquea las notificaciones de esta página. Puedes permitirlas en sus ajustes.",
    "no-server": "Las notificaciones necesitan conexión con un servidor que las admita.",
  },
  overQuota: "El servidor no puede añadir este dispositivo ahora. Tu nara lo intentará más tarde.",
  notAllowed: "No has permitido las notificaciones, así que siguen desactivadas.",
  failed: "Este navegador no pudo activar las notificaciones. Inténtalo de nuevo en un minuto.",
  titles: {
    letter: (friend) => `Una carta de ${friend}`,
    move: (friend) => `${friend} ha hecho una jugada`,
    accepted: (friend) => `${friend} ha aceptado tu invitación`,
  },
  bodies: {
    letter: "Está sellada: solo tú puedes leerla.",
    move: "En la partida de piedra, papel o tijera.",
    accepted: "Ya son amigos.",
  },
};
