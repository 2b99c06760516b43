import type { profileTexts } from "../en/profile.ts";
import { common } from "./common.ts";

const teases = (count: number): string => (count === 1 ? "una broma" : `${count} bromas`);

const oneOrNumber = (count: number): string => (count === 1 ? "una" : String(count));

export const profile: typeof profileTexts = {
  topic: "profile",
  whatIsThis: (homeLink) => [
    "Un nara es una pequeña criatura que vive en una página web y hace amigos. Ahora tú también tienes uno. ",
    homeLink("Conoce a tu nara"),
  ],
  character: (personality) =>
    `Es ${new Intl.ListFormat("es").format(common.character(personality))}.`,
  unknownCharacter: "Tu nara aún no conoce su carácter.",
  greyUntilNewspaper:
    "Tu nara aún no ha visto sus colores, así que se ve gris en la colina. Eso tarda hasta cinco minutos.",
  badges: "Insignias",
  keyConflicts: (count) =>
    `Otro nara usó este nombre con otra clave ${count === 1 ? "una vez" : `${count} veces`}. Fue rechazado.`,
  album: "Álbum",
  checkpoints: "Actas",
  memories: "Recuerdos",
  wave: (name, hidden) => ["Saludar", hidden(` a ${name}`)],
  tease: (name, hidden) => ["Hacer una broma", hidden(` a ${name}`)],
  teaseAgainIn: (minutes) => `otra en ${minutes} min`,
  play: "Jugar",
  writePostcard: "Escribir una postal",
  youTwo: "Entre los dos",
  nothingShared: "Tu nara no recuerda bromas, partidas ni postales entre los dos.",
  knownFor: (ms) => `Tu nara lo conoce desde hace al menos ${common.age(ms)}.`,
  mayHaveForgotten:
    "Puede que haya habido más. Tu nara olvida algunas partidas y postales cuando su página se cierra o se recarga.",
  teasedMe: (count) => `Le ha hecho ${teases(count)} a tu nara.`,
  teasedByMe: (count) => `Tu nara le ha hecho ${teases(count)}.`,
  teasedEachOther: (byMe, ofMe) =>
    `Tu nara le ha hecho ${teases(byMe)}, y él le ha hecho ${teases(ofMe)} a tu nara.`,
  games: ({ won, lost, drawn }) =>
    `Partidas: tu nara ganó ${won}, él ganó ${lost}, ${drawn} en empate.`,
  postcardsPassedOn: (count) => `Ha pasado ${oneOrNumber(count)} de tus postales.`,
  postcardsCarried: (count, answered) => {
    const stamps =
      answered === 0 ? "" : `, y tú has respondido a ${oneOrNumber(answered)} con un sello`;
    return `Tu nara ha pasado ${oneOrNumber(count)} de sus postales${stamps}.`;
  },
  answersToMe: (count) =>
    count === 1
      ? "Te ha enviado un sello como respuesta a una postal."
      : `Te ha enviado ${count} sellos como respuesta a postales.`,
  dislikesMe: "Probablemente tu nara aún no le cae muy bien.",
  likesMe: "Probablemente tu nara le cae bien.",
  likesMeMuch: "Probablemente tu nara le cae muy bien.",
  details: "Detalles",
  traits: {
    agreeableness: "Amabilidad",
    sociability: "Sociabilidad",
    chill: "Calma",
    chattiness: "Locuacidad",
  },
  lastSeen: "Visto por última vez",
  memory: "Memoria",
  version: "Versión",
  publicKey: "Clave pública",
  id: "Id",
  unknown: "no se sabe",
  ownNara: "Este es tu propio nara.",
  searching: "Buscando a este nara…",
  notMet: "Tu nara todavía no conoce a ningún vecino con este nombre. Si dice hola, lo verás aquí.",
  heardOfIt: "Lo que tu nara ha oído de él",
  wasOnline: (ago) => `Estaba en línea en tu última visita, ${ago}.`,
  wasAsleep: (ago) => `Estaba dormido en tu última visita, ${ago}.`,
  onlineButNotMet: "Está en línea, pero tu nara todavía no lo conoce. Si dice hola, lo verás aquí.",
  asleep: (name) => `${name} está dormido. Cuando despierte, tu nara podrá conocerlo.`,
  believes: "Lo que cree tu nara",
  believed: "Tu nara mira atrás",
  moment: "Desliza para ver el pasado",
  moments: {
    now: "ahora",
    hour: "hace una hora",
    sixHours: "hace 6 horas",
    day: "hace un día",
    week: "hace una semana",
  },
  why: "¿Por qué?",
  noReasons:
    "Ningún evento recordado lo dice. Puede venir de un periódico, de un hola o de un evento olvidado.",
  noCloutReasons: "Tu nara no recuerda nada que lo cambie.",
  nothingFromThen: "Tu nara no recuerda ningún evento sobre este nara de ese momento.",
  noReasonsThen: "Tu nara no recuerda ningún evento de ese momento que lo pruebe.",
  whyUnknown:
    "Tu nara no tiene ningún informe confiable sobre esto. Lo aprende de los vecinos que conoce desde hace un tiempo.",
  replacedReasons: (count) =>
    `Eventos más recientes o mejor probados reemplazaron ${count === 1 ? "1 evento" : `${count} eventos`}.`,
  eventsAloneSay: (value) => [
    "Estos eventos por sí solos dicen ",
    value,
    ". Los periódicos y los holas también cuentan, pero no están en esta lista.",
  ],
  reasons: "Razones",
  olderReasons: (count) =>
    count === 1 ? "Hay 1 evento más antiguo." : `Hay ${count} eventos más antiguos.`,
  reasonWhen: (ago, isSigned) => (isSigned ? ago : `${ago}, sin firma`),
};
