import type * as english from "../en/post.ts";
import { phrase, plain } from "../phrase.ts";
import { dates } from "./common.ts";

const pastDay = (atMs: number, daysAgo: number): string =>
  daysAgo < 7 ? dates.longWeekday(atMs) : dates.date(atMs);

export const letters: typeof english.letters = {
  title: "Cartas",
  noFriendsOrMailbox:
    "Escribe a tus amigos cuando estén en línea a la vez que tú. Nadie más puede leer las cartas.",
  noFriends: "Escribe a tus amigos, aunque no estén. Nadie más puede leer las cartas.",
  invite: "Invitar a alguien",
  writeFirst: "Escribe la primera carta",
  unopened: (count) => (count === 1 ? "Una carta sin abrir" : `${count} cartas sin abrir`),
  unread: (count) => (count === 1 ? "1 carta sin leer" : `${count} cartas sin leer`),
  from: (name, count) => phrase`${plain(count === 1 ? "Una carta" : `${count} cartas`)} de ${name}`,
  challengeFrom: (name) => phrase`Un reto de ${name}`,
  yourTurn: "piedra, papel o tijera: te toca",
  challenged: "Un reto: te toca",
  challenges: (count) => (count === 1 ? "1 reto" : `${count} retos`),
  sealed: "cerrada, solo tú puedes leerla",
  open: "Abrir",
  conversation: "Conversación",
  presence: {
    awake: "en línea",
    asleep: "durmiendo",
    asleepSince: (atMs, daysAgo) => {
      const time = `${new Date(atMs).getHours() === 1 ? "la" : "las"} ${dates.time(atMs)}`;
      return `duerme desde ${[time, "ayer"][daysAgo] ?? `el ${pastDay(atMs, daysAgo)}`}`;
    },
    elsewhere: "en otra aldea",
  },
  notAFriend: (name) => `Podrás escribirle a ${name} cuando esté entre tus amigos.`,
  noLetters: (name) => `¡Saluda! Estas cartas quedan entre ${name} y tú.`,
  showEarlier: "Ver cartas anteriores",
  day: (atMs, daysAgo) =>
    ["Hoy", "Ayer"][daysAgo] ??
    pastDay(atMs, daysAgo).replace(/^./, (first) => first.toUpperCase()),
  you: "Tú",
  tapToOpen: (count) => (count === 1 ? "Toca para abrir" : `Toca para abrir ${count} cartas`),
  field: "Tu carta",
  placeholder: (name) => `Hola, ${name}:`,
  remaining: (count) => (count === 1 ? "Queda 1 carácter" : `Quedan ${count} caracteres`),
  unsent: "Tu carta sin enviar",
  discard: "Descartar",
  send: "Enviar",
  sendLetter: "Enviar carta",
  status: {
    pending: () => "Enviando…",
    offline: () => "Esperando conexión",
    sent: () => "Enviada",
    waiting: (name) => `Enviada. Llegará cuando vuelva ${name}.`,
    delivered: () => "Entregada",
    "no-mailbox": (name) => `Llegará cuando coincidas en línea con ${name}.`,
    full: (name) => `Aún sin enviar: ${name} tiene el buzón lleno. Tu nara seguirá intentándolo.`,
    "too-many-friends": (name) =>
      `Aún sin enviar: ${name} ha llegado al límite de amistades. Tu nara seguirá intentándolo.`,
    quota: () =>
      "Aún sin enviar: tu red ha llegado a su límite diario de correo. Tu nara seguirá intentándolo.",
    "server-full": () => "Aún sin enviar: el servidor está lleno. Tu nara seguirá intentándolo.",
    rejected: (name) => `No entregada: ${name} no aceptaba tus cartas.`,
    unconfirmed: (name) =>
      `Entrega sin confirmar: ${name} no aceptaba tus cartas. Puede que aún llegue.`,
    erased: (name) => `Entrega sin confirmar: se ha eliminado a ${name}.`,
  },
};

export const friendNews: typeof english.friendNews = {
  accepted: (name) => ({ text: phrase`${name} dijo que sí`, detail: "ya está entre tus amigos" }),
  letter: (name) => phrase`${name} te escribió`,
  sealed: "aún sin abrir",
  read: "vuelve a leerla o responde",
  wave: "se acuerda de ti",
  myTurn: (name) => ({ text: phrase`${name} ya jugó`, detail: "te toca" }),
  pats: (count) => ({
    text: count === 1 ? "Una visita te acarició" : `${count} visitas te acariciaron`,
    detail: "al pasar por aquí",
  }),
  readers: (count, site) =>
    count === 1 ? `Un lector de ${site} te saludó` : `${count} lectores de ${site} te saludaron`,
};
