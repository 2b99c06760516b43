import type * as english from "../../en/network/opinions.ts";
import { phrase, plain } from "../../phrase.ts";

export const opinions: typeof english.opinions = {
  title: "Quién piensa qué de quién",
  introduction: "Cada fila es la fama que da un nara. Elige una celda para ver por qué.",
  alone: "Cada nara calcula por su cuenta la fama de todos. Aún no hay nadie con quien comparar.",
  noClout:
    "Nadie tiene fama todavía. Cuando una persona envíe una postal o una broma, verás aquí qué le parece a cada nara.",
  notCounted: "Las opiniones aparecerán cuando tu nara tenga conexión y se ponga al día.",
  noCloutForMe: "Nadie tiene aún una opinión de ti. Una postal o una broma lo cambiará.",
  disagreement: (subject, [high, fan], [low, critic]) =>
    phrase`${fan} ${fan === subject ? plain(`se da ${high} de fama`) : phrase`le da ${plain(high)} de fama a ${subject}`}, pero ${critic} ${plain(critic === subject ? "se" : "le")} da ${plain(low)}. Elige una celda para ver por qué.`,
  grid: "La fama que el nara de cada fila da al nara de cada columna",
  you: "Tú",
  corner: "Según",
  previous: "Naras anteriores",
  next: "Más naras",
  noValue: "Se desconoce",
  marks: {
    "catching-up": "sin datos",
    estimated: "aprox.",
    silent: "sin respuesta",
    away: "ausente",
    unknown: "sin datos",
  },
  bases: {
    own: (giver) => phrase`La cifra es exacta: ${giver} suma los eventos que recuerda.`,
    "catching-up": (giver) =>
      phrase`Aún no se sabe: ${giver} acaba de empezar y necesita que sus vecinos le recuerden el pasado.`,
    reported: (giver) =>
      phrase`${giver} nos dijo la cifra. La explicación es una suposición nuestra.`,
    estimated: (giver) => phrase`Es una estimación basada en el carácter de ${giver}.`,
    truncated: (giver) =>
      phrase`${giver} solo nos contó algunas de sus opiniones, y esta no es una de ellas.`,
    silent: (giver) => phrase`No podemos saberlo: ${giver} no ha respondido.`,
    away: (giver) => phrase`No podemos saberlo: ahora no hay conexión con ${giver}.`,
    unknown: (giver) =>
      phrase`Ni siquiera podemos estimarlo: no conocemos el carácter de ${giver}.`,
  },
  contrast: (giver, subject, points, because) =>
    phrase`En cambio, ${giver} ${giver === subject ? plain(`se da ${points}`) : phrase`le da ${plain(points)} a ${subject}`}${because ? phrase`, ${plain(because)}` : plain("")}.`,
  pair: (giver, subject) =>
    phrase`Qué piensa ${giver} de ${giver === subject ? plain("sí") : subject}`,
  arithmetic: "Ver las cuentas",
  columns: ["Evento", "Base", "Carácter", "Tiempo", "Fama"],
  hearsay: "Un evento sin autor comprobado",
  witness: (name) => phrase`según ${name}`,
  liked: "le gustó",
  disliked: "no le gustó",
  averaged: "suponiendo una reacción media",
  unlisted: (count) => (count === 1 ? "1 evento más" : `${count} eventos más`),
  limit: "Límite para visitantes",
  total: "Total",
  traits: ({ sociability, chill, agreeableness }, halfLifeHours) =>
    `La sociabilidad (${sociability} de 100) da más peso a los eventos, y la calma (${chill}) se lo quita. La amabilidad (${agreeableness}), si es alta, suaviza algunas bromas. El alma de cada nara decide cuáles le hacen gracia. Un evento pesa la mitad al cabo de ${halfLifeHours} horas.`,
};
