import type { movingTexts } from "../en/moving.ts";

export const moving: typeof movingTexts = {
  topic: "moving",
  introduction: (name) => [
    name,
    " vive en un solo dispositivo a la vez: el último en el que lo abriste. Cuando se muda, se lleva sus recuerdos y sus souvenirs.",
  ],
  moveAway: "Mudar a otro dispositivo",
  bringHere: "Traer un nara aquí",
  code: {
    label: "Código",
    invalid: "Un código tiene 20 letras y cifras.",
    scan: "Escanear",
    camera: "Cámara",
    noCamera: "No se puede usar la cámara. Escribe el código.",
    picture: "Código QR para el otro dispositivo",
  },
  away: {
    onlyThisComputer: (host, command) => [
      `Un teléfono no puede abrir esta página en ${host}, porque esa dirección solo funciona en este equipo. El servidor debe ejecutarse con `,
      command,
      ". En el teléfono, abre la dirección que muestra.",
    ],
    scanThere: "Escanea este código con la cámara del otro dispositivo.",
    packing: "Haciendo las maletas…",
    newCode: "Mostrar un código nuevo",
    typeThere: (italic, isSecondWay) => [
      `${isSecondWay ? "O abre" : "Abre"} esta página en el otro dispositivo, elige `,
      italic("Yo"),
      ", ",
      italic("Dispositivos"),
      ", ",
      italic("Traer un nara aquí"),
      " y escribe este código:",
    ],
    warning:
      "El código sirve una vez, durante cinco minutos. No se lo muestres a nadie más, porque quien lo tenga se queda con tu nara.",
    enterCode:
      "Si el otro dispositivo muestra un código, escanéalo o escríbelo aquí. Nunca escribas un código de un mensaje o de un sitio web: quien lo envió se quedaría con tu nara.",
    send: "Enviar",
    sending: "Enviando a tu nara…",
    sent: "Enviado. Continúa en el otro dispositivo.",
  },
  here: {
    title: "Trae aquí a tu nara",
    scanThere: (italic) => [
      "En el otro dispositivo, abre ",
      italic("Yo"),
      ", ",
      italic("Dispositivos"),
      ", ",
      italic("Mudar a otro dispositivo"),
      " y escanea allí este código.",
    ],
    typeThere: "O escribe allí este código:",
    enterCode: "Si el otro dispositivo muestra un código, escanéalo o escríbelo aquí.",
    fetch: "Traer",
    looking: "Buscando a tu nara…",
    nothingThere: (host) =>
      `No hay ningún nara con este código en ${host}. Usa un código nuevo y abre la misma dirección en los dos dispositivos.`,
  },
  arrived: {
    title: "Nara que llega",
    ready: (name) => [
      name,
      " está listo para mudarse aquí. Acéptalo solo si tú iniciaste esta mudanza en tu otro dispositivo.",
    ],
    plaza: (url) => ["Se encuentra con otros en la plaza ", url, "."],
    replaces: (italic, name) => [
      "Reemplaza a ",
      name,
      ". Puedes deshacerlo durante un día (",
      italic("Yo"),
      ", ",
      italic("Nombre"),
      ").",
    ],
    accept: (name) => ["Traer aquí a ", name],
    done: (name) => [name, " ya vive aquí. Se trajo sus recuerdos y sus souvenirs."],
    close: "Aceptar",
    souvenirsNotStored: "Sus souvenirs no se pudieron guardar aquí. Siguen en el otro dispositivo.",
  },
  kept: {
    title: "Quédate con esta criatura",
    nothingThere: "La criatura no llegó. Vuelve a elegir «Quedármela» en el sitio web.",
    ready: (name) => [
      name,
      " puede vivir en esta página desde ahora. Quédatela solo si tú elegiste «Quedármela» en un sitio web. Conserva su nombre, así que ese sitio aún puede reconocerla.",
    ],
    accept: (name) => ["Quedarme con ", name],
  },
  startAnew: "Empezar con un nara nuevo",
  noNara: {
    introduction:
      "Un nara es una pequeña criatura que vive en tu navegador. Mientras esta página está abierta, conoce a otros.",
    noneYet: "Todavía no tengo un nara",
    stillInSafari: (italic) => [
      "Tu nara sigue en Safari. Ábrelo allí, elige ",
      italic("Yo"),
      ", ",
      italic("Dispositivos"),
      ", ",
      italic("Mudar a otro dispositivo"),
      " y copia el código que hay debajo del QR. Luego pégalo aquí.",
    ],
  },
  otherDevice: {
    title: "Tu nara está ahora en otro dispositivo",
    explanation: (name) => [
      name,
      " vive en el último dispositivo en el que lo abriste. Cuando lo traes de vuelta, allí se detiene.",
    ],
    withMemories: "Traerlo con sus recuerdos",
    withoutMemories: "Traerlo sin los recuerdos nuevos",
  },
  otherTab: {
    title: (name) => [name, " está en otra pestaña"],
    explanation: "Tu nara solo puede estar en una pestaña. Seguirá aquí cuando cierres la otra.",
  },
};
