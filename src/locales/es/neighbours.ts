import type * as english from "../en/neighbours.ts";
import { common } from "./common.ts";

export const neighbours: typeof english.neighbours = {
  title: "Vecinos",
  none: "Ninguno todavía",
  areOnline: (online, all) => `${online} de ${all} en línea`,
  wereOnline: (online, all) =>
    `${online} de ${all} ${online === 1 ? "estaba" : "estaban"} en línea`,
  clout: "Fama",
  searchAndSort: "Buscar y ordenar",
  search: "Buscar por nombre",
  barrio: "Barrio",
  allBarrios: "Todos los barrios",
  order: "Orden",
  orders: {
    online: "En línea primero",
    name: "Por nombre",
    oldest: "Más viejos primero",
    newest: "Más nuevos primero",
    buzz: "Más animados primero",
  },
  found: (count) => (count === 1 ? "1 encontrado" : `${count} encontrados`),
  noneFound: "Nadie tiene aquí este nombre o este barrio.",
};

export const roster: typeof english.roster = {
  list: "Vecinos",
  cutOff: "Sin conexión. Tus vecinos aparecerán aquí cuando vuelva.",
  empty: "Todavía no hay vecinos. Aparecerán aquí cuando digan hola.",
  barrioTooltip: (name) => `Barrio: ${name}`,
  barrio: (name) => `barrio: ${name}`,
  badges: "Insignias",
  lastSeen: (ago, hidden) => ["visto ", hidden("por última vez "), ago],
  greetedMe: "dijo hola",
  keyConflict: "alguien más intentó usar este nombre",
  keyConflictMeaning: "Otro nara usó este nombre con otra clave y fue rechazado.",
};

const teases = (count: number): string => (count === 1 ? "una broma" : `${count} bromas`);

const oneOrNumber = (count: number): string => (count === 1 ? "una" : String(count));

export const profile: typeof english.profile = {
  whatIsThis: (homeLink) => [
    "Un nara es una pequeña criatura que vive en una página web y hace amigos. Ahora tú también tienes uno. ",
    homeLink("Conoce a tu nara"),
  ],
  character: (personality) =>
    `Es ${new Intl.ListFormat("es").format(common.character(personality))}.`,
  unknownCharacter: "Tu nara aún no conoce su carácter.",
  greyUntilNewspaper:
    "Tu nara aún no ha visto sus colores, así que se ve gris en la colina. Eso tarda hasta cinco minutos.",
  keyConflicts: (count) =>
    `Otro nara usó este nombre con otra clave ${count === 1 ? "una vez" : `${count} veces`}. Fue rechazado.`,
  album: "Álbum",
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
  ownNara: "Este es tu propio nara.",
  searching: "Buscando a este nara…",
  notMet: "Tu nara todavía no conoce a ningún vecino con este nombre. Si dice hola, lo verás aquí.",
  heardOfIt: "Lo que tu nara ha oído de él",
  wasOnline: (ago) => `Estaba en línea en tu última visita, ${ago}.`,
  wasAsleep: (ago) => `Estaba dormido en tu última visita, ${ago}.`,
  onlineButNotMet: "Está en línea, pero tu nara todavía no lo conoce. Si dice hola, lo verás aquí.",
  asleep: (name) => `${name} está dormido. Cuando despierte, tu nara podrá conocerlo.`,
};

export const life: typeof english.life = {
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

export const deedResults: typeof english.deedResults = {
  whispered: (words, name) => `«${words}», le susurras a ${name}.`,
  notRemembered: (words, name) =>
    `«${words}», le susurras a ${name}. Te ha oído, pero olvida pronto estas bromas.`,
  called: (words, name) => `«${words}», le gritas a ${name}.`,
  passedOn: (words, name) => `«${words}»: ${name} se enterará por tus vecinos.`,
  waved: (name) => `Saludas a ${name}.`,
  waveOnItsWay: (name) => `Saludas. ${name} lo verá pronto.`,
};

const hand = { rock: "piedra", paper: "papel", scissors: "tijera" };
const theHand = { rock: "la piedra", paper: "el papel", scissors: "la tijera" };
const beats = { rock: "aplasta", paper: "envuelve", scissors: "corta" };

export const games: typeof english.games = {
  title: (name) => ["Partida con ", name],
  rules:
    "La piedra gana a la tijera, la tijera al papel y el papel a la piedra. Los dos eligen antes de ver la elección del otro.",
  you: "tú",
  choose: "Tu elección",
  waitingFor: (name) => `Esperando a ${name}…`,
  hands: { rock: "Piedra", paper: "Papel", scissors: "Tijera" },
  forfeited: (name) => `${name} no abrió la mano que había sellado. la partida es tuya.`,
  drawn: (both) => `${hand[both]} y ${hand[both]}: piensa igual que tú.`,
  won: (name, mine, theirs) =>
    `tu ${hand[mine]} ${beats[mine]} ${theHand[theirs]} de ${name}. bien jugado; quiere la revancha.`,
  lost: (name, mine, theirs) =>
    `${theHand[theirs]} de ${name} ${beats[theirs]} tu ${hand[mine]}. está tan orgulloso, déjale esta.`,
  score: ({ won, lost, drawn }) =>
    won + lost + drawn === 0
      ? "No hay partidas desde que tu nara despertó."
      : `Contra todos los vecinos, desde que tu nara despertó: ganó ${won}, perdió ${lost}, empató ${drawn}.`,
};

export const clout: typeof english.clout = {
  title: "Fama",
  withPlace: (place, naras) => `Fama · ${place}.º de ${naras}`,
  causes: {
    postcard: "tu postal",
    "lost-postcard": "postal perdida",
    tease: "tu broma",
    leaving: "te fuiste",
    "kept-note": "guardar una nota",
    news: "se corrió la voz",
    fading: "pasó el tiempo",
  },
  noneYet: "nada aún",
  lastKnown: "último dato",
  asking: "preguntando",
  introduction:
    "Las buenas bromas y las postales que vuelven dan fama, y el tiempo la borra. Cada nara tiene su propio gusto. Así lo ve el tuyo.",
  ignoresPostcards: "Tu nara es demasiado reservado para contar las postales.",
  ignoresTeases: "A tu nara no le importa casi ninguna broma.",
  catchingUp: "Tu nara tiene que preguntar a sus vecinos qué se perdió.",
  nobodyHasClout: "Nadie tiene fama todavía. ¡Haz una broma o envía una postal!",
  you: "(tú)",
  noChanges: "Nada ha cambiado su fama todavía.",
  liked: "A tu nara le gustó.",
  disliked: "A tu nara no le gustó.",
  visit: (name) => `Visitar a ${name}`,
  fans: "Quién quiere más a tu nara",
  guess: "(estimado)",
};
