import type * as english from "../en/embed.ts";

export const embed: typeof english.embed = {
  villageTitle: "Naras que leen este sitio",
};

export const frame: typeof english.frame = {
  notMet: "Aquí nadie lo conoce todavía.",
  noConnection: "Sin conexión.",
  asleep: "dormido",
  visit: "Visitar",
  touch: (name) => `Acariciar a ${name}`,
  unnamedTarget: "mi amigo",
  stirring: {
    calm: [
      "mm. cinco años más.",
      "hace un momento era una colina.",
      "quédate. aquí hace calorcito.",
    ],
    shy: ["…¿hay alguien?", "no estoy. soy una almohada.", "oh. eso me gustó."],
    proud: ["no duermo. pienso.", "¿tienes cita?", "puedes seguir."],
    lively: [
      "ji ji… la luna hace cosquillas",
      "¡ya me levanto! ya me… zzz",
      "¡espera, iba ganando!",
    ],
  },
  patted: {
    calm: ["mm. buena mano.", "sin prisa."],
    shy: ["¡oh! hola.", "nadie lo vio, ¿verdad?"],
    proud: ["un poco a la izquierda.", "lo permito."],
    lively: ["¡otra vez! ¡otra vez!", "¡una visita! ¡para mí!"],
  },
  egg: ["¿toc, toc?", "todavía no.", "¿quién anda ahí?"],
};

export const village: typeof english.village = {
  starting: "Aquí aparecen los lectores de este sitio…",
  readersHere: (count) => (count === 1 ? "Hay 1 lector aquí" : `Hay ${count} lectores aquí`),
  you: "Tú",
  yourNaraNamed: (name) => `${name}, tu nara`,
  nobodyMet: "Buscando a los demás…",
  crowds: {
    greet: (count) => `${count} naras vienen a verte`,
    arrive: (count) => `${count} naras se conectan`,
    leave: (count) => `${count} naras dicen chau y se van`,
  },
  chooseNara: "Elige un nara para saludar, bromear o jugar",
  residentChosen: (name) => `${name} vive aquí. Saluda, bromea o juega`,
  readerChosen: (name) => `${name} también lee. Saluda, bromea o juega`,
  waitingFor: (name) => `Esperando a ${name}…`,
  othersHidden: (name) => `El resto está oculto. Tú eres ${name}`,
  showOthers: "Ver al resto",
  hideOthers: "Ocultar al resto",
  sayHello: "Di hola",
  wave: "Saludar",
  tease: "Broma",
  play: { rock: "Sacar piedra", paper: "Sacar papel", scissors: "Sacar tijera" },
  back: "Volver",
  whatIsThis: "¿Qué es esto?",
  explanation: (name) => [
    "Aquí, cada persona que lee este sitio ahora es una pequeña criatura, un nara. Otros dos son programas que viven aquí. Tú eres ",
    name,
    ".",
  ],
  keepExplanation:
    "Si te quedas con tu criatura, se muda a una página propia y allí conoce a otras.",
  keep: "Quedarme mi nara",
  bringOwn: "Traer mi nara",
  continueInWindow: (name) => `Sigue en la ventana nueva. Hasta entonces, ${name} se queda aquí.`,
  guestMoved: (name) => `${name} ya vive en tu propia página. Aquí eres una criatura nueva.`,
  meetReaders: (website) => ["¿Conocer a los lectores de ", website, "?"],
  meetExplanation: (name) => [
    name,
    " deja a sus vecinos y se va con quienes leen ese sitio ahora. Sus recuerdos lo esperan aquí.",
  ],
  meetWarning:
    "Los lectores y el sitio ven su nombre, así que pueden reconocerlo en otros lugares.",
  goThere: "Ir allí",
  amongReaders: (name, website) => [name, " está entre los lectores de ", website],
  keepPageOpen:
    "Deja esta página abierta mientras lees allí. Tu nara vuelve a casa cuando la cierras.",
  goHome: "Volver a casa",
};
