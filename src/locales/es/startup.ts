import type * as english from "../en/startup.ts";

export const firstScreen: typeof english.firstScreen = {
  starting: "Tu nara se está despertando…",
  isStarting: "se está despertando…",
  isBeingBorn: "está en camino…",
  skipToContent: "Ir al contenido",
  navigation: "Principal",
  pages: { home: "Inicio", neighbours: "Vecinos", post: "Correo", network: "Red", me: "Yo" },
  labLink: "Mira una red entera en el laboratorio",
  yourNara: "Tu nara",
  pat: (name) => `Acariciar a ${name}`,
};

export const broken: typeof english.broken = {
  title: "Algo ha fallado",
  notLoaded: "No se pudo cargar. Revisa tu conexión mientras lo seguimos intentando.",
  notShown: "No se pudo mostrar.",
  tryAgain: "Reintentar",
  reload: "Recargar página",
};

export const client: typeof english.client = {
  restarted: "Tu nara se acaba de reiniciar. Vuelve a intentarlo.",
  noResponse: "Tu nara no ha respondido. Vuelve a intentarlo.",
  hostErrors: {
    unreachable: "No se pudo cargar tu nara. Revisa tu conexión.",
    outdated: "Actualizando tu nara…",
    silent: "Tu nara no responde. Reintentando…",
  },
};
