import type * as english from "../en/letters.ts";

export const letters: typeof english.letters = {
  title: "Cartas",
  titleWith: (name) => `Cartas con ${name}`,
  noFriends: "Las cartas son para los amigos. Van selladas, y esperan hasta que tu amigo vuelva.",
  invite: "Invitar a un amigo",
  writeFirst: "Escribe la primera carta",
  notOpened: "aún sin abrir",
  noLetters: (name) => `Tú y ${name} son amigos. ¡Escribe la primera carta!`,
  elsewhere: {
    awake: (name) => `${name} vive en otra aldea y ahora está despierto.`,
    asleep: (name) => `${name} vive en otra aldea y ahora está dormido.`,
    unknown: (name) => `${name} vive en otra aldea.`,
  },
  notAFriend: (name) => `${name} no está entre tus amigos. Solo los amigos pueden escribirse.`,
  visit: (name) => `Visitar a ${name}`,
  unread: (count) => (count === 1 ? "1 carta sin leer" : `${count} cartas sin leer`),
  from: (name, count) => `${count === 1 ? "Una carta" : `${count} cartas`} de ${name}`,
  sealed: "sellada, solo tú puedes leerla",
  open: "Abrir",
  you: "Tú",
  showEarlier: "Mostrar cartas anteriores",
  field: "Tu carta",
  placeholder: (name) => `Hola, ${name}:`,
  onlyFor: (name) => `Va sellada. Solo ${name} puede leerla.`,
  send: "Enviar carta",
  states: {
    pending: "Espera aquí",
    sent: "En la oficina de correos",
    delivered: "Entregada",
    full: "Sin enviar: el buzón está lleno",
    "no-mailbox": "Espera aquí",
    rejected: "Rechazada",
  },
  next: {
    pending: () =>
      "Tu nara la lleva a la oficina de correos en cuanto pueda, mientras esta página esté abierta.",
    sent: (name) => `Allí espera a ${name}. Puedes cerrar esta página.`,
    full: () => "Tu carta se guarda aquí, y tu nara lo vuelve a intentar.",
    "no-mailbox": (name) =>
      `${name} no tiene buzón en este servidor. La carta solo llega mientras ambos estén aquí.`,
    rejected: (name) => `${name} no acepta cartas tuyas ahora. Tu carta se guarda aquí.`,
  },
  noPostOffice: (name) =>
    `Aquí no hay oficina de correos. Una carta solo llega mientras tú y ${name} estén en línea.`,
};

export const friendNews: typeof english.friendNews = {
  accepted: (name) => ({ text: `${name} ha aceptado`, detail: "ahora son amigos" }),
  letter: (name) => `${name} te ha escrito`,
  read: "léela de nuevo, o responde",
  wave: "y piensa en ti",
  myTurn: (name) => ({ text: `${name} ha elegido una mano`, detail: "te toca" }),
  pats: (count) => ({
    text: count === 1 ? "Un lector te acarició" : `${count} lectores te acariciaron`,
    detail: "en un sitio web que muestra a tu nara",
  }),
};
