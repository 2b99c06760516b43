import type * as english from "../en/embed.ts";
import { phrase, plain } from "../phrase.ts";

export const embed: typeof english.embed = {
  villageTitle: "Quienes leen esta web, en versión nara",
};

export const frame: typeof english.frame = {
  notMet: "Aquí nadie conoce aún a este nara.",
  noConnection: "Sin conexión.",
  asleep: "durmiendo",
  atHome: "vive aquí",
  visit: "Visitar",
  sayHello: "Di hola",
  helloSent: "Has dicho hola.",
  helloLost: "Tu saludo no ha llegado. Inténtalo de nuevo.",
  clout: (points) => `fama ${points}, según los residentes`,
  touch: (name) => `Acariciar a ${name}`,
  unnamedTarget: "mi colega",
  stirring: {
    calm: [
      "mm. cinco años más.",
      "ahora mismo era una colina.",
      "quédate. aquí se está calentito.",
    ],
    shy: ["…¿hay alguien?", "no estoy. soy una almohada.", "uy. qué gustito."],
    proud: ["no duermo. medito.", "¿tienes cita?", "puedes continuar."],
    lively: [
      "ji ji… la luna hace cosquillas",
      "¡ya me levanto! ya me… zzz",
      "¡espera, que iba ganando!",
    ],
  },
  patted: {
    calm: ["mm. buena mano.", "sin prisa."],
    shy: ["¡oh! hola.", "no lo ha visto nadie, ¿no?"],
    proud: ["un poco más a la izquierda.", "te lo permito."],
    lively: ["¡otra vez! ¡otra vez!", "¡una visita! ¡para mí!"],
  },
  egg: ["¿toc, toc?", "todavía no.", "¿quién anda ahí?"],
};

export const village: typeof english.village = {
  starting: "Buscando a otros lectores…",
  guestsThisWeek: (count, mayBeMore) =>
    `1 lector por aquí, ${count}${mayBeMore ? "+" : ""} esta semana`,
  guestsHere: (count) => (count === 1 ? "1 lector por aquí" : `${count} lectores por aquí`),
  you: "Tú",
  yourNaraNamed: (name) => phrase`${name}, tu nara`,
  nobodyMet: "A ver quién anda por aquí…",
  crowds: {
    greet: (count) => `${count} naras se acercan a saludar`,
    arrive: (count) => `llegan ${count} naras`,
    leave: (count) => `${count} naras se despiden`,
  },
  chooseNara: "Elige un nara para saludar, bromear o jugar",
  residentChosen: (name) => phrase`${name} vive aquí`,
  guestChosen: (name) => phrase`${name} también está leyendo`,
  sleeperChosen: (name, ago) => phrase`${name} estuvo aquí ${plain(ago)}`,
  sleeperNamed: (name) => phrase`${name}, durmiendo`,
  hostChosen: {
    awake: (name) => phrase`${name} anda por aquí`,
    asleep: (name) => phrase`${name} está durmiendo`,
    unknown: (name) => phrase`Sin conexión con ${name}`,
  },
  greeted: (name) => phrase`Has saludado a ${name}`,
  notGreeted: "Tu saludo no ha llegado. Prueba más tarde.",
  visit: "Visitar",
  youAre: (name) => phrase`Tú eres ${name}`,
  nextNara: "Otro nara",
  clout: "Fama",
  waitingFor: (name) => phrase`Esperando a ${name}…`,
  othersHidden: (name) => phrase`Los demás están ocultos. Tú eres ${name}`,
  showOthers: "Ver a los demás",
  hideOthers: "Ocultar a los demás",
  sayHello: "Di hola",
  wave: "Saludar",
  tease: "Bromear",
  play: { rock: "Sacar piedra", paper: "Sacar papel", scissors: "Sacar tijera" },
  back: "Volver",
  whatIsThis: "¿Qué es esto?",
  explanation: (name, hasHost) => [
    `Cada persona que está leyendo esta web aparece como una criaturita llamada nara, ${hasHost ? "alrededor del nara de la web" : "junto a dos personajes que viven aquí"}. Quienes pasaron hace poco duermen aquí hasta una semana. Tú eres `,
    name,
    ".",
  ],
  keepExplanation: "Si te lo quedas, tendrá su propia página y vecinos nuevos.",
  keep: "Quedarme este nara",
  bringOwn: "Traer mi nara",
  continueInWindow: (name) => phrase`Continúa en la ventana nueva. ${name} te espera aquí.`,
  guestMoved: (name) => phrase`${name} se ha mudado a su propia página, y aquí sigue contigo.`,
  welcomeBack: (name) => phrase`¡Hola de nuevo, ${name}!`,
  keptHome: "Tu Inicio",
  keptExplanation: (guest) => [
    "Eso solo lo ves tú. Los demás ven a un doble llamado ",
    guest,
    ", así que nadie sabe qué webs lees.",
  ],
  meetGuests: (website) => ["¿Quieres conocer a los lectores de ", website, "?"],
  meetExplanation: (name) => [
    name,
    " saldrá un rato de la aldea para ver a quienes estén leyendo. Sus recuerdos seguirán aquí.",
  ],
  notOffered: "Este sitio no aloja aldeas para otras webs.",
  meetWarning:
    "La web y sus lectores verán su nombre, así que podrían reconocerlo en otros sitios.",
  goThere: "Vamos",
  amongGuests: (name, website) => [name, " está de visita en ", website],
  keepPageOpen:
    "Deja esta página abierta mientras lees. Cuando la cierres, tu nara volverá a casa.",
  goHome: "Volver a casa",
};
