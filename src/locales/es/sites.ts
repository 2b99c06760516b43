import type * as english from "../en/sites.ts";

export const sites: typeof english.sites = {
  label: "Tus sitios",
  help: "En estos sitios tu nara siempre está despierto y puede ser el anfitrión de la aldea. En Inicio verás cuántos lectores saludaron.",
  showNickname: "Mostrar mi apodo en estos sitios",
  add: "Añadir sitio",
  remove: "Quitar",
  states: {
    saved: "El servidor tiene esta lista.",
    saving: "Enviando la lista al servidor…",
    offline: "El servidor no ha confirmado esta lista. Se enviará cuando responda.",
    refused: "El servidor no tiene espacio para toda la lista. Quita un sitio o espera un día.",
  },
  refusals: {
    empty: "Escribe la dirección de tu sitio, como blog.example.",
    "not-web": "Solo sirven direcciones http y https.",
    email: "Eso es un correo. Escribe la dirección de tu sitio.",
    several: "Añade los sitios de uno en uno, sin espacios ni comas.",
    wildcard: "El * no sirve. Añade cada sitio con su nombre completo.",
    "no-dot": "Falta la terminación, como .com.",
    invalid: "Eso no es la dirección de un sitio. Cópiala de la barra de direcciones.",
  },
};
