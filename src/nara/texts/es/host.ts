import type { hostTexts } from "../en/host.ts";

export const host: typeof hostTexts = {
  error: "Hubo un error. Los detalles están en la consola del navegador. Inténtalo de nuevo.",
  invalidInput: () =>
    "No es posible: lo que indicaste no es válido o es demasiado grande. Cámbialo e inténtalo de nuevo.",
  starting: "Tu nara está arrancando. Espera un momento.",
  noNara: "Aún no hay ningún nara. Importa un alma o crea un nara nuevo.",
  useOtherTab: (name) => `${name} está en otra pestaña. Usa esa pestaña o ciérrala.`,
  closeOtherTab: (name) => `${name} está en otra pestaña. Ciérrala primero.`,
  onOtherDevice: (name) => `${name} está ahora en otro dispositivo. Tráelo de vuelta primero.`,
  storedMeanwhile: "Otra pestaña guardó un alma mientras tanto, así que aquí no cambió nada.",

  emptySoul: "Esto no es un alma, porque está vacío.",
  soulLength: (length) =>
    `Esto no es un alma. Un alma tiene unos 55 caracteres, y esto tiene ${length}.`,
  soulCharacter: (character) =>
    `Esto no es un alma. Un alma no puede contener «${character}» (base58).`,
  badName: (name) =>
    `«${name}» no puede ser un nombre. Usa de 1 a 63 minúsculas (a–z), cifras y guiones, y no empieces con un guion.`,
  genericName: (name) => `Muchas máquinas se llaman «${name}». Elige otro nombre.`,
  takenName: (name) => `Uno de tus vecinos se llama ${name}. Elige otro nombre.`,
  hiddenName: (name) =>
    `Los lectores de los sitios web solo ven nombres generados, así que nadie vería a ${name}.`,
  tooLate: "Es demasiado tarde. El nara anterior ya se borró. Importa su alma si la guardaste.",
  tooManyReplaced: (most) =>
    `Este navegador ya guarda ${most} naras reemplazados, cada uno por un día. Recupera uno o inténtalo más tarde.`,
  badParcel:
    "Lo que llegó no es un nara, o esta versión de la página es más antigua que la otra. Recarga ambas páginas e inténtalo con un código nuevo.",

  cannotRead: () => "No se puede leer el almacenamiento de este navegador.",
  cannotWrite: () =>
    "No se puede escribir en el almacenamiento de este navegador. Libera espacio e inténtalo de nuevo.",
  lostSoul:
    "El almacenamiento de este navegador perdió un alma recién guardada. Recarga la página.",
  notASoul: "Lo que está guardado no es un alma con nombre.",
  importStopped: () => "La importación se detuvo antes del final del archivo. Inténtalo de nuevo.",
  outboxFull: (most) =>
    `No hay conexión, y ya hay ${most} postales esperando. Inténtalo más tarde.`,
  noOutbox: "No hay conexión, y este navegador no puede guardar la postal. Inténtalo más tarde.",

  badAddress: () =>
    "Esta no es la dirección de una plaza. Revisa también el usuario y la contraseña.",
  hashInAddress: (address) => `La dirección «${address}» no puede contener «#». Quita esa parte.`,
  insecureAddress: (address) =>
    `Esta página usa https, así que la dirección «${address}» debe empezar con wss://.`,
};
