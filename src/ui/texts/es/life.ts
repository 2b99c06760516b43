import type { lifeTexts } from "../en/life.ts";

export const life: typeof lifeTexts = {
  topic: "life",
  title: "Su vida",
  awake: "Cuándo estuvo despierto, por lo que sabe tu nara",
  teasesMost: (friend) => ["Le hace bromas sobre todo a ", friend, "."],
  teasedMostBy: (friend) => ["Quien más bromas le hace es ", friend, "."],
  yourNara: "tu nara",
  itself: "él mismo",
  place: (name, place, cloutLink) => [
    "Tu nara cree que ",
    name,
    " ocupa ",
    cloutLink(`el puesto ${place} de la aldea`),
    ".",
  ],
  barrio: (name) =>
    `Ahora vive en el barrio ${name}. Los naras se mudan cuando cambian sus distancias.`,
};
