import type * as english from "../../en/network/opinions.ts";

export const opinions: typeof english.opinions = {
  title: "Quién piensa qué de quién",
  introduction: "Cada fila es la fama que da un nara. Elige una celda para ver por qué.",
  alone: "Cada nara calcula por su cuenta la fama de todos. Aún no hay nadie con quien comparar.",
  disagreement: (subject, [high, fan], [low, critic]) =>
    `La fama de ${subject} es ${high} para ${fan}, pero ${low} para ${critic}. Elige una celda para ver por qué.`,
  grid: "La fama que el nara de cada fila da al nara de cada columna",
  you: "Tú",
  corner: "Según",
  previous: "Naras anteriores",
  next: "Más naras",
  noValue: "Se desconoce",
  marks: {
    own: "propio",
    reported: "real",
    estimated: "aprox.",
    silent: "calla",
    away: "fuera",
    unknown: "privado",
  },
  bases: {
    own: "Este nara suma los eventos que recuerda.",
    reported: "El residente comunicó el total. Solo podemos mostrar los eventos que conocemos.",
    estimated:
      "Una estimación a partir de su carácter y de los eventos que conocemos. Puede conocer otros, incluidos los que descartamos.",
    silent: "El residente no ha respondido, así que se desconoce su opinión.",
    away: "Este nara no está en línea, así que se desconoce su opinión.",
    unknown: "Solo los residentes comunican su opinión, y sabemos muy poco para estimar esta.",
  },
  pair: (giver, subject) => `Qué piensa ${giver} de ${giver === subject ? "sí mismo" : subject}`,
  back: "Volver a todas las opiniones",
  exact: "Exacto.",
  partial: "Parcial.",
  noEvents: "No conocemos ningún evento que cuente aquí.",
  columns: ["Evento", "Base", "Carácter", "Edad", "Fama"],
  hearsay: "Un evento sin autor comprobado",
  witness: (name) => `según ${name}`,
  liked: "le gustó",
  disliked: "no le gustó",
  averaged: "reacción media",
  ignored: "los ignora",
  unlisted: (count) => (count === 1 ? "1 evento más" : `${count} eventos más`),
  unexplained: "Sus otros recuerdos y sus gustos secretos",
  total: "Total",
  traits: ({ sociability, chill, agreeableness }, halfLifeHours) =>
    `Su sociabilidad (${sociability} de 100) suma peso, y su calma (${chill}) lo resta. Una amabilidad alta (tiene ${agreeableness}) rebaja algunas bromas, y su alma decide cuáles le gustan. Tras ${halfLifeHours} horas, un evento cuenta la mitad.`,
};
