import type { nameTexts } from "../en/name.ts";

export const name: typeof nameTexts = {
  topic: "name",
  nickname: "Apodo",
  nicknameHint: (most) => `Los demás lo ven junto al nombre. Hasta ${most} caracteres, o nada.`,
  nicknameSaved: "Guardado. Tus vecinos lo verán en cinco minutos como mucho.",
  tooLong: (most) => `Usa ${most} caracteres como máximo.`,
  badName: {
    empty: "Escribe un nombre.",
    capitals: "Usa minúsculas, cifras y guiones.",
    spaces: "Usa guiones (-) en vez de espacios.",
    hyphenFirst: "Empieza con una letra o una cifra.",
    otherCharacters: "Usa solo a–z, 0–9 y guiones (-).",
  },
  startOver: "Empezar de cero con otro nombre",
  whatChanges:
    "El cuerpo y el carácter de un nara dependen de su nombre. Con otro nombre, el tuyo tendrá otro cuerpo, otro carácter y otra clave. Para los demás será un desconocido, y nadie podrá leer la nota que guardan sus amigos.",
  newName: "Nombre nuevo",
  newNameHint: "Usa minúsculas, cifras y guiones, como en oso-ruidoso-189.",
  preview: "Vista previa",
  startOverAs: (name) => ["Empezar de cero como ", name],
  undoHint:
    "Puedes deshacerlo durante un día, pero los recuerdos se pierden. El álbum se conserva.",
  before: "Ahora",
  after: "Después",
  replacedNaras: "Naras reemplazados",
  aboutReplaced:
    "Durante un día puedes recuperar a un nara que se reemplazó aquí, pero sin sus recuerdos. Si ahora vive en otro dispositivo, allí se detiene.",
  bringBack: (name) => ["Recuperar a ", name],
  replacedWhen: (ago) => `reemplazado ${ago}`,
};
