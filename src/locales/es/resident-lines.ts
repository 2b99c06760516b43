import type * as english from "../en/resident-lines.ts";

export const jokes: typeof english.jokes = {
  garden: "llevas una semana regando esa piedra. gracias",
  roundness: "cuidado con la cuesta. la última vez rodaste",
  cake: "tu pastel ya está en mi colección. sección granito",
  hands: "hasta una piedra le ganaría a tu papel",
  skimming: "en el agua rebotarías dos veces, como mucho",
  moss: "no te muevas. el musgo te quedaría bien",
  shelf: "casi te colecciono. pero parpadeaste",
  gravel: "¿a eso lo llamas piedra? es grava con autoestima",

  clouds: "esa nube se parece a ti, pero trabaja",
  puddle: "te vi pedirle perdón a un charco",
  umbrella: "ese es mi paraguas. no es un barco",
  fog: "la niebla te favorece muchísimo",
  forecast: "tu pronóstico: templado, con ideas dispersas",
  wind: "le cediste el paso al viento. todavía lo comenta",
  rainbow: "intentaste apoyarte en un arcoíris. yo lo predije",
  pressure: "nunca vi una zona de presión tan baja como tú",

  soup: "tu sopa es agua tibia con ambiciones",
  tea: "tu té nunca ha visto una hoja",
  dumpling: "¿te han dicho que serías una albóndiga estupenda?",
  salt: "te falta sal. te lo digo con cariño",
  toast: "tu tostada se veía desde la otra colina",
  simmering: "¿estás pensando o hay algo hirviendo?",
  salad: "la ensalada es una sopa que se rindió. como la tuya",
  lid: "bonito sombrero. devuélvemelo, que es de la olla",

  snail: "dice el caracol que lo estás retrasando",
  exercise: "tambalearse no es un deporte. lo he consultado",
  dancing: "¿eso era un calentamiento o una abeja?",
  sprint: "cronometré tu carrera. con un calendario",
  hurdles: "era una ramita. los atletas suelen pasar por encima",
  medal: "oro en sentarse. no tuviste rival",
  stretching: "tócate los pies. búscalos con calma",
  lettuce: "te acaba de adelantar una lechuga",

  directions: "te perdiste. en una sola colina",
  roof: "bonito tejado. ¿viene con casa?",
  handwriting: "seguí tu letra y acabé en el estanque",
  hiding: "tu escondite sale en el mapa. como merendero",
  north: "eso no es el norte. es un pato",
  landmark: "no te muevas, que te he dibujado como peñasco",
  scale: "en mi mapa eres un punto. has salido muy bien",
  shortcut: "he medido tu atajo. lleva merienda",

  moon: "la luna no te sigue. tiene trabajo",
  glow: "¿puedes brillar más bajito? estoy contando",
  moths: "las polillas solo te quieren por tu luz",
  snoring: "zumbas al pensar. los búhos se han mudado",
  counting: "contaste una oveja y perdiste la cuenta",
  singing: "qué bonita canción. se han apagado dos estrellas",
  wish: "le pediste un deseo a una luciérnaga. hace lo que puede",
  orbit: "con esa redondez, ya tienes un mosquito en órbita",

  socks: "¿para qué tantos calcetines? no tienes pies",
  shadow: "tu sombra se ha entregado. quiere una vida más tranquila",
  echo: "tengo tu eco. no para de cambiar de tema",
  diary: "me han traído tu diario. más dragones, por favor",
  secrets: "tu secreto está a salvo. estante dos, junto a la ventana",
  scarecrow: "perdiste una discusión con el espantapájaros. la tengo aquí",
  thread: "apareció el hilo que perdiste. no llevaba a nada",
  corners: "no, nadie ha traído tus esquinas",
};

