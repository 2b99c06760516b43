import type { sceneTexts, Who } from "../en/scene.ts";
import { common } from "./common.ts";

const { age, countInWords } = common;
/** "fox saluda", or "saludas" for my own nara. */
const says = (who: Who, verb: string): string => (who === null ? `${verb}s` : `${who} ${verb}`);
const postcardOf = (who: Who): string => (who === null ? "tu postal" : `la postal de ${who}`);
const neighbours = (count: number): string => `${countInWords(count)} vecinos`;

export const scene: typeof sceneTexts = {
  topic: "scene",
  introduction: "Este es tu nara. Tócalo.",
  whatIsNara: "¿Qué es un nara?",
  tomorrow: {
    seed: "Tu nara tiene una semilla. Brota mañana.",
    sprout: "¡Un brote! Mañana tendrá hojas.",
    leaves: "¡Hojas! Mañana florece. ¿Qué será?",
    flower: "¡Una flor! Su semilla brota mañana.",
  },
  offline: "Tu nara espera en casa.",
  noNews: "Buscando vecinos…",
  replies: {
    tease: "Devolver la broma",
    wave: "Devolver el saludo",
    game: "Jugar tú una ronda",
    post: "Responder con un sello",
  },
  nextTease: (minutes) => `otra broma en ${minutes} min`,
  replySent: "Enviado",
  earlier: "hace un momento",
  visitor: "de visita",
  trendExplanation: (emoji) => `${emoji} es una moda. Los naras se copian.`,
  hill: "En la colina",
  onHill: (name) => `${name}, en la colina`,
  sentences: {
    greets: ({ actor }) => `${says(actor, "dice")} hola`,
    arrives: ({ actor }) => (actor === null ? "te conectas" : `${actor} se conecta`),
    leaves: ({ actor }) => (actor === null ? "dices chau y te vas" : `${actor} dice chau y se va`),
    teases: ({ actor, target }) =>
      target === null
        ? `${says(actor, "te hace")} una broma`
        : `${says(actor, "le hace")} una broma a ${target}`,
    waves: ({ actor, target }) =>
      target === null ? says(actor, "te saluda") : `${says(actor, "saluda")} a ${target}`,
    answersPostcard: ({ actor, target }) => `${says(actor, "responde")} a ${postcardOf(target)}`,
    stampsPostcard: ({ actor, target }) => `${says(actor, "sella")} ${postcardOf(target)}`,
    postcardReturns: ({ target }) => `${postcardOf(target)} vuela a casa`,
    myPostcardTravels: () => "tu postal viaja de nara en nara…",
    myPostcardReturns: ({ stamps }) =>
      `tu postal ya está en casa, con ${stamps === 1 ? "un sello" : `${countInWords(stamps)} sellos`}`,
    postcardPassesMe: ({ actor }) => `llevas ${postcardOf(actor)} a su próxima parada`,
    postcardNamesMe: ({ actor }) => `${postcardOf(actor)} te menciona`,
    keepsNote: ({ actor, target }) =>
      target === null
        ? `${says(actor, "guarda")} bien tu nota`
        : `${says(actor, "guarda")} bien la nota de ${target}`,
    wakes: ({ target }) => `${target ?? "tu nara"} despierta de la siesta`,
    isMissing: ({ target }) => `hace rato que nadie sabe de ${target ?? "tu nara"}`,
    checkpoint: ({ target, ageMs }) =>
      `los vecinos acuerdan: ${target === null ? "tu nara estuvo" : `${target} ha estado`} despierto ${age(ageMs)}`,
    gameBegins: ({ actor }) => `tu nara y ${actor ?? "otro"} juegan piedra, papel o tijera…`,
    gameWon: ({ actor }) => `tu nara vence a ${actor ?? "otro"} en piedra, papel o tijera`,
    gameLost: ({ actor }) => `${says(actor, "vence")} a tu nara en piedra, papel o tijera`,
    gameDrawn: ({ actor }) => `tu nara y ${actor ?? "otro"} empatan en piedra, papel o tijera`,
    joinsTrend: ({ actor }) => `${says(actor, "sigue")} una moda nueva`,
    leavesTrend: ({ actor }) => `${says(actor, "deja")} de seguir una moda`,
    bringsZine: ({ actor }) => `${says(actor, "te trae")} noticias`,
  },
  crowds: {
    greet: () => "los vecinos vienen a verte",
    arrive: (count) => `${neighbours(count)} se conectan`,
    leave: (count) => `${neighbours(count)} dicen chau y se van`,
    answerPostcard: (count) => `${neighbours(count)} responden a una postal`,
    stampPostcard: (count) => `${neighbours(count)} sellan una postal`,
    joinTrend: (count) => `${neighbours(count)} siguen una moda nueva`,
  },
  spoken: {
    greeting: {
      calm: ["buenas.", "buen día.", "ah, compañía."],
      shy: ["…hola", "…¿hola?", "*se asoma*"],
      proud: ["ah, eres tú.", "yo llegué antes.", "un placer."],
      lively: ["¡¡hola!!", "¡buenas, buenas!", "¡hurra!"],
    },
    answer: { calm: "mm.", shy: "¡…!", proud: "puedes quedarte.", lively: "¡hola! ¡hola!" },
    teased: {
      calm: [
        "ajá.",
        "es justo.",
        "anotado.",
        "¿eso fue una piedrita?",
        "luego me ofendo.",
        "en fin.",
      ],
      shy: ["¡ay!", "…¿lo viste?", "soy un arbusto", "…qué feo", "no hay nadie", "…un poco sí"],
      proud: [
        "¡¿perdona?!",
        "se llama estilo.",
        "fallaste.",
        "pura envidia.",
        "me quedo la piedrita.",
        "mis fans lo sabrán.",
      ],
      lively: [
        "¡ja! qué buena",
        "¡otra! ¡otra!",
        "¡¡es verdad!!",
        "¡piedrita gratis!",
        "¡ay! ¡ja! ¡ay!",
        "¡ya verás!",
      ],
    },
    waving: {
      calm: [
        "muy buenas.",
        "bonita colina.",
        "¿sigues aquí?",
        "buen tiempo.",
        "solo pasaba.",
        "sin novedad. bien.",
      ],
      shy: ["…psst", "…eh, hola", "…soy yo", "…¿así se saluda?", "…no, nada", "…hola otra vez"],
      proud: [
        "sí, soy yo.",
        "puedes saludarme.",
        "admírame.",
        "mira qué técnica.",
        "de nada.",
        "un saludo. gózalo.",
      ],
      lively: [
        "¡yuju!",
        "¡¡aquí!!",
        "¡mira, sin manos!",
        "¡adivina quién!",
        "¡saluda! ¡saluda!",
        "¡¡yo otra vez!!",
      ],
    },
    wavedAt: {
      calm: [
        "hola, tú.",
        "igualmente.",
        "date por saludado.",
        "visto.",
        "lo mismo digo.",
        "cuánta energía.",
      ],
      shy: ["…¿a mí?", "…ah. hola", "*saludito*", "…¿era para mí?", "*se sonroja*", "…qué amable"],
      proud: [
        "sin autógrafos.",
        "ah, un fan.",
        "yo saludé primero.",
        "aceptable.",
        "ponte en la fila.",
        "me pasa mucho.",
      ],
      lively: [
        "¡¡hola!! ¡¡hola!!",
        "¡mi favorito!",
        "¡yo te conozco!",
        "¡hazlo otra vez!",
        "¡qué saludo!",
        "¡¡a dos manos!!",
      ],
    },
    gotStamp: {
      calm: ["buen sello.", "va a la pared.", "qué detalle."],
      shy: ["…alguien la leyó", "…¿para mí?", "…¡oh!"],
      proud: ["¿solo uno?", "bien merecido.", "otra carta de un fan."],
      lively: ["¡¡un sello!!", "¡lo voy a lamer!", "¡qué gran día!"],
    },
    won: {
      calm: ["ah. gané.", "cosas que pasan.", "buena partida."],
      shy: ["…perdón", "…¿gané?", "…bien"],
      proud: ["naturalmente.", "puro talento.", "cuéntaselo a todos."],
      lively: ["¡¡campeón!!", "¡y sin manos!", "¡otra! ¡otra!"],
    },
    lost: {
      calm: ["así sea.", "segundo puesto.", "estaba descansando."],
      shy: ["…lo sabía", "…bien hecho", "…oh"],
      proud: ["te dejé ganar.", "fue el viento.", "era de práctica."],
      lively: ["¡nooo! ¡otra!", "¡al mejor de nueve!", "¡¡casi!!"],
    },
    drawn: ["deja de copiarme", "pensamos igual", "¿ganamos los dos?"],
    return: {
      calm: ["ahí estás.", "ah. tú.", "te guardé el sitio."],
      shy: ["…volviste", "…no te esperaba", "…ay, qué bien"],
      proud: ["por fin.", "me extrañaste.", "casi ni lo noté."],
      lively: ["¡tú! ¡eres tú!", "¡¡volviste!!", "¡al fin! ¡hola!"],
    },
    parting: { calm: "chau.", shy: "…chau", proud: "me vas a extrañar", lively: "¡chau! ¡chau!" },
    writtenBy: (writer) => `de ${writer}`,
    waking: "…¿qué día es hoy?",
    habits: {
      doze: "zzz",
      hum: "♪ la la la",
      stretch: "*bostezo*",
      "look-at-the-sky": "oh, allá arriba",
      "turn-away": "bah.",
    },
  },
};
