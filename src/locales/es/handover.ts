import type * as english from "../en/handover.ts";

export const handover: typeof english.handover = {
  title: "Nos hemos mudado",
  moving: (host) => `Te llevamos a ${host}…`,
  failed: (host) => `No se ha podido trasladar tu nara a ${host}. No se ha perdido nada.`,
  tryAgain: "Reintentar",
  continueAt: (host) => `Seguir en ${host} por ahora`,
  iosApp: (host) =>
    `Esta app dejará de funcionar y no puede trasladarse sola. Abre ${host} en Safari y añádelo a tu pantalla de inicio.`,
  iosData:
    "Después, guarda una copia de seguridad en esta app, en Yo › Ajustes, y restáurala en la nueva. No borres esta app hasta que tu nara esté allí.",
  twoNaras: "Tienes dos naras",
  whichOne: (host) =>
    `Nos hemos mudado a ${host}, donde ya tenías un nara. ¿Cuál quieres usar? El otro se queda en Ajustes, donde puedes cambiar cuando quieras.`,
  arrived: "De la dirección anterior",
  wasHere: "Ya estaba aquí",
  friends: (count) => ["Aún sin amigos", "1 amigo"][count] ?? `${count} amigos`,
  use: (name) => `Continuar como ${name}`,
  moved: (host) =>
    `Tu nara se ha mudado a ${host}. Si usabas una llave de acceso, las notificaciones o la app instalada, vuelve a configurarlas aquí. Si guardaste un enlace de recuperación, guarda uno nuevo.`,
};
