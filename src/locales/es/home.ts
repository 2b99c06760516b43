import type * as english from "../en/home.ts";
import { common, dates } from "./common.ts";
import { timeline } from "./nara.ts";

export const birth: typeof english.birth = {
  steps: {
    stirring: "en algún lugar está naciendo un nara…",
    condensing: "la luz se junta en torno a un alma nuevecita",
    named: "se abre, y tiene nombre",
    "in-character": "ya sabe lo que le gusta",
  },
  skip: "Saltar la animación",
};

const neighbours = (count: number): string => `${common.countInWords(count)} vecinos`;

export const diary: typeof english.diary = {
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

const { duration } = common;

export const notices: typeof english.notices = {
  notUpToDate: (why) => `Esta página no está al día. ${why}`,
  switchedOff: "Tu nara se mantiene apartado de los demás.",
  noConnection: "Sin conexión.",
  offlineOnPurpose: "Lo elegiste bajo el capó.",
  nextTryIn: (offlineMs, waitMs) =>
    `Sin conexión desde hace ${duration(offlineMs)}. Próximo intento en ${duration(waitMs)}.`,
  nextTryNow: (offlineMs) => `Sin conexión desde hace ${duration(offlineMs)}. Reintentando ahora.`,
  checkConnection: "Revisar la conexión",
  wrongClock: (skewMs) =>
    `El reloj de este dispositivo va ${duration(Math.abs(skewMs))} ${skewMs > 0 ? "adelantado" : "atrasado"} respecto a los de los vecinos. Ponlo en hora, porque los vecinos rechazan los mensajes con una hora equivocada.`,
  replaced: (present, former) => ["Ahora vive aquí ", present, ", en lugar de ", former, "."],
  bringBack: (former) => ["Traer de vuelta a ", former],
  dismiss: "Ocultar",
  newVersion: "Hay una versión nueva.",
  update: "Actualizar",
  updateAnyway: "Actualizar de todos modos",
  updating: "Actualizando…",
  lastVisit: (ago) => `Tu última visita, ${ago}`,
  onlineAtLastVisit: "Estos vecinos estaban en línea entonces:",
  newsOfLastVisit: "Las últimas noticias fueron:",
  whileAway: "Mientras no estabas…",
  listeningForNews: "Tu nara está atento a las noticias…",
  noNewsWhileAway: "Tu nara no ha oído ninguna noticia de ese tiempo.",
  myStyle: (wearer, wearers) =>
    wearers === 1
      ? `${wearer} ahora lleva tu estilo`
      : `tu estilo triunfa: lo llevan ${common.countInWords(wearers)} vecinos`,
  newTrend: (wearer, founder) =>
    wearer === founder
      ? `${founder} ha lanzado una moda nueva`
      : `una moda nueva: ${wearer} lleva el estilo de ${founder}`,
  newPostcard: (writer) => `tu nara pasó la postal de ${writer}`,
  closeWhileAway: "Entendido",
};

export const install: typeof english.install = {
  offer: "¿Quieres tener a tu nara en la pantalla de inicio?",
  install: "Instalar",
  decline: "No, gracias",
  howToOnIos:
    "Para tener a tu nara en la pantalla de inicio, toca Compartir y luego “Añadir a pantalla de inicio”. La nueva app pide un código: cópialo aquí, en Yo › Ajustes › Mudar a otro dispositivo.",
};

export const soulReminder: typeof english.soulReminder = {
  warning: "Si tardas en volver, el navegador puede borrar a tu nara.",
  save: "Guardar una copia",
  notNow: "Ahora no",
};
