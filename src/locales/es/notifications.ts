import type * as english from "../en/notifications.ts";

export const notifications: typeof english.notifications = {
  offer: "¿Te avisamos cuando te escriba un amigo?",
  turnOn: "Sí, avísame",
  decline: "No, gracias",
  close: "Cerrar",
  label: "Notificaciones",
  meaning: "De cartas, partidas y nuevos amigos. Nunca muestran lo que dice una carta.",
  obstacles: {
    "not-installed": "Para recibir notificaciones, añade primero tu nara a la pantalla de inicio.",
    unsupported: "Este navegador no admite notificaciones.",
    denied: "Las notificaciones están bloqueadas. Puedes permitirlas en los ajustes del navegador.",
    "not-offered": "Este sitio no ofrece notificaciones.",
    "no-server": "Las notificaciones no están disponibles ahora.",
  },
  errors: {
    quota: "El servidor no tiene espacio para añadir este dispositivo. Lo intentaremos más tarde.",
    unusable:
      "El servidor no puede avisar a este navegador. Desactiva las notificaciones y vuelve a activarlas.",
  },
  notAllowed: "No has permitido las notificaciones, así que siguen desactivadas.",
  failed: "No se pudieron activar las notificaciones. Inténtalo de nuevo en un minuto.",
  general: "Abre tu nara para ver si hay novedades",
  titles: {
    letter: (friend) => `Una carta de ${friend}`,
    move: (friend) => `${friend} ya jugó`,
    accepted: (friend) => `${friend} aceptó tu invitación`,
    pinned: () => "Han fijado una postal en tu aldea",
  },
  bodies: {
    letter: "Toca para abrirla.",
    move: "Piedra, papel o tijera…",
    accepted: "Ya está entre tus amigos.",
    pinned: "Toca para leerla.",
  },
};
