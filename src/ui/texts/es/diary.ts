import type { diaryTexts } from "../en/diary.ts";
import { common } from "./common.ts";
import { dates } from "./dates.ts";

const neighbours = (count: number): string => `${common.countInWords(count)} vecinos`;

export const diary: typeof diaryTexts = {
  topic: "diary",
  empty: "Todavía no ha pasado nada.",
  allMemories: "Todos los recuerdos",
  today: "Hoy",
  yesterday: "Ayer",
  earlierDay: (ms) => dates.dateWithWeekday(ms).replace(/^./, (first) => first.toUpperCase()),
  together: {
    sayHowdy: (count) => `${neighbours(count)} dicen hola`,
    getHowdy: (count) => `dices hola a ${neighbours(count)}`,
    met: (count) => `conoces a ${neighbours(count)}`,
    sayHeyThere: (count) => `${neighbours(count)} anuncian su llegada`,
    sayChau: (count) => `${neighbours(count)} dicen chau`,
    wokeUp: (count) => `${neighbours(count)} despertaron de nuevo`,
    passedOn: (count, sender) => `${neighbours(count)} pasaron una postal de ${sender}`,
  },
  notSigned: "sin firma",
  notSignedMeaning: "Lo contó otro nara. Su autor no lo firmó.",
  times: (count) => `${count} veces`,
  profile: (name, hidden) => ["Perfil", hidden(` de ${name}`)],
  more: (entry, hidden) => ["Más", hidden(` sobre «${entry}»`)],
};
