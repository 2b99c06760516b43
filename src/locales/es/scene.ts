import type * as english from "../en/scene.ts";
import { type Phrase, phrase, plain } from "../phrase.ts";
import { common } from "./common.ts";
import { quips } from "./quips.ts";

const { age, countInWords } = common;
/**
 * Builds a subject and its verb: "fox saluda" for another nara, or "saludas" for the user's own
 * nara.
 */
const says = (who: english.Who, verb: string): Phrase =>
  who === null ? plain(`${verb}s`) : phrase`${who} ${plain(verb)}`;
const postcardOf = (who: english.Who): Phrase =>
  who === null ? plain("tu postal") : phrase`la postal de ${who}`;
const tease = (actor: english.Who, target: english.Who): Phrase =>
  target === null
    ? phrase`${says(actor, "te hace")} una broma`
    : phrase`${says(actor, "le hace")} una broma a ${target}`;
const neighbours = (count: number): string => `${countInWords(count)} vecinos`;

export const scene: typeof english.scene = {
  introduction:
    "Este es tu nara: una criaturita que conoce a otros naras y se gana una reputación.",
  resident: "residente",
  givePat: "Acarícialo.",
  plant: "La planta de tu nara",
  tomorrow: {
    seed: "Tu nara tiene una semilla. Brota mañana.",
    sprout: "¡Un brote! Mañana tendrá hojas.",
    leaves: "¡Hojas! Mañana florece. ¿Qué será?",
    flower: "¡Una flor! Su semilla brota mañana.",
  },
  noNews: "Buscando vecinos…",
  quiet: "Todo está tranquilo en la colina.",
  replies: {
    tease: "Devolver la broma",
    wave: "Devolver el saludo",
    game: "Jugar",
    post: "Enviar un sello",
    read: "Leer",
  },
  nextTease: (minutes) => `otra broma en ${minutes} min`,
  replySent: "Enviado",
  earlier: "hace un momento",
  trendExplanation: "Ese gorro está de moda. Los naras se copian.",
  hill: "En la colina",
  onHill: (name) => `${name}, en la colina`,
  sentences: {
    howdy: (actor) => phrase`${says(actor, "dice")} hola`,
    arrival: (actor) => phrase`${says(actor, "llega")} de visita`,
    goodbye: (actor) =>
      actor === null ? plain("te vas a dormir") : phrase`${actor} se va a dormir`,
    restart: (actor) => phrase`${says(actor, "despierta")} de la siesta`,
    missing: (actor) => phrase`hace rato que nadie sabe de ${actor ?? plain("ti")}`,
    tease,
    ownIdea: (actor, target) => phrase`${tease(actor, target)}, por su cuenta`,
    wave: (actor, target) =>
      target === null ? says(actor, "te saluda") : phrase`${says(actor, "saluda")} a ${target}`,
    stamp: (actor, target) => phrase`${says(actor, "responde")} a ${postcardOf(target)}`,
    postcardHop: (actor, target) =>
      phrase`${says(actor, "sella")} ${target === null ? plain("tu postal") : phrase`una postal para ${target}`}`,
    postcardEnd: (target) =>
      target === null ? "tu postal vuela a casa" : phrase`una postal vuela hacia ${target}`,
    postcardHome: (stamps) =>
      `tu postal ha vuelto, con ${stamps === 1 ? "un sello" : `${countInWords(stamps)} sellos`}`,
    postcardCarried: (writer) => phrase`llevas ${postcardOf(writer)}`,
    postcardPassedOn: (carrier) => phrase`llega una postal reenviada por ${carrier}`,
    postcardNamesMe: (writer) => phrase`${postcardOf(writer)} te menciona`,
    "note-kept": (actor, target) =>
      phrase`${says(actor, "guarda")} bien ${target === null ? plain("tu nota") : phrase`la nota de ${target}`}`,
    checkpoint: (actor, uptimeMs) =>
      phrase`es oficial: ${actor ?? plain("tu nara")} lleva ${plain(age(uptimeMs))} en pie`,
    game: {
      begins: (other, isUser) =>
        phrase`${plain(isUser ? "juegas" : "tu nara juega")} a piedra, papel o tijera con ${other}…`,
      won: (other, isUser) =>
        phrase`${plain(isUser ? "le ganas" : "tu nara le gana")} la partida a ${other}`,
      lost: (other, isUser) =>
        isUser
          ? phrase`${other} te gana la partida`
          : phrase`${other} le gana la partida a tu nara`,
      drawn: (other, isUser) =>
        phrase`${plain(isUser ? "empatas" : "tu nara empata")} con ${other}`,
    },
    joinsTrend: (actor) => phrase`${actor} estrena estilo`,
    leavesTrend: (actor) => phrase`${actor} se ha cansado de esa moda`,
    ownTrend: {
      start: () => "estrenas un estilo propio",
      join: (founder) =>
        phrase`copias ${founder ? phrase`el estilo de ${founder}` : plain("tu propio estilo")}`,
      leave: (founder) =>
        phrase`dejas ${founder ? phrase`el estilo de ${founder}` : plain("tu propio estilo")}`,
    },
    letter: (actor) => phrase`${says(actor, "te envía")} una carta`,
    zine: (actor) => phrase`${says(actor, "te trae")} un chisme`,
  },
  crowds: {
    greet: () => "los vecinos vienen a verte",
    arrive: (count) => `${neighbours(count)} llegan de visita`,
    leave: (count) => `${neighbours(count)} se van a dormir`,
    answerPostcard: (count) => `${neighbours(count)} responden a una postal`,
    stampPostcard: (count) => `${neighbours(count)} sellan una postal`,
  },
  spoken: {
    greeting: {
      calm: ["buenas.", "buen día.", "ah, compañía."],
      shy: ["…hola", "…¿hola?", "*se asoma*"],
      proud: ["ah, eres tú.", "yo llegué antes.", "un placer."],
      lively: ["¡¡hola!!", "¡buenas, buenas!", "¡hurra!"],
    },
    answer: {
      calm: ["mm.", "buenas tardes. o lo que sea."],
      shy: ["¡…!", "…cuánta gente"],
      proud: ["puedes quedarte.", "por turnos, por favor."],
      lively: ["¡hola! ¡hola!", "¡¡visitas!!"],
    },
    teased: {
      calm: [
        "ajá.",
        "me lo merezco.",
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
        "¿quién soy?",
        "¡saluda! ¡saluda!",
        "¡¡yo otra vez!!",
      ],
    },
    wavedAt: {
      calm: [
        "anda, hola.",
        "igualmente.",
        "esto es un saludo.",
        "visto.",
        "lo mismo digo.",
        "cuánta energía.",
      ],
      shy: ["…¿a mí?", "…ah. hola", "*saludito*", "…¿era para mí?", "*se sonroja*", "…qué amable"],
      proud: [
        "hoy no firmo.",
        "ah, mi público.",
        "yo saludé primero.",
        "aceptable.",
        "ponte en la fila.",
        "me pasa mucho.",
      ],
      lively: [
        "¡¡hola!! ¡¡hola!!",
        "¡qué alegría!",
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
      lively: ["¡¡victoria!!", "¡y sin manos!", "¡otra! ¡otra!"],
    },
    lost: {
      calm: ["así sea.", "segundo puesto.", "estaba descansando."],
      shy: ["…lo sabía", "…bien hecho", "…oh"],
      proud: ["te dejé ganar.", "fue el viento.", "era de práctica."],
      lively: ["¡nooo! ¡otra!", "¡al mejor de nueve!", "¡¡casi!!"],
    },
    drawn: ["deja de copiarme", "pensamos igual", "¿ganamos a la vez?"],
    return: {
      calm: ["ahí estás.", "ah. tú.", "te guardé el sitio."],
      shy: ["…¡ah! hola", "…no te esperaba", "…ay, qué bien"],
      proud: ["ya puedes admirarme.", "me extrañaste.", "casi ni lo noté."],
      lively: ["¡tú! ¡eres tú!", "¡¡volviste!!", "¡hola! ¿a que no sabes?"],
    },
    parting: {
      calm: ["chau.", "por hoy ya está bien."],
      shy: ["…chau", "…que descanses"],
      proud: ["me vas a extrañar", "no habrá bis."],
      lively: ["¡chau! ¡chau!", "¡a la cama, corriendo!"],
    },
    writtenBy: (writer) => `de ${writer}`,
    passedOnBy: (carrier) => `reenviada por ${carrier}`,
    rumour: (actor, target) => phrase`${actor} le hace una broma a ${target}`,
    foldedPostcard: "Mensaje oculto",
    gotLetter: ["¡una carta! ¡para mí!", "uy, una carta", "¡una carta de verdad!"],
    waking: ["…¿qué día es hoy?", "solo descansaba la vista", "cinco minutitos más"],
    habits: {
      doze: [
        "zzz",
        "zzz… sopa… zzz",
        "no duermo. pienso",
        "una oveja. suficiente",
        "mmm. colina calentita",
      ],
      hum: [
        "♪ la la la",
        "♪ tarará, tarará",
        "♪ no sé qué de la luna",
        "¿cómo seguía?",
        "♪ pom pom pom",
      ],
      stretch: [
        "*bostezo*",
        "casi me toco los pies",
        "ejercicio de hoy: hecho",
        "he crecido un poco",
        "*crac*",
      ],
      "look-at-the-sky": [
        "oh, allá arriba",
        "esa se parece a mí",
        "¿quién ordena todo eso?",
        "sigue ahí arriba. bien",
        "cuánto cielo",
      ],
    },
  },
};

export const jokes: typeof english.jokes = {
  quips,
  plain: [
    "encontré tu tornillo. me lo quedo",
    "solo quería ver si aún te sonrojas",
    "una piedrita, lanzada con cariño",
    "el caracol te ganó. iba dormido",
    "un pájaro me preguntó si ya maduraste",
    "saludaste a tu reflejo. dos veces",
    "me gusta tu forma. ¿ya está terminada?",
    "perdiste un duelo de miradas. con una patata",
    "hasta el musgo te pide que te des prisa",
    "eres mi nara favorito. salgo poco",
    "tu piedra mascota se ha escapado",
    "susurras como un piano al caer",
    "te vi tropezar con una sombra",
    "tu lista de tareas solo dice «sentarse»",
    "le sujetaste la puerta al viento",
    "¿ese es tu lado bueno? ¿cuál es el frente?",
    "las hormigas ya te han puesto en su mapa",
    "se te volvió a quemar la ensalada",
    "le conté tu chiste a un pato. se fue",
    "quedaste en segundo lugar jugando al solitario",
    "tu cometa prefiere ir a pie",
    "llevaste merienda para cruzar el jardín",
    "dice un hongo que le copiaste la pose",
    "aplaudiste la puesta de sol. era una lámpara",
    "dice tu cactus que lo abrazas demasiado",
    "ese tambaleo lo ensayaste, ¿verdad?",
    "tu despertador se rindió y se fue a pescar",
    "plantaste un fideo. admiro tu fe",
    "las ranas te imitan. les sale muy bien",
    "te escondiste tras una margarita. disimulamos",
    "aún le debes la revancha a la lombriz",
    "alguien intentó untarte en una tostada",
    "planchaste una hoja. todos lo vimos",
    "cuando te enfadas pareces un cojín",
    "le pediste al río que esperara un momento",
    "esa piedrita era para tu sombra. más o menos",
    "tu muñeco de nieve nació siendo charco",
    "leíste el mapa al revés y llegaste",
    "una gallina te empolló y no dijiste nada",
    "saltaste de alegría. no se notó",
  ],
};

export const touch: typeof english.touch = {
  withoutName: (reaction) => reaction,
  withName: (name, reaction) => phrase`${name} ${plain(reaction)}`,
  pat: {
    calm: ["tararea, muy bajito.", "se acurruca en tu mano.", "ni siquiera parpadea."],
    restless: ["da un salto y se ilumina.", "hace una pirueta.", "burbujea como un refresco."],
    sociable: [
      "quiere contárselo a todo el mundo.",
      "te pide que lo hagas otra vez.",
      "canta media canción.",
    ],
    shy: [
      "hace como que no se dio cuenta.",
      "se esconde tras su propio brillo.",
      "le encanta. no se lo dice a nadie.",
    ],
    sweet: ["te mira con cariño.", "piensa que eres lo máximo."],
    contrary: ["lo permite. solo por esta vez.", "tiene una opinión sobre tus manos."],
  },
  stroke: {
    calm: ["ronronea tan grave que vibran las ventanas.", "nunca tuvo prisa. ahora, menos."],
    shy: ["finge que no le gusta. sigue, por favor.", "brilla, y espera que nadie lo haya visto."],
    proud: ["lo permite. un poco más a la izquierda.", "te lo iba a pedir. más tarde."],
    lively: ["burbujea como un refresco.", "te devuelve las cosquillas. a saber cómo."],
  },
  carry: {
    calm: ["se deja llevar, como una nube.", "se queda ahí mismo. buen sitio."],
    shy: ["se agarra fuerte.", "comprueba que su casa sigue ahí."],
    proud: ["preferiría caminar.", "te agradece el viaje. con frialdad."],
    lively: ["patalea. ¿con qué?", "ahora quiere sentarse en la luna."],
  },
  throw: {
    calm: ["disfrutó de las vistas.", "no derramó ni una gota de té."],
    shy: ["quisiera ser una piedra un rato.", "no gritó. casi."],
    proud: ["cayó de pie. no tiene pies.", "lo hizo a propósito."],
    lively: ["¡otra vez! ¡otra vez!", "¡vio su tejado! ¡le falta pintura!"],
  },
};
