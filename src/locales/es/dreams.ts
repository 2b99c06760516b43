import type * as english from "../en/dreams.ts";

export const places: typeof english.places = {
  "moon-fishing": {
    title: "De pesca en la luna",
    alone: [
      "salí a pescar estrellas. picó otra cosa",
      "dicen que siempre estoy en la luna. pues sí",
    ],
    together: [
      (name) => `fuimos a pescar estrellas. pesqué a ${name}`,
      (name) => `${name} picó a la primera. y eso que no puse cebo`,
    ],
  },
  "tea-sea": {
    title: "El mar de té",
    alone: ["el mar era de té. yo soy más de café", "terrón a la vista"],
    together: [
      (name) => `el mar era de té. ${name} se olvidó de las galletas`,
      (name) => `${name} preguntó si faltaba mucho. cinco minutos de reposo`,
    ],
  },
  "giant-hands": {
    title: "El gran duelo",
    alone: [
      "piedra, papel o tijera. saqué cuchara",
      "dijeron que al mejor de tres. los tres eran ellos",
    ],
    together: [
      (name) => `${name} tenía un plan. era rendirse`,
      (name) => `${name} me dijo que no eran para tanto. desde lejos`,
    ],
  },
  "snail-race": {
    title: "La carrera de caracoles",
    alone: [
      "quedamos en segundo lugar. no corría nadie más",
      "tuvimos la meta a la vista toda la semana",
    ],
    together: [
      (name) => `${name} pidió que fuéramos más despacio`,
      (name) => `${name} se mareó en la recta`,
    ],
  },
  "pancake-bed": {
    title: "Domingo entre tortitas",
    alone: ["se me pegaron las sábanas. era el sirope", "cinco minutos más por cada lado"],
    together: [
      (name) => `${name} se quedó con toda la tortita`,
      (name) => `${name} desayunó en la cama. luego, la cama`,
    ],
  },
  "sock-rain": {
    title: "Lluvia de calcetines",
    alone: ["llovían calcetines. ni uno con pareja", "conque aquí venían a parar"],
    together: [
      (name) => `llovían calcetines. ${name} ya lo notaba en la rodilla`,
      (name) => `${name} dijo que eran cuatro gotas. eran de lana`,
    ],
  },
  tandem: {
    title: "Una bici para tres",
    alone: ["tres sillines y ni una sola pierna", "yo llevaba el manillar. la bici, la contraria"],
    together: [
      (name) => `${name} jura que iba pedaleando`,
      (name) => `yo creía que los frenos los llevaba ${name}`,
    ],
  },
  library: {
    title: "La biblioteca voladora",
    alone: [
      "los libros emigraban. yo iba por el capítulo dos",
      "el gusano me lo recomendó. dice que lo devoró",
    ],
    together: [
      (name) => `${name} me contó el final y el libro se fue volando`,
      (name) => `a ${name} le mandó callar un gusano`,
    ],
  },
  "moth-ball": {
    title: "El baile de las polillas",
    alone: [
      "bailé hasta el alba. alguien se cenó mi bufanda",
      "el baile era de etiqueta. se la comieron",
    ],
    together: [
      (name) => `${name} sacó a bailar a una polilla. solo miraba a la luna`,
      (name) => `${name} se sabía todos los pasos. de otro baile`,
    ],
  },
  balloon: {
    title: "El globo de fresa",
    alone: [
      "hubo que aterrizar. el globo ya estaba maduro",
      "el pájaro dijo que solo estaba mirando",
    ],
    together: [
      (name) => `perdíamos altura. ${name} olía a fresa`,
      (name) => `${name} saludaba a todo. una colina contestó`,
    ],
  },
  "paper-plane": {
    title: "A bordo de una postal",
    alone: ["viajé por correo aéreo. todo era ventanilla", "el billete era un sello. solo de ida"],
    together: [
      (name) => `${name} se leyó el avión entero`,
      (name) => `${name} preguntó quién pilotaba. buena pregunta`,
    ],
  },
  "night-train": {
    title: "El tren nocturno",
    alone: ["el tren echaba ovejas. perdí la cuenta", "próxima parada: mañana"],
    together: [
      (name) => `${name} se tomó muy en serio lo del coche cama`,
      (name) => `${name} se perdió el mejor puente por roncar`,
    ],
  },
  mountain: {
    title: "La montaña dormida",
    alone: ["la montaña dormía. subí de puntillas", "llevé una escalera. por algo se empieza"],
    together: [
      (name) => `${name} era una montaña. hablábamos bajito`,
      (name) => `subí a la cima de ${name}. muy buenas vistas`,
    ],
  },
  lighthouse: {
    title: "El faro",
    alone: ["se fundió la bombilla y me tocó a mí", "y decían que tenía pocas luces"],
    together: [
      (name) => `alumbré toda la noche. ${name} se perdió igual`,
      (name) => `${name} vino en barco a pedirme que apagara`,
    ],
  },
  "mushroom-forest": {
    title: "El bosque de setas",
    alone: ["salté en un tejado. había gente", "aquí las casas salen como setas"],
    together: [
      (name) => `${name} llamó a la puerta. la seta dijo que no estaba`,
      (name) => `${name} dijo que era comestible. era un dúplex`,
    ],
  },
  "undersea-post": {
    title: "El buzón submarino",
    alone: [
      "echar tu carta me llevó más de lo normal",
      "todo lo que escribí quedó en papel mojado",
    ],
    together: [
      (name) => `${name} vino a mojar el sello. no hizo falta`,
      (name) => `le escribí a ${name}, que venía detrás en la cola`,
    ],
  },
  "cloud-bath": {
    title: "Un baño en las nubes",
    alone: ["me di un baño. perdón por la lluvia", "aquí manda el pato"],
    together: [
      (name) => `${name} quitó el tapón. eso fue lo del martes`,
      (name) => `${name} gastó todo el arcoíris caliente`,
    ],
  },
  "snow-globe": {
    title: "En la bola de nieve",
    alone: ["el tiempo: nieve cuando quiera el gato", "aquí hay gato encerrado. ah, no. soy yo"],
    together: [
      (name) => `${name} dijo que no mirara al gato. miré`,
      (name) => `di la vuelta al mundo con ${name}. un minuto`,
    ],
  },
  "gift-box": {
    title: "Un regalo dentro de otro",
    alone: ["abrí todas las cajas. era yo", "justo lo que quería. guardé el tique por si acaso"],
    together: [
      (name) => `${name} agitó la caja antes de abrirla. lo noté`,
      (name) => `${name} esperaba una bici`,
    ],
  },
  "desert-door": {
    title: "La puerta del desierto",
    alone: ["podía rodearla, pero me pareció de mala educación", "alguien se dejó el mar abierto"],
    together: [
      (name) => `llamé. ${name} me preguntó si tenía cita`,
      (name) => `${name} me pidió que no metiera arena en casa`,
    ],
  },
  "frog-pond": {
    title: "El coro de ranas",
    alone: [
      "el coro se sabía una sola palabra. pero qué sentimiento",
      "yo dirigía. el solista me salió rana",
    ],
    together: [
      (name) => `${name} se coló en el coro. nadie lo notó`,
      (name) => `a ${name} le salió un gallo. las ranas, ofendidísimas`,
    ],
  },
  "cake-summit": {
    title: "La cima de la tarta",
    alone: ["llegué a la cima y se me olvidó el deseo", "en la cumbre, dos metros de nata"],
    together: [
      (name) => `${name} se comió el campamento base`,
      (name) => `${name} traía las provisiones. las estábamos pisando`,
    ],
  },
  whale: {
    title: "La ballena de las ocho",
    alone: ["perdí el autobús y me fui en ballena", "a esta hora siempre va llena"],
    together: [
      (name) => `${name} se sentó en el chorro. mira que avisamos`,
      (name) => `${name} pidió asiento en el piso de arriba`,
    ],
  },
  "upside-down-house": {
    title: "La casa del revés",
    alone: ["bajé un momento al desván", "tenía la casa patas arriba"],
    together: [
      (name) => `${name} dice que siempre ha estado así`,
      (name) => `vino ${name} y se le subió el té a la cabeza`,
    ],
  },
};

export const labels: typeof english.labels = {
  title: "El sueño de hoy",
  dreams: "Sueños",
  lastNight: "El sueño de anoche",
  napDream: "Un sueño de siesta",
  newPlace: (count, total) => `Lugar nuevo, ${count} de ${total}`,
  greeting: (hour) => (hour < 13 ? "Buenos días" : hour < 20 ? "Buenas tardes" : "Buenas noches"),
  wakeUp: "Despertar",
  afterNap: "Guardado en tu álbum. Mañana habrá un sueño nuevo.",
  sendTo: (name) => `Enviar a ${name}`,
  otherFriends: "Otros amigos",
  sent: (name) => `Ya va de camino a ${name}.`,
  share: "Compartir",
  sleepy: "Tu nara tiene sueño. Y cuando duerme, sueña.",
  napping: "Chist…",
  takeNap: "Echar la siesta",
};
