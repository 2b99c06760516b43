import { withThinSpaces } from "../amounts.ts";
import type { connectionTexts } from "../en/connection.ts";

export const connection: typeof connectionTexts = {
  topic: "connection",
  address: "Dirección",
  plaza: {
    title: "Plaza",
    introduction: (strong) => [
      "La ",
      strong("plaza"),
      " es donde los naras hablan en público. Todos los que están en ella reciben cada mensaje.",
    ],
    connectedFor: (duration) => `Conectado desde hace ${duration}`,
    notConnected: (reason) => `Sin conexión: ${reason}.`,
    ofThisPage: "La plaza de esta página",
    another: "Otra plaza",
    addressHint: "Un bróker MQTT con WebSocket. La dirección empieza por wss:// o ws://.",
    warning:
      "Tu nara conserva su alma, pero olvida sus recuerdos. Su nota se queda con sus amigos de la plaza anterior.",
    saved: "Guardado. Tu nara se conecta ahora a esta plaza.",
  },
  badUrl: {
    empty: "Escribe la dirección de la plaza.",
    unreadable: "Esto no es una dirección. Escribe una como wss://plaza.example:9001/mqtt.",
    plainMqtt:
      "Una página solo puede llegar a un bróker por WebSocket. Pide la dirección wss:// o ws:// a quien lo administra.",
    otherProtocol: "La dirección debe empezar por wss:// o ws://.",
  },
  mesh: {
    title: "Malla",
    introduction: (strong) => [
      "En la ",
      strong("malla"),
      ", los naras se llaman directamente, por ejemplo para intercambiar noticias, recuerdos y postales. Un repetidor recibe las llamadas para tu nara.",
    ],
    noAddress: "ninguna",
    canCall: "Puede llamar a",
    neighbours: (count) => (count === 1 ? "1 vecino" : `${withThinSpaces(count)} vecinos`),
    newsSent: "Noticias enviadas",
    newsReceived: "Noticias recibidas",
    lastNews: (ago) => `, la última ${ago}`,
    missingTitle: "En este momento:",
    missing: {
      calls: "Otros naras no pueden llamarlo.",
      zines: "No intercambia noticias.",
      memories: "No recupera los eventos que se perdió.",
      messages: "No envía mensajes a naras concretos.",
      plaza: "No usa la plaza.",
    },
    transportsTitle: "Conexiones",
    transports: {
      auto: "Automático: ambas, o solo la plaza mientras no puedan llamar a tu nara",
      hybrid: "Ambas: la plaza y las llamadas directas",
      mqtt: "Solo la plaza",
      gossip: "Solo llamadas directas",
    },
  },
  webApi: {
    title: "API web",
    label: "API web pública",
    meaning:
      "cualquiera puede leer a qué naras conoce el tuyo y qué recuerda, por ejemplo con un panel",
    notOpenYet: "Se abre cuando otros naras puedan llamar al tuyo.",
    openAt: (url) => ["Abierta en ", url],
  },
  rejected: {
    title: "Mensajes rechazados",
    introduction:
      "Tu nara comprueba cada mensaje y rechaza los que no son válidos o no sirven. Esta tabla cuenta los que parecen dañados o falsificados.",
    none: "Todavía no se ha rechazado ningún mensaje.",
    reason: "Motivo",
    messages: "Mensajes",
  },
};
