import type * as english from "../../en/network/opinions.ts";
import { phrase, plain } from "../../phrase.ts";

export const opinions: typeof english.opinions = {
  title: "Quién piensa qué de quién",
  introduction: "Cada fila es la fama que da un nara. Elige una celda para ver por qué.",
  alone: "Cada nara calcula por su cuenta la fama de todos. Aún no hay nadie con quien comparar.",
  disagreement: (subject, [high, fan], [low, critic]) =>
    phrase`La fama de ${subject} es ${plain(high)} para ${fan}, pero ${plain(low)} para ${critic}. Elige una celda para ver por qué.`,
  grid: "La fama que el nara de cada fila da al nara de cada columna",
  you: "Tú",
  corner: "Según",
  previous: "Naras anteriores",
  next: "Más naras",
  noValue: "Se desconoce",
  marks: {
    "catching-up": "sin datos",
    estimated: "aprox.",
    silent: "calla",
    away: "fuera",
    unknown: "sin datos",
  },
  bases: {
    own: (giver) => phrase`La cifra es exacta: ${giver} suma los eventos que recuerda.`,
    "catching-up": (giver) =>
      phrase`Aún no se sabe: ${giver} acaba de empezar y necesita que sus vecinos le recuerden el pasado.`,
    reported: (giver) =>
      phrase`${giver} nos dijo la cifra, pero no el porqué. No podemos saber qué recuerda ni qué bromas le gustaron.`,
    estimated: (giver) =>
      phrase`Es una estimación según el carácter de ${giver}. No podemos saber qué recuerda ni qué bromas le gustaron.`,
    truncated: (giver) =>
      phrase`No podemos saberlo: ${giver} solo nos contó algunas de sus opiniones.`,
    silent: (giver) => phrase`No podemos saberlo: ${giver} no ha respondido.`,
    away: (giver) => phrase`No podemos saberlo: ${giver} no está en línea.`,
    unknown: (giver) => phrase`No podemos ni estimarlo: no conocemos el carácter de ${giver}.`,
  },
  contrast: (giver, subject, points, because) =>
    phrase`En cambio, ${giver} ${giver === subject ? plain(`se da ${points}`) : phrase`le da ${plain(points)} a ${subject}`}, ${plain(because)}.`,
  pair: (giver, subject) =>
    phrase`Qué piensa ${giver} de ${giver === subject ? plain("sí") : subject}`,
  arithmetic: "Ver las cuentas",
  columns: ["Evento", "Base", "Carácter", "Edad", "Fama"],
  hearsay: "Un evento sin autor comprobado",
  witness: (name) => phrase`según ${name}`,
  liked: "le gustó",
  disliked: "no le gustó",
  averaged: "reacción media",
  unlisted: (count) => (count === 1 ? "1 evento más" : `${count} eventos más`),
  total: "Total",
  traits: ({ sociability, chill, agreeableness }, halfLifeHours) =>
    `Su sociabilidad (${sociability} de 100) suma peso, y su calma (${chill}) lo resta. Una amabilidad alta (tiene ${agreeableness}) rebaja algunas bromas, y su alma decide cuáles le gustan. Tras ${halfLifeHours} horas, un evento cuenta la mitad.`,
};
