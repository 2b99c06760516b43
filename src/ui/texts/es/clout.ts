import type { cloutTexts } from "../en/clout.ts";

export const clout: typeof cloutTexts = {
  topic: "clout",
  title: "Fama",
  introduction:
    "Las buenas bromas y las postales que vuelven dan fama. Irse cuesta un poco. Cada nara tiene su propio gusto.",
  ignoresPostcards:
    "Tu nara es demasiado reservado para dar fama por postales, así que aquí no cuentan. Los naras más sociables sí las cuentan, también las tuyas.",
  ignoresMostTeases:
    "Tu nara es tan tranquilo que casi ninguna broma le importa. Aquí solo cuentan las bromas sobre un regreso o sobre muchos reinicios. Los naras menos tranquilos cuentan más.",
  ignoresUsualTeases:
    "Tu nara solo cuenta las bromas con un motivo, como un regreso. Las que la gente envía con el botón no cuentan aquí, ni siquiera las tuyas. Otros naras sí las cuentan.",
  ignoresSomeTeases:
    "Por su carácter, a tu nara no le importan algunos tipos de bromas, así que aquí no cuentan.",
  whoseOpinion: "Según quién",
  judges: { mine: "Tu nara", neighbours: "Sus vecinos" },
  nobodyToAsk: "No hay ningún vecino en línea a quien preguntar.",
  roughGuess:
    "Los vecinos cuentan tus bromas y postales, pero tu nara no recuerda suficientes para estimar su propio puesto. Para los demás, es una estimación aproximada.",
  catchingUp: "Tu nara acaba de empezar y aún se está poniendo al día.",
  nobodyHasClout: "Nadie tiene fama todavía.",
  noOpinion: {
    mine: "Tu nara aún no tiene una opinión de sí mismo.",
    neighbours: "Sus vecinos aún no le dan fama.",
    guessed: "Sus vecinos probablemente aún no tienen una opinión de él.",
  },
  ownPlace: {
    mine: (place, all) => `Tu nara se pone en el puesto ${place} de ${all}.`,
    neighbours: (place, all) => `Sus vecinos lo ponen en el puesto ${place} de ${all}.`,
    guessed: (place, all) => `Sus vecinos probablemente lo ponen en el puesto ${place} de ${all}.`,
  },
  sharesPlace: "Comparte este puesto.",
  you: "(tu nara)",
  moved: (places) => {
    const count = Math.abs(places) === 1 ? "1 puesto" : `${Math.abs(places)} puestos`;
    return `${places > 0 ? "subió" : "bajó"} ${count} en la última hora`;
  },
  noChanges: "Nada ha cambiado su fama todavía.",
  changes: "Los principales motivos de tu nara:",
  reportsAddUp:
    "Cuenta cada testimonio que tu nara oye. Por eso algo pesa más cuando los vecinos hablan de ello.",
  estimated: "Tu nara lo calcula con sus propios recuerdos y el carácter de sus vecinos.",
  asked: (answered, guessed) =>
    `${answered === 1 ? "Un vecino le dijo" : `${answered} vecinos le dijeron`} su opinión a tu nara.${guessed > 0 ? ` Tu nara estima la de ${guessed} más.` : ""}`,
  average: "Es un promedio en el que los vecinos sin opinión cuentan como 0. Estos tienen una:",
  noOpinions: "Ningún vecino tiene una opinión de él todavía.",
  guess: "(estimado)",
  changedWhen: (times, ago) => (times > 1 ? `${times} veces, la última ${ago}.` : `${ago}.`),
  reportedWhen: (reports, ago) => `– ${reports} testimonios como este, el último ${ago}.`,
  taste: {
    proud: "Tu nara está orgulloso.",
    sorry: "Tu nara lo siente.",
    liked: "A tu nara le gustó.",
    disliked: "A tu nara no le gustó.",
  },
  visit: (name) => `Visitar a ${name}`,
  fans: "Lo que piensan de tu nara",
  guessedFans: "Lo que probablemente piensan de tu nara",
  likesMost: "es quien más quiere a tu nara",
  likesLeast: "es quien menos quiere a tu nara",
};
