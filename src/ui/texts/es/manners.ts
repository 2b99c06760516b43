import type { mannersTexts } from "../en/manners.ts";

export const manners: typeof mannersTexts = {
  topic: "manners",
  title: "Conducta",
  switches: {
    readOnly: {
      label: "Solo escuchar",
      meaning: "tu nara dice chau y luego oye a los demás sin decir nada",
    },
    stealth: {
      label: "Privado",
      meaning:
        "los demás conocen su nombre y su aspecto, pero nada de su máquina, su ánimo, su memoria ni su lugar",
    },
    teasesOthers: {
      label: "Hacer bromas",
      meaning: "sin esto, tu nara solo hace bromas cuando se lo pides",
    },
    followsTrends: {
      label: "Seguir modas",
      meaning: "sin esto, tu nara no empieza ni sigue ninguna moda nueva",
    },
  },
  quietHours: {
    label: "Horas de silencio",
    meaning: "sin bromas, sin modas nuevas y con las noticias justas",
  },
  from: "Desde",
  to: "Hasta",
  sameTimes: "Elige dos horas distintas.",
  timesHint: "Cada día, según el reloj de este dispositivo.",
};
