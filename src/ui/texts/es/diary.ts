import { timeline } from "../../../nara/texts/es/timeline.ts";
import type { diaryTexts } from "../en/diary.ts";
import { common } from "./common.ts";
import { dates } from "./dates.ts";

const neighbours = (count: number): string => `${common.countInWords(count)} vecinos`;

export const diary: typeof diaryTexts = {
  topic: "diary",
  title: "Diario",
  empty: "Todavía no ha pasado nada.",
  allMemories: "Todos los recuerdos",
  today: "Hoy",
  yesterday: "Ayer",
  earlierDay: (ms) => dates.dateWithWeekday(ms).replace(/^./, (first) => first.toUpperCase()),
  together: {
    sayHowdy: (count) => `${neighbours(count)} dicen hola`,
    getHowdy: (count) => `dices hola a ${neighbours(count)}`,
    met: (count) => `ves a ${neighbours(count)}`,
    sayHeyThere: (count) => `${neighbours(count)} anuncian su llegada`,
    sayChau: (count) => `${neighbours(count)} dicen chau`,
    wokeUp: (count) => `${neighbours(count)} despertaron de nuevo`,
    passedOn: (count, sender) => `${neighbours(count)} pasaron una postal de ${sender}`,
    passedOnYours: (count) => `${neighbours(count)} pasaron tu postal`,
  },
  routine: {
    postcards: (count) => `pasas ${common.countInWords(count)} postales`,
    games: (count) => `tu nara acepta ${common.countInWords(count)} partidas`,
  },
  aboutYou: {
    "hey-there": () => "anuncias tu llegada",
    chau: () => "dices chau",
    checkpoint: () => "tus vecinos acordaron cuánto ha estado despierto tu nara",
    "observation restart": () => "tu nara despertó de nuevo",
    "observation first-seen": () => "tu nara es nuevo por aquí",
    "observation MISSING": () => "tu nara había desaparecido",
    "social online": () => "tu nara está aquí",
    "social offline": () => "tu nara estuvo ausente",
    "social tease": (name) => `le haces una broma a ${name}`,
    "social wave": (name) => `saludas a ${name}`,
    "social stamp": (name) => `respondes a la postal de ${name} con un sello`,
    "social journey-pass": (name) => `pasas la postal de ${name}`,
    "social stash-stored": (name) => `guardas una nota de ${name}`,
  },
  toYou: {
    "social tease": (name) => `${name} te hace una broma`,
    "social wave": (name) => `${name} te saluda`,
    "social stamp": (name) => `${name} responde a tu postal con un sello`,
    "social journey-pass": (name) => `${name} pasó tu postal`,
    "social journey-complete": () => "volvió tu postal",
    "social journey-timeout": () => "no se volvió a ver tu postal",
    "social stash-stored": (name) => `${name} guarda tu nota`,
    seen: (name) => `${name} se cruzó contigo`,
  },
  game: timeline.game,
  youNoticed: "tú lo notaste",
  notSigned: "sin firma",
  notSignedMeaning: "Lo contó otro nara. Su autor no lo firmó.",
  times: (count) => `${count} veces`,
  profile: (name, hidden) => ["Perfil", hidden(` de ${name}`)],
  more: (entry, hidden) => ["Más", hidden(` sobre «${entry}»`)],
};
