import type * as english from "../en/resident-stories.ts";

export const presents: typeof english.presents = {
  title: "Regalos",
  hint: (giver) => `de ${giver}`,
  from: (giver) => `De parte de ${giver}`,
  atDoor: (giver) => [giver, " te ha dejado algo en la puerta"],
  byPost: (giver) => [giver, " te manda un paquete desde el otro lado de la colina"],
  open: "Abrir",
  inAlbum: "Ya está en tu álbum.",
  thank: (giver) => `Gracias, ${giver}`,
};

export const closeness: typeof english.closeness = {
  title: (name) => `La historia de ${name}`,
  daysMet: (days) => `Has venido ${days} días.`,
  soon: (name) => `Parece que ${name} quiere contarte algo.`,
  later: (name) => `${name} se suelta un poco más cada día que vienes.`,
  complete: (name) => `${name} ya te ha contado toda su historia.`,
};

export const stories: typeof english.stories = {
  pim: [
    {
      present: "La segunda mejor piedra",
      teaser: "Pesa, y está algo tibio.",
      note: "{}, esta es mi segunda mejor piedra. No preguntes por la mejor.",
    },
    {
      present: "Una lupa",
      teaser: "Hace que el felpudo parezca enorme.",
      note: "La mejor ha desaparecido. Sospecho de todos, pero de ti menos. Toma esto y mira a la gente.",
    },
    {
      present: "Un cojín para la mejor piedra",
      teaser: "Es blando, cosa rara en Pim.",
      note: "La mejor ha vuelto. Andando. Llevaba once años siendo una tortuga y le daba apuro decirlo. Así que ahora la mejor piedra es la tuya, {}. Lo he pensado toda la noche, y está donde debe estar.",
    },
  ],
  oda: [
    {
      present: "Un paraguas sin estrenar",
      teaser: "Es largo y está sequísimo.",
      note: "El martes va a llover, {}. Llevo seis años diciéndolo cada semana, así que ya debe de faltar poco.",
    },
    {
      present: "Una piña profesional",
      teaser: "Pincha y huele a bosque.",
      note: "Una confesión: no sé leer el cielo. Leo esta piña, y acabo de enterarme de que la tenía al revés. Mejor quédatela. A partir de ahora, lo diré a ojo.",
    },
    {
      present: "Un frasco de lluvia del martes",
      teaser: "Hace chof.",
      note: "Llovió. Un martes. Yo había dicho sol y no tenía paraguas, así que me quedé debajo. Nadie me había contado que era tan agradable. Te guardé un poco, {}. Previsión a largo plazo: cariño.",
    },
  ],
  bram: [
    {
      present: "Una cuchara de catar",
      teaser: "Huele un poco a puerro.",
      note: "La sopa de mi abuela llevaba nueve ingredientes, y recuerdo ocho. Desde hoy la pruebas tú, {}. Dime la verdad, pero no toda.",
    },
    {
      present: "La receta de la abuela",
      teaser: "Es plano y algo pegajoso.",
      note: "¡Encontré su receta! El noveno ingrediente está debajo de una mancha. He lamido la mancha. Es la sopa. Está perfecta. Sigo igual.",
    },
    {
      present: "El segundo cuenco",
      teaser: "Echa humo. No lo inclines.",
      note: "Miré la receta al trasluz. Dice «otro cuenco». Herví uno durante tres horas hasta que lo entendí. Este es el tuyo, {}. Ahora sí sabe como la suya.",
    },
  ],
  fen: [
    {
      present: "Un banderín del club de fans",
      teaser: "Es puntiagudo y muy entusiasta.",
      note: "Entreno a un caracol. Se llama Trueno. La Gran Carrera del Jardín empezó hace dos primaveras, y desde hoy tú, {}, eres su club de fans.",
    },
    {
      present: "El cronómetro de Fen",
      teaser: "Hace tictac. No será nada.",
      note: "Trueno se ha parado a una hoja de la meta. Le grité. Le hice esquemas. Se metió en casa. Llévate esto, que no puedo ni verlo.",
    },
    {
      present: "Una medalla de plata",
      teaser: "Tintinea con modestia.",
      note: "Sin nada que cronometrar, me senté a su lado. Resulta que hay vistas. Las miramos una semana, hasta que el viento trajo la meta y nos pasó de largo. Trueno quiere dedicársela a la afición, {}. O sea, a ti.",
    },
  ],
  ivo: [
    {
      present: "Un mapa casi completo",
      teaser: "Lo han doblado mal muchas veces.",
      note: "Esta es toda la colina, {}. La mancha blanca es donde no he estado, por motivos de ganso.",
    },
    {
      present: "Una brújula hogareña",
      teaser: "Algo da vueltas ahí dentro.",
      note: "Salí al alba hacia la mancha blanca. A las nueve horas descubrí una casa encantadora y merendé en ella. Era la mía. La culpa es de esta brújula, y en absoluto del ganso.",
    },
    {
      present: "Una bandera de expedición",
      teaser: "Ondea. Tiene picotazos.",
      note: "Fui sin brújula. El ganso no vigilaba nada: se había perdido. Gritamos los dos y luego lo acompañé a casa. Es el mejor rincón de la colina, así que lo he llamado Mirador de {}.",
    },
  ],
  lumi: [
    {
      present: "Una estrella de repuesto",
      teaser: "Tiene cinco puntas, y asoman todas.",
      note: "Cuento las estrellas cada noche para que no se pierda ninguna. Hay 4012. Esta es de repuesto, {}. Si ves un hueco, ya sabes.",
    },
    {
      present: "Un catalejo",
      teaser: "Es más largo que hace un momento.",
      note: "4013. Hay una nueva, muy baja, y no se está quieta. Llevo días sin dormir, que es cuando duermo. Échale un vistazo, por favor. Siempre anda justo por donde estás tú.",
    },
    {
      present: "El farol n.º 4013",
      teaser: "Se le escapa luz por el papel.",
      note: "He identificado la estrella nueva. Eres tú, {}, paseando por la colina con el brillo puesto. Según las normas, tengo que tacharte. He cambiado las normas.",
    },
  ],
  zuzu: [
    {
      present: "Un calcetín",
      teaser: "Es blando y parece la mitad de algo.",
      note: "Nadie ha reclamado este calcetín en un año, {}, así que según el artículo 4 es tuyo. Nadie reclama nunca nada. Yo lo tengo todo muy ordenado, por si acaso.",
    },
    {
      present: "La etiqueta n.º 1",
      teaser: "Es pequeño, viejo y lleva un cordel.",
      note: "Limpiando el archivo encontré el objeto n.º 1: «Pequeño, redondo, hallado en una cesta. Responde por Zuzu». Sin reclamar. Guárdame la etiqueta. Estoy bien. La oficina cierra para comer.",
    },
    {
      present: "El otro calcetín",
      teaser: "Te suena de algo.",
      note: "Según el artículo 9, quien tiene la etiqueta ha reclamado el objeto. Me di cuenta después de darte la mía, {}. Bueno, un poco antes. Aquí va el otro calcetín. Las cosas, mejor de dos en dos.",
    },
  ],
};
