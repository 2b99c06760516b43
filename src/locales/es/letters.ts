import type * as english from "../en/letters.ts";
import { dates } from "./common.ts";

const pastDay = (atMs: number, daysAgo: number): string =>
  daysAgo < 7 ? dates.longWeekday(atMs) : dates.date(atMs);

export const letters: typeof english.letters = {
  title: "Cartas",
  noFriends: "Escribe a tus amigos, aunque no estén. Nadie más puede leer las cartas.",
  invite: "Invitar a alguien",
  writeFirst: "Escribe la primera carta",
  unopened: (count) => (count === 1 ? "Una carta sin abrir" : `${count} cartas sin abrir`),
  unread: (count) => (count === 1 ? "1 carta sin leer" : `${count} cartas sin leer`),
  from: (name, count) => `${count === 1 ? "Una carta" : `${count} cartas`} de ${name}`,
  sealed: "cerrada, solo tú puedes leerla",
  open: "Abrir",
  conversation: "Conversación",
  presence: {
    awake: "despierto",
    asleep: "durmiendo",
    asleepSince: (atMs, daysAgo) => {
      const time = `${new Date(atMs).getHours() === 1 ? "la" : "las"} ${dates.time(atMs)}`;
      return `duerme desde ${[time, "ayer"][daysAgo] ?? `el ${pastDay(atMs, daysAgo)}`}`;
    },
    elsewhere: "en otra aldea",
  },
  notAFriend: (name) => `Podrás escribirle a ${name} cuando sea tu amigo.`,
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
    rejected: (name) => `No entregada: ${name} no acepta tus cartas.`,
    erased: (name) => `No entregada: se ha eliminado a ${name}.`,
  },
};

export const friendNews: typeof english.friendNews = {
  accepted: (name) => ({ text: `${name} dijo que sí`, detail: "ya es tu amigo" }),
  letter: (name) => `${name} te escribió`,
  sealed: "aún sin abrir",
  read: "vuelve a leerla o responde",
  wave: "se acuerda de ti",
  myTurn: (name) => ({ text: `${name} ya jugó`, detail: "te toca" }),
  pats: (count) => ({
    text: count === 1 ? "Una visita te acarició" : `${count} visitas te acariciaron`,
    detail: "al pasar por aquí",
  }),
};
