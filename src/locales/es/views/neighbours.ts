import type * as english from "../../en/views/neighbours.ts";
import { phrase } from "../../phrase.ts";
import { common } from "../common.ts";

export const neighbours: typeof english.neighbours = {
  title: "Vecinos",
  people: (all, awake) =>
    all === 1 ? "1 persona (tú)" : `${all} personas, ${awake === 1 ? "solo tú" : awake} en línea`,
  clout: "Fama",
  choose: "Elige a alguien para saludar, bromear o jugar.",
  search: "Buscar por nombre",
  found: (count) => (count === 1 ? "1 resultado" : `${count} resultados`),
  none: "Todavía no hay nadie. Los vecinos aparecen aquí cuando saludan.",
  faded:
    "Los vecinos que llevan una semana sin venir se han desvanecido de la memoria, hasta que vuelvan.",
  cutOff: "Sin conexión no puedes ver quién anda por aquí.",
  kinds: {
    awake: { title: "Personas", help: "Están de visita, como tú." },
    unknown: { title: "Caras nuevas", help: "Aún no se han presentado." },
    resident: { title: "Residentes", help: "Viven aquí todo el año." },
    program: { title: "Otros naras", help: "Funcionan solos, sin nadie al teclado." },
    sleeper: { title: "Durmiendo", help: "Déjales un saludo o una broma para cuando vuelvan." },
    passerBy: { title: "De paso", help: "Por ahora solo se han asomado." },
  },
  interests: {
    pim: "colecciona piedras",
    oda: "predice el tiempo",
    bram: "hace sopa",
    fen: "entrena a un caracol",
    ivo: "dibuja mapas",
    lumi: "cuenta estrellas",
    zuzu: "guarda objetos perdidos",
  },
  elsewhere: "en otra aldea",
  lastSeen: (ago) => `estuvo ${ago}`,
};

const teases = (count: number): string => (count === 1 ? "una broma" : `${count} bromas`);

const oneOrNumber = (count: number): string => (count === 1 ? "una" : String(count));

export const profile: typeof english.profile = {
  inNetwork: "Ver en la red",
  whatIsThis: (homeLink) => [
    "Un nara es una criaturita que vive en una página web y hace amigos. Ahora tú también tienes uno. ",
    homeLink("Conoce a tu nara"),
  ],
  character: (personality) =>
    `Es ${new Intl.ListFormat("es").format(common.character(personality))}.`,
  wave: (name, hidden) => ["Saludar", hidden(phrase` a ${name}`)],
  tease: (name, hidden) => ["Hacer una broma", hidden(phrase` a ${name}`)],
  teaseAgainIn: (minutes) => `Podrás hacer otra broma en ${minutes} min.`,
  play: "Jugar",
  livedHere: (ms) => `vive aquí desde hace ${common.age(ms)}`,
  youTwo: "En común",
  knownFor: (ms) => `Se conocen desde hace al menos ${common.age(ms)}.`,
  teasedMe: (count) => `Te ha hecho ${teases(count)}.`,
  teasedByMe: (count) => `Le has hecho ${teases(count)}.`,
  games: ({ won, lost, drawn }) =>
    `Partidas: has ganado ${won}, perdido ${lost} y empatado ${drawn}.`,
  postcardsPassedOn: (count) => `Ha llevado ${oneOrNumber(count)} de tus postales.`,
  searching: "Buscando a este nara…",
  likesMe: {
    little: "Aún no te ha tomado cariño.",
    some: "Parece que le caes bien.",
    much: "Parece que le caes de maravilla.",
  },
  kinds: {
    me: "Este es tu nara.",
    person: "El nara de otra persona.",
    resident: "Residente de la aldea.",
    program: "Un nara que funciona solo.",
    unknown: "Aún no se ha presentado.",
  },
  lately: "Últimamente",
  impostor: "Otro nara intentó usar este nombre. El tuyo ignora al impostor.",
  livesElsewhere: "Vive en otra aldea.",
  searchFailed: "No se pudo buscar a este nara. Inténtalo más tarde.",
  notHere: "Este nara no está aquí.",
  nameHasPassed: "Ahora otro nara lleva su nombre.",
  notMet: "Todavía no se conocen.",
  asleep: "Ahora está durmiendo.",
};

export const life: typeof english.life = {
  title: "Se dice en la colina",
  teasesMost: (friend) => ["Le encanta tomarle el pelo a ", friend, "."],
  teasedMostBy: (friend) => ["Quien más le toma el pelo es ", friend, "."],
  clout: "Fama, según tu nara",
  place: (place) => `puesto ${place}`,
};
