import type * as english from "../en/errors.ts";
import { phrase } from "../phrase.ts";

export const errors: typeof english.errors = {
  "read-only": "Tu nara está en modo de solo lectura. Desactívalo en Yo › Ajustes › Red y memoria.",
  "not-connected": "Tu nara no tiene conexión. Inténtalo en un minuto.",
  duplicate: "Acabas de decir eso. Inténtalo más tarde.",
  "not-sent": "No se pudo enviar. Inténtalo más tarde.",
  unreachable: ({ nara }) => phrase`No se puede contactar con ${nara}. Inténtalo en un minuto.`,
  "not-met": ({ nara }) => phrase`Aún no conoces a ${nara}. Inténtalo cuando se despierte.`,
  "self-tease": "No puedes hacerte una broma a ti. Elige a un vecino.",
  "tease-cooldown": ({ nara, remainingMin }) =>
    phrase`Acabas de hacerle una broma a ${nara}. Inténtalo en ${remainingMin} min.`,
  "too-many-teases": "Demasiadas bromas. Inténtalo en un minuto.",
  "too-many-waves": "Demasiados saludos. Inténtalo en un minuto.",
  "note-not-replicated":
    "Tu nota aún no está a salvo. No cierres esta página hasta que un vecino la guarde.",

  "empty-postcard": "La postal está en blanco. Escribe algo primero.",
  "long-postcard": ({ max, excess }) => `En una postal caben ${max} caracteres. Quita ${excess}.`,
  "no-way-home": "Ahora mismo la postal no podría volver. Inténtalo en un minuto.",
  "no-carrier": "Ahora mismo nadie puede llevar tu postal. Inténtalo en un minuto.",
  "postcard-not-taken": "Nadie ha recogido tu postal. Inténtalo en un minuto.",
  unconfirmed:
    "La aldea aún no lo ha confirmado. Tu nara lo seguirá intentando mientras esta página esté abierta.",
  "dead-link": "Este enlace ya no sirve. Pide uno nuevo a quien cuida la aldea.",
  "village-full": "Ahora mismo no hay sitio en esa aldea.",
  "last-keeper":
    "Solo tú cuidas tu aldea. Antes nombra guardián a otro miembro, o cierra la aldea.",
  "not-keeper": "Solo un guardián puede hacer eso.",
  "not-member": "No es miembro de esta aldea.",
  "not-open": "Su aldea no admite recién llegados.",
  "founding-limit": "Hoy se han fundado demasiadas aldeas desde aquí. Inténtalo mañana.",
  "village-unavailable": "El servidor no lo ha confirmado. Inténtalo en un momento.",
  "forgotten-postcard": "Esa postal ya no está disponible. Elige otra.",

  "invalid-input": "No es válido o es demasiado grande. Cámbialo y vuelve a intentarlo.",
  stopped: "Tu nara se ha detenido. Recarga la página.",

  "still-voting": "Ya hay una votación en curso. Espera al resultado.",
  "just-started": "Este nara acaba de arrancar. Inténtalo en unos minutos.",
  "not-reported-yet":
    "Ningún vecino ha informado aún de cuándo vio a este nara por primera vez. Inténtalo en unos minutos.",
  "was-disconnected": "Este nara ha estado sin conexión. Inténtalo en unos minutos.",
  "has-checkpoint": "Este nara ya tiene un checkpoint reciente. Inténtalo en diez minutos.",
  "too-few-online": ({ needed, online }) =>
    `Para votar hacen falta ${needed} vecinos en línea y hay ${online}. Inténtalo más tarde.`,
  "vote-cut-off": "se perdió la conexión con la plaza durante la votación",
  "no-votes": "no votó ningún vecino de confianza. Puede que aún no conozcan a este nara",
  "too-few-votes": ({ votes, needed }) => `solo hubo ${votes} de los ${needed} votos necesarios`,
  "no-agreement": ({ votes, needed }) =>
    `tras dos rondas, menos de ${needed} de los ${votes} votos eran válidos y coincidían`,
  "invalid-checkpoint": "el resultado acordado no es válido",

  "empty-soul": "Eso no es un alma: está vacío.",
  "soul-length": ({ length }) =>
    `Eso no es un alma: tiene ${length} caracteres, y un alma tiene unos 55.`,
  "soul-character": ({ character }) =>
    `Eso no es un alma: las almas nunca llevan «${character}». Revisa el texto.`,
  "invalid-name": ({ name }) =>
    `«${name}» no es un nombre válido. Usa de 1 a 63 minúsculas (a–z), números y guiones, sin empezar por guion.`,
  "generic-name": ({ name }) => `«${name}» es un nombre demasiado común. Elige otro.`,

  "not-a-player": ({ nara }) => phrase`${nara} no sabe jugar.`,
  "still-playing": ({ nara }) => phrase`Termina primero tu partida con ${nara}.`,
  "too-many-games": "Demasiadas partidas. Inténtalo en un minuto.",
  "silent-player": ({ nara }) => phrase`${nara} no responde. Prueba con otro vecino.`,
  "unwilling-player": ({ nara }) => phrase`${nara} no tiene ganas de jugar. Inténtalo más tarde.`,

  "not-a-friend": "Aún no está entre tus amigos. Envíale antes una invitación.",
  "too-many-friends": ({ max }) =>
    `Has llegado al límite de ${max} amigos. Quita a alguno primero.`,
  "too-many-invitations": ({ max }) =>
    `Tienes ${max} invitaciones pendientes. Retira alguna primero.`,
  "too-many-sites": ({ max }) => `Puedes añadir ${max} sitios. Quita uno primero.`,
  "too-many-blocked": ({ max }) => `Has bloqueado a ${max} naras. Desbloquea a uno primero.`,
  blocked: "Has bloqueado a esta persona. Desbloquéala primero.",
  "report-unavailable":
    "No hay conexión con el servidor y la denuncia no se ha enviado. Inténtalo en un momento.",
  "report-quota": "El servidor no admite más denuncias por hoy. Inténtalo mañana.",
  "report-unsupported": "Este sitio no admite denuncias.",
  "report-invalid": "Ya no se puede denunciar este contenido.",
  "blocked-recipient": "Quien administra este servidor ha bloqueado a este nara.",
  "erased-recipient": ({ nara }) => phrase`Se ha eliminado a ${nara}.`,
  "too-many-friend-requests": ({ nara }) =>
    phrase`${nara} tiene demasiadas solicitudes pendientes. Inténtalo más tarde o envíale una invitación.`,
  "unknown-invitation":
    "Esta invitación ha caducado o se ha retirado, o el enlace está incompleto. Pide una nueva.",
  "friend-requests-off":
    "Las solicitudes de amistad están desactivadas en este servidor. Comparte un enlace de invitación.",
  "not-a-user": ({ nara }) => phrase`${nara} no recibe solicitudes de amistad.`,
  "damaged-invitation":
    "Esta invitación está incompleta. Pide que te envíen otra vez el enlace entero.",
  "own-invitation": "Esta invitación es tuya. Envíasela a alguien.",
  "false-invitation": ({ nara }) =>
    phrase`Aquí vive ${nara}, pero esta invitación no es suya. Pide una nueva.`,
  "unknown-inviter": ({ nara }) =>
    phrase`Aquí no hay nadie que se llame ${nara}. Pídele que abra su nara e inténtalo de nuevo.`,
  "expired-invitation": "Esta invitación ha caducado. Pide una nueva.",
  "withdrawn-invitation": "Esta invitación se ha retirado. Pide una nueva.",
  "refused-invitation": ({ nara }) =>
    phrase`Esta invitación no te sirve. Cada una vale una sola vez por persona, así que pide otra a ${nara}.`,
  "inviter-full": ({ nara }) =>
    phrase`${nara} ha llegado al límite de amistades. Inténtalo cuando haya hecho sitio.`,
  "mailbox-full": ({ nara }) => phrase`${nara} tiene el buzón lleno. Inténtalo cuando haya vuelto.`,
  "mail-quota": "Tu red ha llegado a su límite diario de correo. Inténtalo mañana.",
  "empty-letter": "La carta está en blanco. Escribe algo primero.",
  "long-letter": ({ max, excess }) => `En una carta caben ${max} caracteres. Quita ${excess}.`,
  "still-on-its-way": "Tu último envío sigue en camino. Inténtalo cuando se entregue.",
  "their-turn": "Le toca a la otra persona.",
  "server-full": "El servidor no tiene espacio para más amistades por ahora. Inténtalo otro día.",

  "read-failed": "No se pueden leer tus datos. No se ha borrado nada. Recarga la página.",
  "write-failed":
    "No se pudo guardar. Comprueba que tu dispositivo tenga espacio y vuelve a intentarlo.",
  "only-on-device":
    "La sincronización está desactivada o no está disponible aquí, así que tus cambios solo están en este dispositivo.",
  "not-stored":
    "La sincronización está desactivada y este dispositivo no tiene almacenamiento, así que tus cambios no se guardan.",
  "too-large": "Es demasiado largo para guardarlo. Acórtalo.",
  "sync-quota":
    "Este sitio no tiene más espacio para tu copia en línea: los últimos cambios solo están en este dispositivo. Guarda una copia en un archivo.",
  "damaged-backup": "Esta copia está dañada o su formato no es compatible. Prueba con otra.",
  "not-a-backup":
    "Eso no es una copia de seguridad. Busca un archivo cuyo nombre acabe en .soul.txt.",
  "newer-backup":
    "Esta copia es de una versión más reciente de la app. Restáurala en un sitio actualizado.",
  "foreign-backup": "Esta copia es de otro nara. Prueba con otra.",

  unexpected: "Algo ha fallado. Vuelve a intentarlo o consulta la consola del navegador.",
  starting: "Tu nara aún se está despertando. Espera un momento.",
  "no-nara": "Aún no tienes un nara. Crea uno o restaura una copia.",
  "use-other-tab": ({ nara }) => phrase`${nara} ya está en otra pestaña. Ve a ella o ciérrala.`,
  "close-other-tab": ({ nara }) => phrase`${nara} ya está en otra pestaña. Ciérrala primero.`,
  "on-other-device": ({ nara }) =>
    phrase`${nara} ya está en otro dispositivo. Elige antes «Usar aquí».`,
  "stored-meanwhile": "Otra pestaña acaba de guardar un nara, así que aquí no ha cambiado nada.",

  "name-taken": ({ name }) => `Ya hay un vecino que se llama ${name}. Elige otro nombre.`,
  "hidden-name": ({ name }) =>
    `En otras webs solo se ven los naras con nombre generado, así que nadie vería a ${name}.`,
  "replaced-signed-out":
    "La sesión de ese nara se cerró en este dispositivo, así que no puede eliminarlo. Sí puedes quitarlo de aquí.",
  "name-used-before": ({ name }) =>
    `Ya tuviste un nara llamado ${name}, y no puede volver de esta forma. Elige otro nombre.`,
  "unknown-device": "Ese dispositivo ya no está en tu lista.",
  "change-pending":
    "La conexión se perdió antes de que el servidor lo confirmara. Deja esta página abierta: se completará cuando vuelva la conexión.",
  "erase-replaced-failed": ({ name }) =>
    `El servidor no ha confirmado la eliminación de ${name}. Inténtalo de nuevo en un momento, o quítalo en «Naras reemplazados» para dejarlo en el servidor.`,
  "already-removed": "Ese nara ya se ha borrado. Si tienes una copia de seguridad, restáurala.",
  "remove-failed": "No se pudo quitar a ese nara. Recarga la página y vuelve a intentarlo.",
  "sign-out-offline":
    "Necesitas conexión para cerrar sesión. Inténtalo más tarde o borra los datos y las cookies de este sitio en el navegador.",
  "erase-offline": "No se puede conectar con el servidor. Revisa tu conexión e inténtalo de nuevo.",
  "erase-unconfirmed":
    "El servidor no ha confirmado la eliminación. Inténtalo de nuevo en un momento.",
  "erase-blocked": ({ contact }) =>
    `Quien administra este servidor te ha bloqueado, así que no puedes eliminar a tu nara desde aquí. Pídele que lo elimine.${contact ? ` Contacto: ${contact}` : ""}`,
  "erase-quota":
    "El servidor no puede eliminar más naras hoy. No se ha eliminado nada. Inténtalo mañana.",
  "sign-out-failed":
    "No se pudo quitar a tu nara de este dispositivo. Borra los datos de este sitio en el navegador.",
  "invalid-wrapped-soul":
    "No se pudo leer el nara que envió el servidor. Recarga la página y vuelve a intentarlo.",

  "storage-newer":
    "Una versión más reciente de esta aplicación guardó tu nara, así que esta versión no lo modifica. Recarga la página para actualizarla. Si no funciona, pide a quien gestiona este sitio que lo actualice.",
  "storage-unreadable": "No se puede leer el almacenamiento de este navegador. Recarga la página.",
  "not-a-soul": "Los datos guardados no son de un nara válido.",
  "import-stopped": "La importación no ha terminado. Vuelve a intentarlo.",
  "outbox-full": ({ max }) =>
    `Ya tienes ${max} postales en camino. Espera a que vuelva alguna o borra una.`,

  "invalid-address":
    "La URL de la plaza no es válida. Escribe una como wss://plaza.example:9001/mqtt.",
  "hash-in-address": ({ address }) =>
    `La dirección «${address}» no puede contener «#». Quita esa parte.`,
  "insecure-address": ({ address }) =>
    `Esta página usa https, así que la dirección «${address}» debe empezar por wss://.`,
};

const connackReasons = [
  undefined,
  "la plaza no admite MQTT 3.1.1",
  "la plaza rechazó el ID de cliente",
  "el servidor no puede conectar con su bróker",
  "usuario o contraseña incorrectos",
  "sin autorización: el usuario o la contraseña faltan o son incorrectos",
] as const;

export const connectionErrors: typeof english.connectionErrors = {
  "turned-off": "la plaza está desactivada",
  refused: ({ returnCode }) =>
    connackReasons[returnCode] ?? `la plaza rechazó la conexión (código ${returnCode})`,
  "no-broker": connackReasons[3],
  "no-response": ({ address }) => `${address} no responde`,
  timeout: ({ address }) => `se agotó el tiempo de conexión con ${address}`,
  silent: "la plaza dejó de responder",
  "going-away": "el servidor de la plaza se está apagando",
  restarting: "el servidor de la plaza se está reiniciando",
  closed: "la plaza cerró la conexión",
  blocked: "quien administra este servidor te ha bloqueado",
  lost: "se perdió la conexión con la plaza",
  "no-mesh": "este nara no está conectado a la malla",
};
