import type * as english from "../en/devices.ts";

export const hasNara = "Ya tengo un nara";

export const linkErrors = {
  noConnection: "No se puede conectar con el servidor. Revisa tu conexión y vuelve a intentarlo.",
  busy: "El servidor está ocupado. Vuelve a intentarlo en unos minutos.",
  codeUsed: "Este código ya se usó. Genera uno nuevo.",
  unknownCode: "Este código es incorrecto, ya se usó, caducó o es de otro sitio. Genera uno nuevo.",
  badLink: "El enlace está incompleto. Comprueba que lo copiaste entero.",
  notFound:
    "No se ha encontrado ninguna copia en línea. Si has tecleado el enlace, comprueba que no tenga errores. Si no, puede que se haya desactivado la sincronización: usa otro dispositivo o una copia de seguridad.",
  erased: "Este nara se ha eliminado y no se puede recuperar.",
  passkeyCancelled:
    "No se pudo usar la llave de acceso. Vuelve a intentarlo o usa un enlace de recuperación.",
  passkeyUnsupported:
    "Este proveedor de llaves de acceso no es compatible. Usa un enlace de recuperación.",
};

export const adoption: typeof english.adoption = {
  title: "Quédate con este nara",
  nothingThere: "Tu nara no ha llegado. Vuelve a la web y elige otra vez «Quedarme este nara».",
  caution:
    "Continúa solo si fuiste tú quien eligió «Quedarme este nara» en una web de confianza. Quien falsifique este enlace podría leer todo lo que escribas.",
  sameName: "El nara conservará su nombre, así que esa web podrá reconocerlo.",
  backTo: (website) => ["Volver a ", website],
  befriendHost: (name) => ["Pedir amistad a su anfitrión, ", name],
  accept: (name) => `Quedarme con ${name}`,
};

export const signedIn: typeof english.signedIn = {
  as: (name) => `Has iniciado sesión como ${name}.`,
  adopted: (name) => `${name} se ha mudado aquí y ya es tu nara.`,
  restored: "Tu copia de seguridad se ha restaurado.",
  data: {
    complete: "Ya tienes aquí todo lo de tu copia en línea.",
    pending: "Esperando tu copia en línea…",
    partial: "Puede que falten algunas cosas.",
    nothing:
      "No se encontró ninguna copia en línea en este sitio. Si faltan amigos o cartas, usa una copia de seguridad.",
  },
};

export const recoveryOffer: typeof english.recoveryOffer = {
  reason: "Asegúrate de poder recuperar a tu nara si pierdes este dispositivo.",
  lostDevice: {
    question: "¿Has perdido el dispositivo que usabas antes?",
    yes: "Sí, ver mis dispositivos",
    no: "No",
  },
  setUp: "Configurar la recuperación",
  saveBackup: "Guardar una copia",
  decline: "No, gracias",
};