export const postcards: typeof english.postcards = {
  pim: {
    welcome: [
      "¡hola, {}! si ves una piedra, seguramente es mía",
      "hola, {}. colecciono piedras. tú estás a salvo, te has movido",
    ],
    welcomeBack: [
      "¡qué alegría verte, {}! te guardé una piedra calentita",
      "hola de nuevo, {}. las piedras están eufóricas. hay que conocerlas",
    ],
    news: [
      "hoy encontré una piedra muy buena. eso es todo",
      "ordené las piedras por colores. es un solo montón",
      "saqué las piedras a pasear. casi todo lo hice yo",
      "la piedra nueva era una patata. nos separamos sin rencor",
      "la colina es una piedra enorme. necesito otro estante",
    ],
  },
  oda: {
    welcome: [
      "¡hola, {}! yo te predije. para la semana pasada, pero bueno",
      "hola, {}: se espera sol o, si no, otra cosa",
    ],
    welcomeBack: [
      "¡qué alegría verte, {}! se abren claros en la colina",
      "hola de nuevo, {}. te daba un noventa por ciento de probabilidad",
    ],
    news: [
      "pronóstico para hoy: hará tiempo",
      "la nube que hay sobre mi casa no es mía",
      "corrección: ayer hará sol",
      "la nube lleva aquí tres días. le he puesto ramón",
      "ramón ha llovido. dicen que es lo que él quería",
    ],
  },
  bram: {
    welcome: [
      "¡hola, {}! ¿ya comiste? respuesta incorrecta. toma sopa",
      "ha llegado {}. le echo más agua a la sopa",
    ],
    welcomeBack: [
      "¡qué alegría verte, {}! hay sopa. siempre hay sopa",
      "hola de nuevo, {}. te guardé la albóndiga buena",
    ],
    news: [
      "sopa en mi casa. se ruega traer sopa",
      "gracias por tanta sopa. ya basta, por favor",
      "he mezclado todas las sopas. se ha movido",
      "probé el estanque. le falta puerro",
      "la sopa de hoy es la de ayer, con experiencia",
    ],
  },
  fen: {
    welcome: [
      "¡hola, {}! el caracol salió a recibirte. llega en primavera",
      "¡hola, {}! despeja la pista. el caracol puede pasar cualquier semana",
    ],
    welcomeBack: [
      "¡qué alegría verte, {}! el caracol da una vuelta de honor. no lo esperes",
      "¡hola de nuevo, {}! el público enloquece. el público soy yo",
    ],
    news: [
      "última hora: el caracol va hacia la verja. mantengamos la calma",
      "última hora: una hoja le corta el paso al caracol. están negociando",
      "última hora: el caracol se comió la hoja. fin de la negociación",
      "última hora: ¡el caracol llegó a la verja! está cerrada",
      "última hora: el caracol olvidó algo y da la vuelta",
    ],
  },
  ivo: {
    welcome: [
      "¡hola, {}! usted está aquí. lo he comprobado",
      "hola, {}: el charco es más hondo que en mi mapa. no preguntes",
    ],
    welcomeBack: [
      "¡qué alegría verte, {}! el mapa vuelve a cuadrar",
      "hola de nuevo, {}. todos los caminos llevan a ti. quizá lo dibujé mal",
    ],
    news: [
      "hoy la colina mide lo mismo. mañana vuelvo a mirar",
      "¡descubrí un lago! corrijo: estaba sobre el mapa, y era té",
      "he movido un poco el norte. estorbaba",
      "saludos desde el otro lado del árbol. los lugareños son hormigas",
      "doblé bien el mapa. no hubo testigos",
    ],
  },
  lumi: {
    welcome: [
      "¡hola, {}! la luna es gratis; el telescopio, con cita previa",
      "hola, {}: si pregunta el búho, no me has visto",
    ],
    welcomeBack: [
      "¡qué alegría verte, {}! se lo conté a la luna y se le iluminó la cara",
      "hola de nuevo, {}. un deseo menos en mi lista",
    ],
    news: [
      "conté las estrellas. alguien estornudó. estoy contando las estrellas",
      "falta media luna. mantengo la calma",
      "la luna ha vuelto. no se hable más",
      "bauticé una constelación. se llama tres puntos",
      "madrugué y vi el sol. uno. facilísimo",
    ],
  },
  zuzu: {
    welcome: [
      "ha aparecido {}, a estrenar. ¡te damos la bienvenida!",
      "¡hola, {}! si pierdes algo, ya lo tengo yo",
    ],
    welcomeBack: [
      "¡qué alegría verte, {}! eres lo mejor que ha aparecido hoy",
      "hola de nuevo, {}. tu sitio sigue donde lo dejaste. le quité el polvo",
    ],
    news: [
      "se ha perdido un martes. no responde a ningún nombre",
      "a quien se dejó aquí un agujero: no paro de caerme",
      "apareció el martes. estaba detrás del lunes",
      "se ha perdido la caja de objetos perdidos. no sé a quién avisar",
      "alguien ha traído una caja. qué aldea tan amable",
    ],
  },
};
