/** The part of nara.ts that a worker needs before its nara runs. */
import type * as english from "../../app/base/english.ts";

export const identityErrors: typeof english.identityErrors = {
  emptySoul: "Eso no es un alma: está vacío.",
  soulLength: (length) => `Eso no es un alma: tiene ${length} caracteres, y un alma tiene unos 55.`,
  soulCharacter: (character) =>
    `Eso no es un alma: las almas nunca llevan «${character}». Revisa el texto.`,
  badName: (name) =>
    `«${name}» no es un nombre válido. Usa de 1 a 63 minúsculas (a–z), números y guiones, sin empezar por guion.`,
  genericName: (name) => `«${name}» es un nombre demasiado común. Elige otro.`,
};

export const host: typeof english.host = {
  error: "Algo ha fallado. Vuelve a intentarlo o consulta la consola del navegador.",
  starting: "Tu nara aún se está despertando. Espera un momento.",
  noNara: "Aún no tienes un nara. Crea uno o restaura una copia.",
  useOtherTab: (name) => `${name} está abierto en otra pestaña. Ve a ella o ciérrala.`,
  closeOtherTab: (name) => `${name} está abierto en otra pestaña. Ciérrala primero.`,
  onOtherDevice: (name) => `${name} está abierto en otro dispositivo. Elige antes «Usar aquí».`,
  storedMeanwhile: "Otra pestaña acaba de guardar un nara, así que aquí no ha cambiado nada.",

  takenName: (name) => `Ya hay un vecino que se llama ${name}. Elige otro nombre.`,
  hiddenName: (name) =>
    `En otras webs solo se ven los naras con nombre generado, así que nadie vería a ${name}.`,
  alreadyRemoved: "Ese nara ya se ha borrado. Si tienes una copia de seguridad, restáurala.",
  removeFailed: "No se pudo quitar a ese nara. Recarga la página y vuelve a intentarlo.",
  signOutOffline:
    "Necesitas conexión para cerrar sesión. Inténtalo más tarde o borra los datos y las cookies de este sitio en el navegador.",
  eraseOffline: "No se puede conectar con el servidor. Revisa tu conexión e inténtalo de nuevo.",
  eraseUnconfirmed:
    "El servidor no ha confirmado la eliminación. Inténtalo de nuevo en un momento.",
  eraseBlocked:
    "Quien administra este servidor te ha bloqueado, así que no puedes eliminar a tu nara desde aquí. Pídele que lo elimine.",
  operatorContact: "Contacto:",
  eraseQuota:
    "El servidor no puede eliminar más naras hoy. No se ha eliminado nada. Inténtalo mañana.",
  signOutFailed:
    "No se pudo quitar a tu nara de este dispositivo. Borra los datos de este sitio en el navegador.",
  badWrappedSoul:
    "No se pudo leer el nara que envió el servidor. Recarga la página y vuelve a intentarlo.",

  cannotRead: "No se puede leer el almacenamiento de este navegador. Recarga la página.",
  notASoul: "Los datos guardados no son de un nara válido.",
  importStopped: "La importación no ha terminado. Vuelve a intentarlo.",
  outboxFull: (max) =>
    `Ya tienes ${max} postales en camino. Espera a que vuelva alguna o borra una.`,

  badAddress: "La URL de la plaza no es válida. Escribe una como wss://plaza.example:9001/mqtt.",
  hashInAddress: (address) => `La dirección «${address}» no puede contener «#». Quita esa parte.`,
  insecureAddress: (address) =>
    `Esta página usa https, así que la dirección «${address}» debe empezar por wss://.`,
};
