import type { aboutTexts } from "../en/about.ts";

export const about: typeof aboutTexts = {
  topic: "about",
  whatItIs: (nara) => [
    "Esto es un ",
    nara,
    ", una pequeña criatura con alma propia. Vive en esta página, y nadie más tiene a este. Va a la plaza, dice hola, conoce a naras de otras máquinas y recuerda lo que oye, vagamente.",
  ],
  howItLives: (chau) => [
    "No tienes que hacer nada. Vive mientras la página está abierta. Cuando la cierras, dice ",
    chau,
    ", conserva su alma y olvida el resto hasta que los demás se lo vuelven a contar.",
  ],
  bringNara: "Ya tengo un nara",
};
